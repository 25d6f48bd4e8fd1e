// What is said of a study's hospitals, and of one that compares itself with the others.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeCompared } from '../../../src-enclave/programs/cli/study/local-only-command.ts';
import { describeEgress } from '../../../src-enclave/programs/cli/data/egress-command.ts';
import { describeHospitalEvent } from '../../../src-enclave/programs/cli/study/join-command.ts';
import { takeFolder } from '../../../src-enclave/common/base/folder-lock.ts';
import { showStatus } from '../../../src-enclave/programs/cli/study/status-command.ts';
import { statusFileName, statusFileText } from '../../../src-enclave/common/ipc/status-file.ts';
import { localTime } from '../../../src-enclave/reports/local-time.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('shows a hospital that has left differently from one that is disconnected', async () => {
  const folder = temporaryFolder();
  const at = '2026-12-22T23:48:31.991Z';
  const cedar = { hospital: 'cedar', isConnected: false, lastHeard: at, progress: { round: 1, step: 8, steps: 8 } };
  const hospitals = [
    { ...cedar, hasLeft: true },
    { ...cedar, hospital: 'ash' },
  ];
  const status = { role: 'server', sentence: 'Round 1 of 2.', isFinished: false, hospitals } as const;
  writeFileSync(join(folder, statusFileName), statusFileText(process.pid, new Date(at), status));
  let said: readonly string[] = [];
  const print = (_: unknown, lines: unknown): void => {
    said = Array.isArray(lines) ? lines : [];
  };
  // A process of that id runs, but it is not the server.
  await showStatus(folder, { print });
  expect(said).toEqual([expect.stringMatching(/^Not running/)]);
  const lock = await takeFolder(folder, 'in use');
  await showStatus(folder, { print });
  lock.release();
  expect(said).toEqual([
    'Round 1 of 2.',
    `  cedar: has left the study, last seen ${localTime(at)}`,
    `  ash: not connected, last seen ${localTime(at)}, round 1, step 8 of 8`,
  ]);
});

it('gives the correct counts of the federated and the local-only model if there are few test rows', () => {
  const metrics = (right: number) => ({ examples: 10, loss: 0.6, accuracy: right / 10 });
  expect(describeCompared({ together: metrics(6), alone: metrics(5) })).toMatch(
    /^Too few test rows for a reliable result: 6 of 10 correct\. Model trained on this hospital’s data only: 5 of 10 correct\. On similar data/u,
  );
});

it('says that the server trained, not that an update was sent, in a round of a split study', () => {
  const event = { kind: 'contributed', round: 1, examples: 1, loss: 0.6 } as const;
  const terms = sampleTerms();
  const split = sampleTerms({ recipe: { ...terms.recipe, split: { cut: 3, format: 'fp16', noise: 0 } } });
  expect(describeHospitalEvent(event, terms)).toBe('Round 1: sent a model update trained on 1 example.');
  expect(describeHospitalEvent(event, split)).toBe('Round 1: the server trained on 1 example from this hospital.');
});

it('does not claim that no records were sent if hidden states were', () => {
  expect(describeEgress(25_395, 'all encrypted', false)).toBe('25.4 kB, all encrypted; no records were sent.');
  expect(describeEgress(25_395, 'all encrypted', true)).toMatch(
    /^25\.4 kB, all encrypted\. This includes hidden states, which are as sensitive as the records/u,
  );
});
