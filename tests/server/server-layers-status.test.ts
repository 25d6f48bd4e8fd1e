// What the server of a split study says of itself: true at every moment.

import { expect, it } from 'vitest';
import { describeServerLayers, type ServerLayersStatus } from '../../src-enclave/server/server-layers-status.ts';

const sinceMs = Date.UTC(2026, 10, 27, 9);
const place: ServerLayersStatus = {
  partners: ['ash', 'birch', 'cedar'],
  ready: ['ash'],
  trained: null,
  minimum: 2,
  sinceMs,
  deadlineMs: sinceMs + 60_000,
  nowMs: sinceMs + 1000,
  round: 1,
  rounds: 3,
};
const waiting = 'Waiting for the hidden states of birch and cedar';

it.each([
  [{ sinceMs: null, deadlineMs: null }, `${waiting}; nobody has come yet.`],
  [
    { deadlineMs: null },
    `${waiting} since 2026-11-27T09:00:00.000Z; there is no deadline, training begins when all are here.`,
  ],
  [
    {},
    `${waiting} since 2026-11-27T09:00:00.000Z; 1 of 3 have sent, at least 2 are needed, and if that is not reached by 2026-11-27T09:01:00.000Z, it waits on.`,
  ],
  [
    { minimum: 1 },
    `${waiting} since 2026-11-27T09:00:00.000Z; 1 of 3 have sent, at least 1 are needed, so at 2026-11-27T09:01:00.000Z training begins without those who are missing.`,
  ],
  [
    { nowMs: sinceMs + 70_000 },
    `${waiting} since 2026-11-27T09:00:00.000Z; the deadline 2026-11-27T09:01:00.000Z has passed, 1 of 3 have sent, at least 2 are needed, so training begins when 1 more have sent.`,
  ],
  [
    { trained: ['ash', 'birch'], round: 2 },
    'Round 2 of 3: training on the hidden states of ash and birch; cedar can still send and be part of later rounds.',
  ],
  [{ partners: ['ash'] }, 'Only 1 hospital is left and the study needs 2: round 1 of 3 is cancelled.'],
] as const)('%j', (change, sentence) => {
  expect(describeServerLayers({ ...place, ...change })).toBe(sentence);
});
