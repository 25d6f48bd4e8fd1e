import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { readDecision } from '../../../src-enclave/ml/model/adapters/decision-file.ts';
import type { Metrics } from '../../../src-enclave/common/schemas/results/metrics.ts';
import { noProgress, withEvent } from '../../../src-enclave/common/schemas/study/study-progress.ts';
import { moveThreshold } from '../../../src-enclave/workflows/runs/evaluation/move-threshold.ts';
import { eventsOfFolder } from '../../../src-enclave/security/storage/study-events.ts';
import { runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf, type CliEnd } from '../../support/cli-process.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { findingLines } from '../../../src-enclave/common/i18n/finding-messages.ts';
import { findingOf } from '../../../src-enclave/common/schemas/results/run-finding.ts';

let folder = '';
let trained: CliEnd;
const at = (...names: readonly string[]): string => join(folder, ...names);
const run = async (line: string) => await runHere(line.split(' '), folder);
const data =
  '--data notes.csv --task classification --text note --label found --split 60/20/20 --model tiny --threads 1';
const answersOf = ({ accuracy, macroF1, matthews, mostGiven, finding }: Partial<Metrics> = {}) => ({
  accuracy,
  macroF1,
  matthews,
  mostGiven,
  // Training and `evaluate` batch the rows differently, so sums of probabilities differ in their last bits.
  finding: JSON.parse(JSON.stringify(finding ?? null), (key, value: unknown) =>
    key === 'predicted' ? Number(value).toFixed(5) : value,
  ) as unknown,
});

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-threshold-'));
  await writeTinyModel(at('tiny'));
  const random = createRandom(1, 'notes');
  const rows = Array.from({ length: 300 }, (_, row) => {
    const isCase = row % 6 === 0;
    const word = random.uniform() < (isCase ? 0.7 : 0.05) ? 'fever' : 'well';
    return `${word} on day ${row},${isCase ? 'fever' : 'none'}`;
  });
  writeFileSync(at('notes.csv'), ['note,found', ...rows].join('\n'));
  trained = await run(`train ${data} --epochs 1 --batch 32 --out run`);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('a training on a rare finding', () => {
  it('warns of too few positives before its first step, and reports a baseline at the end', () => {
    const told = trained.events.findIndex((event) => event.kind === 'warning' && event.code === 'cases-few');
    expect(trained.events[told]).toMatchObject({ note: { args: { count: 10, all: 50, label: 'fever' } } });
    expect(trained.events.slice(0, told).map(({ kind }) => kind)).not.toContain('step');
    expect(resultOf(trained).test).toMatchObject({
      finding: { label: 'fever' },
      baseline: { paired: { measure: 'f1' } },
    });
  });

  it('saves no calibration or threshold with a model that was trained with differential privacy', async () => {
    const hidden = await run(`train ${data} --epochs 1 --adapter head --epsilon 8 --out hidden`);
    expect(findingLines(findingOf(resultOf(hidden)), 'en').join(' ')).toContain('not calibrated');
    expect(readDecision(at('hidden', 'adapter'))).toBeNull();
    expect(refusalOf(await run('threshold --adapter hidden --find 90'), 'option-invalid')).toContain(
      'no decision threshold',
    );
  });
});

describe('cloister threshold', () => {
  it('changes the threshold in the model, the result and the report, and resets it', async () => {
    const before = readFileSync(at('run', 'adapter', 'decision.json'), 'utf8');
    await moveThreshold(at('run', 'adapter'), 50);
    const { test: moved } = await moveThreshold(at('run', 'adapter'), 100);
    const measured = resultOf(await run(`evaluate --adapter run ${data}`)).test;
    expect(measured?.finding?.movedToFind).toBe(100);
    expect(answersOf(moved ?? undefined)).toEqual(answersOf(measured));
    expect(resultOf(await run('train --resume run')).test).toEqual(moved);
    const heldOut = resultOf(await run(`evaluate --adapter run ${data} --part validation`)).test;
    expect(heldOut?.finding?.sensitivity?.value).toBe(1);
    expect(readFileSync(at('run', 'report.html'), 'utf8')).toContain('adjusted for a target sensitivity of 100%');

    await moveThreshold(at('run', 'adapter'), null);
    expect(readFileSync(at('run', 'adapter', 'decision.json'), 'utf8')).toBe(before);
    expect(resultOf(await run('train --resume run')).test).toEqual(resultOf(trained).test);
  });

  it('sets the threshold to a whole percentage, for which the preview equals an evaluation of the validation set', async () => {
    const { test: moved } = await moveThreshold(at('run', 'adapter'), { threshold: 0.07 });
    expect(moved?.finding).toMatchObject({ threshold: 0.07, movedTo: 0.07 });
    expect(answersOf(moved ?? undefined)).toEqual(
      answersOf(resultOf(await run(`evaluate --adapter run ${data}`)).test),
    );
    const { found, falseAlarms } =
      resultOf(await run(`evaluate --adapter run ${data} --part validation`)).test?.finding ?? {};
    expect(moved?.finding?.choices?.points).toContainEqual(
      expect.objectContaining({ threshold: 0.07, heldOut: { found, falseAlarms } }),
    );
    expect(readFileSync(at('run', 'report.html'), 'utf8').match(/Threshold 7\.0%/g)).toHaveLength(2);
    await expect(moveThreshold(at('run', 'adapter'), { threshold: 0.075 })).rejects.toMatchObject({
      code: 'option-invalid',
    });
    expect((await moveThreshold(at('run', 'adapter'), null)).test).toEqual(resultOf(trained).test);
  });

  it('changes the threshold of a hospital’s model in a study, and updates its result', async () => {
    mkdirSync(at('study'));
    cpSync(at('run', 'adapter'), at('study', 'adapter'), { recursive: true });
    const tested = trained.events.findLast((event) => event.kind === 'evaluation');
    writeFileSync(at('study', 'events.jsonl'), `${JSON.stringify({ ...tested, round: 3, isShared: true })}\n`);
    const { test } = await moveThreshold(at('study', 'adapter'), 90);
    const events = await eventsOfFolder(at('study'));
    expect(test?.finding?.movedToFind).toBe(90);
    expect(events.reduce((progress, timed) => withEvent(progress, timed, false), noProgress(0)).test).toEqual(test);
  });

  it.each([
    ['--adapter run --find 101', 'option-invalid', 'from 50 to 100'],
    ['--adapter run --find 90 --reset', 'option-invalid', '--find cannot be combined with --reset'],
    ['--adapter nowhere', 'adapter-invalid', 'No adapter was found at'],
  ] as const)('refuses %s', async (flags, code, words) => {
    expect(refusalOf(await run(`threshold ${flags}`), code)).toContain(words);
  });
});
