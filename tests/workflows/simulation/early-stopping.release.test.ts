import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { closingTable } from '../../../src-enclave/programs/cli/train/closing-table.ts';
import type { Metrics } from '../../../src-enclave/common/schemas/results/metrics.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf, runCli, type CliEnd } from '../../support/cli-process.ts';
import { adapterDigest, recordedEvents } from '../../support/cli-runs.ts';

// A rate that is far too high, so that the validation score soon stops improving.
const settings = '--epochs 8 --patience 1 --batch 8 --max-tokens 32 --threads 1 --learning-rate 0.05'.split(' ');
let folder = '';
let data: readonly string[] = [];
let end: CliEnd;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-patience-'));
  data = writeSmallData(folder, { train: 24, validation: 12, test: 12 });
  end = await runHere(['train', ...data, ...settings, '--out', 'whole'], folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const validations = (): readonly Metrics[] =>
  end.events.flatMap((event) => (event.kind === 'evaluation' && event.split === 'validation' ? [event.metrics] : []));

describe('train with a patience', () => {
  it('stops at the first epoch without a better validation score, and says so', () => {
    const all = validations();
    expect(all.length).toBeGreaterThan(1);
    expect(all.length).toBeLessThan(8);
    const ranked = all.toSorted((a, b) => (b.accuracy ?? 0) - (a.accuracy ?? 0) || a.loss - b.loss);
    expect(ranked[0]).toBe(all.at(-2));
    expect(end.events.filter((event) => event.kind === 'status')).toHaveLength(1);
  });

  it('names the kept epoch in the result, the terminal and the report', () => {
    const epoch = validations().length - 1;
    const { accuracy: score, loss } = validations()[epoch - 1] ?? {};
    expect(resultOf(end).checkpoint).toEqual({ epoch, measure: 'accuracy', score, loss });
    const sentence = `The checkpoint after epoch ${epoch} was kept.`;
    expect(closingTable(resultOf(end))).toContain(sentence);
    expect(readFileSync(join(folder, 'whole', 'report.html'), 'utf8')).toContain(sentence);
  });

  it('keeps the parameters of the best epoch', async () => {
    const flags = ['--max-tokens', '32', '--threads', '1', '--part', 'validation'];
    const evaluated = await runHere(['evaluate', '--adapter', 'whole', ...data, ...flags], folder);
    expect(resultOf(evaluated).test?.loss).toBe(validations().at(-2)?.loss);
  });

  it('resumes after a kill with the same result as an uninterrupted run', async () => {
    await runCli(['train', ...data, ...settings, '--out', 'killed'], {
      folder,
      stopAt: { signal: 'SIGKILL', event: (event) => event.kind === 'step' && event.step === 4 },
    });
    resultOf(await runHere(['train', '--resume', 'killed'], folder));
    expect(adapterDigest(join(folder, 'killed'))).toBe(adapterDigest(join(folder, 'whole')));
    expect(recordedEvents(join(folder, 'killed'))).toEqual(recordedEvents(join(folder, 'whole')));
  });

  it('refuses a split without validation rows', async () => {
    const none = writeSmallData(folder, { train: 24, validation: 0, test: 12 });
    const refused = await runHere(['train', ...none, ...settings, '--out', 'none'], folder);
    expect(refusalOf(refused, 'option-invalid')).toMatch(/--patience needs a validation set/);
  });
});
