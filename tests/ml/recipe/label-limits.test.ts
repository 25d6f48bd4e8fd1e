import { join } from 'node:path';
import { expect, it } from 'vitest';
import { linearSumBytes } from '../../../src-enclave/ml/recipe/linear-size.ts';
import {
  decodeRunState,
  encodeRunState,
  initialRunState,
} from '../../../src-enclave/workflows/runs/folder/run-state.ts';
import { expectLabelMemory } from '../../../src-enclave/workflows/runs/plan/label-memory.ts';
import { cliHere } from '../../support/cli-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function studyOf(count: number) {
  const [folder, labels] = [temporaryFolder(), Array.from({ length: count }, (_, at) => `C${at}`)];
  const line = `study s --title T --office O --purpose P --hospitals a,b,c --simulated --together steps --task multi-label --labels ${labels.join()}`;
  const { lines } = await cliHere(line.split(' '), folder, join(folder, 'store'));
  return lines.at(-1) ?? '';
}

it.each([
  [32, 4],
  [2000, 5],
])('creates a study of %i labels with revision %i', async (count, revision) => {
  expect(JSON.parse(await studyOf(count))).toMatchObject({
    terms: { recipe: { federation: { linear: { revision } } } },
  });
});

it('refuses more labels, and a head that no message can hold', async () => {
  expect(await studyOf(2001)).toContain('at most 2000 labels, and this one has 2001');
  const bytesAt = (width: number) => linearSumBytes({ outputs: 2000, width, words: true }, { revision: 5 });
  expect(bytesAt(4096)).toBeGreaterThan(4 * 6 * 2000 * 4096);
  expect(() => bytesAt(8192)).toThrow('Choose a smaller model or fewer labels');
});

it('refuses scores or an optimiser that do not fit into memory', () => {
  const check = (rows: number, hiddenSize: number) => () =>
    expectLabelMemory(
      { head: { kind: 'classification', classes: 2000 }, config: { hiddenSize } },
      [Array.from({ length: rows })],
      { words: true, revision: 5 },
      2e9,
    );
  expect(check(10_000, 384)).not.toThrow();
  expect(check(50_000, 384)).toThrow(/Evaluating 50,000 rows with 2,000 labels.*--split/);
  expect(check(100, 4096)).toThrow(/the linear stage.*a smaller model/);
});

it('journals the results of forty hospitals for 2,000 labels', () => {
  const byLabel = Array.from({ length: 2000 }, (_, at) => ({
    label: `C${at}`,
    cases: 9,
    found: 5,
    falseAlarms: 2,
    f1: 0.625,
  }));
  const localOnly = Array.from({ length: 40 }, () => ({ examples: 100, loss: 1, byLabel }));
  const state = { ...initialRunState('0'.repeat(64)), results: { federated: null, centralised: null, localOnly } };
  expect(decodeRunState(Buffer.concat(encodeRunState(state))).results.localOnly[39]).toEqual(localOnly[39]);
});
