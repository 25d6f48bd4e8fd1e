// What is said before a run begins.

import { describe, expect, it } from 'vitest';
import type { RunPlan } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import {
  truncatedTextsMessage,
  earlyWarning,
  warningsOf,
} from '../../../src-enclave/workflows/runs/plan/run-warnings.ts';
import { lora, meanHead, tinySession } from '../../ml/training/tiny-models.ts';
import { planIn, simulateEvents } from '../../support/run-events.ts';
import { changedPlan } from '../../support/federation/changed-terms.ts';

const plan = planIn(simulateEvents());
const hospitals = [100, 60].map((examples, index) => ({ id: `h${index}`, examples, labelCounts: [examples, 0] }));
const whole = { ...plan.data, truncated: 0 };

function said(change: Partial<RunPlan>, batch: number, recipe: Partial<RunPlan['recipe']> = {}): readonly string[] {
  const { definition } = tinySession('bert', meanHead(), lora);
  const warnings = warningsOf({
    plan: changedPlan({ ...plan, data: whole, ...change }, { batch, ...recipe }, { rounds: 3 }),
    registered: null,
    dataNotes: [],
    definition,
  });
  return warnings.map(({ message }) => message);
}

describe('the warning about too few steps', () => {
  const federation = plan.federation && { ...plan.federation, hospitals };

  it('is shown with a remedy if the hospitals train', () => {
    // Seven and four in each of three rounds.
    expect(said({ federation }, 16)).toEqual([
      expect.stringMatching(/^Hospitals take 12 to 21 steps each across all rounds.*--batch\.$/),
    ]);
    const alike = federation && { ...federation, hospitals: hospitals.map((one) => ({ ...one, examples: 16 })) };
    expect(said({ federation: alike }, 16)).toEqual([
      expect.stringMatching(/^Each hospital takes 3 steps across all rounds/),
    ]);
    expect(said({ federation }, 8)).toEqual([]);
  });

  it('is not shown if the server trains, or without a federation', () => {
    const split = { cut: 3, format: 'fp16', noise: 0 } as const;
    expect(said({ federation }, 16, { split })).toEqual([]);
    expect(said({}, 16, { federation: null })).toEqual([]);
  });
});

it('the warning about truncated texts has a singular and a plural form', () => {
  expect(truncatedTextsMessage(1, 24, 64)).toBe('1 of 24 texts is longer than 64 tokens and was truncated.');
  expect(truncatedTextsMessage(7, 24, 64)).toBe('7 of 24 texts are longer than 64 tokens and were truncated.');
});

it('warns after the first epoch if a model is no better than guessing, and says what to check', () => {
  const measured = (accuracy: number) => earlyWarning({ examples: 200, loss: 0.7, accuracy, commonest: 0.5 });
  expect(measured(0.52)?.message).toMatch(
    /^The model shows no clear sign of learning yet: its accuracy on 200 held-out rows is 52\.0%.* It may still improve\. Check that/,
  );
  expect(measured(0.8)).toBeNull();
  expect(earlyWarning({ examples: 12, loss: 0.7, accuracy: 0.5, commonest: 0.5 })).toBeNull();
  const written = (trained: number) =>
    earlyWarning({ examples: 200, loss: 2, perplexity: trained, besideUntrained: { trained, untrained: 7 } });
  expect(written(5)).toBeNull();
  expect(written(7.2)?.message).toContain('7.20, compared with 7.00 before training');
});
