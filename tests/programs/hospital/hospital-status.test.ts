// What `cloister status` says of a hospital, from what its process tells.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { HospitalStatusFile } from '../../../src-enclave/programs/hospital/hospital-status-file.ts';
import type { HospitalEvent, WorkEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { statusFileName, statusFileSchema } from '../../../src-enclave/common/ipc/status-file.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import type { TermsChange } from '../../support/federation/changed-terms.ts';

const proof = { kind: 'simulated', class: 'simulated', facts: {}, validUntilMs: null, checks: [] };
const numbers = { loss: 0.5, learningRate: 1, gradientNorm: 1, tokens: 1, seconds: 1 };
const connecting = { kind: 'connecting', server: 'ws://a:1' } as const;
const verified = { kind: 'verified', proof, isAgain: false } as const;
const announced = { kind: 'announced', round: 1, rounds: 2, quorum: 2, deadline: null } as const;
const contributed = { kind: 'contributed', round: 1, examples: 64, loss: 0.6 } as const;
const published = { kind: 'published', round: 1, hospitals: 2, loss: 0.58, adapterHash: 'a' } as const;
const offline = { kind: 'offline', code: 'x', message: 'Nothing listens.', sinceMs: 0, retryInMs: 500 } as const;
/** Steps do not write the file each time; this does. */
const warning = { kind: 'warning', code: 'late', message: 'A warning.' } as const;
const start = '1970-01-01T00:00:00.000Z';

/** The sentence after these events, all at the same time. */
async function sentenceAfter(events: readonly HospitalEvent[], change: TermsChange = {}): Promise<string> {
  const folder = temporaryFolder();
  const terms = sampleTerms({
    rounds: 2,
    minimumHospitals: 2,
    mayAddHospitals: true,
    deadlineSeconds: null,
    ...change,
  });
  const file = new HospitalStatusFile(folder, { hospital: 'ash', terms });
  for (const event of events) file.apply(event, 0);
  await file.written;
  return statusFileSchema.parse(JSON.parse(readFileSync(join(folder, statusFileName), 'utf8'))).sentence;
}

const waiting = (...hospitals: string[]): HospitalEvent => ({
  kind: 'waiting',
  hospitals,
  others: 0,
  sinceMs: 0,
  deadlineMs: 60_000,
});

it.each<[string, readonly HospitalEvent[]]>([
  [
    `Round 1 of 2: ash has been waiting for birch and cedar since ${start}; from 1970-01-01T00:01:00.000Z the study will continue without the missing hospitals if enough others are present.`,
    [connecting, verified, announced, waiting('birch', 'cedar')],
  ],
  [
    `ash is connected and has been waiting since ${start} for the server to start a round.`,
    [verified, waiting('cedar'), waiting()],
  ],
  [`ash has been connecting to the server and checking its attestation since ${start}.`, [connecting]],
  [`ash is connected and has been waiting since ${start} for the server to start a round.`, [connecting, verified]],
  [
    `Round 1 of 2, step 1 of 4: ash has been training locally since ${start}; there is no deadline, so the round ends when all hospitals have contributed.`,
    [connecting, verified, announced, { kind: 'step', round: 1, step: 1, steps: 4, ...numbers }, warning],
  ],
  [
    `Round 1 of 2: ash has finished local training and has been waiting for the server and the other hospitals since ${start}; at 2026-11-27T09:30:00.000Z the round will end without the missing hospitals if at least 2 have contributed.`,
    [connecting, verified, { ...announced, deadline: '2026-11-27T09:30:00.000Z' }, contributed],
  ],
  [
    `ash has been offline since ${start}: Nothing listens. Cloister will reconnect automatically, and no progress is lost.`,
    [connecting, verified, announced, contributed, offline, connecting],
  ],
  [
    `Round 1 of 2 is complete; ash has been waiting since ${start} for the server to continue.`,
    [connecting, verified, announced, contributed, published],
  ],
  [
    'The study is paused.',
    [connecting, verified, announced, { kind: 'status', message: 'The study is paused.' }, verified],
  ],
  [
    'All 2 rounds are complete; ash has finished.',
    [connecting, verified, { kind: 'finished', adapterHash: 'b', rounds: 2, folder: '/x' }],
  ],
])('%s', async (sentence, events) => {
  expect(await sentenceAfter(events)).toBe(sentence);
});

const working = (activity: WorkEvent['activity']): HospitalEvent => ({ kind: 'working', activity });
const lastStep = { kind: 'step', round: 1, step: 4, steps: 4, ...numbers } as const;

it.each<[RegExp, readonly HospitalEvent[]]>([
  [/reading its texts/, [working('fittingLinear'), working('readingTexts')]],
  [/fitting the linear models/, [working('fittingLinear'), waiting(), warning, { ...verified, isAgain: true }]],
  [/waiting for birch/, [working('fittingLinear'), waiting('birch')]],
  [/fitting the linear models/, [working('fittingLinear'), waiting('birch'), working('fittingLinear')]],
  [/step 1 of 4: ash has been training/, [working('choosingModel'), { ...lastStep, step: 1 }]],
  [/evaluating the model/, [announced, lastStep, working('validating')]],
  [/evaluating the model/, [published, working('validating'), waiting('birch')]],
  [/waiting since/, [working('choosingModel'), published]],
  [/offline/, [working('fittingLinear'), offline]],
  [/evaluating the final model/, [published, waiting('birch'), working('testing')]],
  [/local-only model/, [published, working('trainingLocalOnly'), { kind: 'alone-step', step: 1, steps: 2 }, warning]],
])('names a computation until it ends: %s', async (sentence, events) => {
  expect(await sentenceAfter([connecting, verified, ...events])).toMatch(sentence);
});

it('says that the hospital trains with the others in synchronous training', async () => {
  const events = [
    connecting,
    verified,
    announced,
    { kind: 'step', round: 1, step: 4, steps: 4, ...numbers },
    warning,
  ] as const;
  expect(await sentenceAfter(events, { steps: { leastRows: 4, passes: 1, fitted: [], rates: {} } })).toBe(
    `Round 1 of 2, step 4 of 4: ash has been training with the other hospitals since ${start}.`,
  );
});
