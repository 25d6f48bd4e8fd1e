// Prints a study's estimated cost, for the study office in `cloister study` and for a hospital in `cloister join`.

import { Failure } from '../../../common/base/failure.ts';
import { choicesOfHospital } from '../../../common/options/combinations/choices.ts';
import { expectCombination } from '../../../common/options/combinations/refusals.ts';
import { maxExpected } from '../../../common/schemas/study/expected-size.ts';
import { costRows, costWarnings, type StudyCost } from '../../../common/schemas/study/study-cost.ts';
import type { InvitationBody } from '../../../common/schemas/study/study.ts';
import { renderMessage, sentence } from '../../../common/i18n/sentence.ts';
import type { Invocation } from '../invocation.ts';
import { parseTrainOptions } from '../train/parse-options.ts';
import { wholeNumber } from '../read-flags.ts';

/** The short table shows `cost` and is followed by the `warnings`. The full terms are followed by the `details`, which include them. */
type ShownCost = {
  readonly cost?: StudyCost;
  readonly warnings: readonly string[];
  readonly details: readonly string[];
};

const describeWarnings = (cost: StudyCost): readonly string[] =>
  costWarnings(cost).map((said) => `warning: ${renderMessage(said)}`);

function describeCost(cost: StudyCost): readonly string[] {
  const smaller = cost.choices
    .filter(({ memoryBytes }) => memoryBytes < 0.9 * cost.memoryBytes)
    .map(
      ({ weights, memoryBytes }) =>
        `${''.padEnd(10)}${renderMessage(memoryBytes, 'en', 'bytes')} with cloister join --weights ${weights}`,
    );
  const isAssumed = cost.rows.source === 'assumed' || cost.tokens.source === 'assumed';
  return [
    `${renderMessage(sentence('cost.title'))}${isAssumed ? ' (state the size with --expected-rows and --expected-tokens)' : ''}:`,
    ...costRows(cost).map(({ topic, says }) => `${renderMessage(topic).padEnd(10)}${renderMessage(says)}`),
    ...smaller,
    ...describeWarnings(cost),
  ];
}

const computerFlags: ReadonlySet<string> = new Set(['threads', 'weights', 'engine', 'arithmetic', 'shielded']);

async function hospitalCost({ terms, validates }: InvitationBody, { given, context }: Invocation): Promise<StudyCost> {
  const options = parseTrainOptions(
    Object.fromEntries(Object.entries(given).filter(([name]) => computerFlags.has(name))),
    context,
  );
  const own = {
    rows: wholeNumber(given, 'expectedRows', maxExpected.rows) ?? undefined,
    tokens: wholeNumber(given, 'expectedTokens', maxExpected.tokens) ?? undefined,
  };
  const { weights, shielding } = options;
  expectCombination(choicesOfHospital(terms, { weights }));
  const { estimateCost } = await import('../../../workflows/studies/estimate-cost.ts');
  return await estimateCost({ terms, validates, own, weights, shielded: shielding !== null }, options);
}

/** Implements `cloister join --estimate`. @throws Failure option-invalid, model-missing, engine-failed. */
export async function printHospitalCost(invitation: InvitationBody, asked: Invocation): Promise<void> {
  const cost = await hospitalCost(invitation, asked);
  asked.print({ study: invitation.terms.id, hospital: invitation.hospital, cost }, describeCost(cost));
}

/** A failed estimate becomes a warning, because the terms must be shown anyway. */
async function settle(estimate: Promise<StudyCost>): Promise<ShownCost> {
  try {
    const cost = await estimate;
    return { cost, warnings: describeWarnings(cost), details: describeCost(cost) };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const warnings = [`warning: Time, traffic and memory cannot be estimated. ${error.message}`];
    return { warnings, details: warnings };
  }
}

export async function describeEstimate(estimate: Promise<StudyCost>): Promise<readonly string[]> {
  return (await settle(estimate)).details;
}

export async function costBeforeApproval(invitation: InvitationBody, asked: Invocation): Promise<ShownCost> {
  return await settle(hospitalCost(invitation, asked));
}
