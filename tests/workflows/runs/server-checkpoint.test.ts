// A split study's server stores a large checkpoint in pieces beside its journal.

import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { initialSafeguards } from '../../../src-enclave/ml/training/safeguards.ts';
import type { TrainingPosition } from '../../../src-enclave/ml/training/training-position.ts';
import { hasCheckpoint, ServerCheckpoint } from '../../../src-enclave/workflows/runs/split/server-checkpoint.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const [length, pieceLength] = [2500, 1000];

function positionAt(step: number): TrainingPosition {
  const values = (from: number) => Float32Array.from({ length }, (_, index) => step + from + index / length);
  const snapshot = { step, lossSum: 1.5, parameters: values(10), firstMoment: values(20), secondMoment: values(30) };
  return {
    round: 2,
    base: 'a'.repeat(64),
    inputs: 'b'.repeat(64),
    lossSince: 0,
    safeguards: initialSafeguards(),
    snapshot,
  };
}

const piecesIn = (folder: string): string[] =>
  readdirSync(join(folder, 'checkpoint')).map((name) => join(folder, 'checkpoint', name));
const readAgain = async (folder: string) => await (await ServerCheckpoint.open(folder)).read();

it('keeps only the pieces of the last checkpoint, and reads them after a restart', async () => {
  const folder = temporaryFolder();
  const checkpoint = await ServerCheckpoint.open(folder, pieceLength);
  expect([await checkpoint.read(), hasCheckpoint(folder)]).toEqual([null, false]);
  for (const step of [1, 2, 3]) await checkpoint.write(positionAt(step));
  expect([await readAgain(folder), hasCheckpoint(folder)]).toEqual([positionAt(3), true]);
  expect(piecesIn(folder)).toHaveLength(9);
  expect(statSync(join(folder, 'back-half.0')).size).toBeLessThan(4 * length);
});

it('resumes from the earlier checkpoint after a crash between the pieces and the journal', async () => {
  const folder = temporaryFolder();
  const checkpoint = await ServerCheckpoint.open(folder, pieceLength);
  await checkpoint.write(positionAt(1));
  const later = positionAt(2);
  const snapshot = {
    ...later.snapshot,
    get secondMoment(): Float32Array {
      if (piecesIn(folder).length > 9) throw new Error('crash');
      return later.snapshot.secondMoment;
    },
  };
  await expect(checkpoint.write({ ...later, snapshot })).rejects.toThrow('crash');
  expect(await readAgain(folder)).toEqual(positionAt(1));
  await (await ServerCheckpoint.open(folder, pieceLength)).write(positionAt(3));
  expect(piecesIn(folder)).toHaveLength(9);
});

it('continues in pieces from a checkpoint that is in the journal, as those of earlier releases are', async () => {
  const folder = temporaryFolder();
  await (await ServerCheckpoint.open(folder)).write(positionAt(1));
  expect(existsSync(join(folder, 'checkpoint'))).toBe(false);
  const checkpoint = await ServerCheckpoint.open(folder, pieceLength);
  expect(await checkpoint.read()).toEqual(positionAt(1));
  await checkpoint.write(positionAt(2));
  expect(await readAgain(folder)).toEqual(positionAt(2));
});

it('reports a damaged piece', async () => {
  const folder = temporaryFolder();
  await (await ServerCheckpoint.open(folder, pieceLength)).write(positionAt(1));
  const piece = expectDefined(piecesIn(folder)[0], 'piece');
  writeFileSync(piece, Buffer.alloc(statSync(piece).size));
  await expect(readAgain(folder)).rejects.toMatchObject({
    code: 'run-invalid',
    message: expect.stringContaining('folder checkpoint'),
  });
});

it('leaves no weights when training ends, even during a write or before a late one', async () => {
  const folder = temporaryFolder();
  const checkpoint = await ServerCheckpoint.open(folder, pieceLength);
  await checkpoint.write(positionAt(1));
  await Promise.all([checkpoint.write(positionAt(2)), checkpoint.end()]);
  await checkpoint.write(positionAt(3));
  expect(readdirSync(folder)).toEqual(['training-ended']);
});
