// What the server of a split study says of itself: true at every moment.

import { expect, it } from 'vitest';
import {
  describeServerLayers,
  type ServerLayersStatus,
} from '../../../src-enclave/federation/server/server-layers-status.ts';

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
  [{ sinceMs: null, deadlineMs: null }, `${waiting}; no hospital has connected yet.`],
  [
    { deadlineMs: null },
    `${waiting} since 2026-11-27T09:00:00.000Z; there is no deadline, so training begins when all hidden states have arrived.`,
  ],
  [
    {},
    `${waiting} since 2026-11-27T09:00:00.000Z; 1 of 3 hospitals have sent hidden states (minimum 2); if there are still too few at 2026-11-27T09:01:00.000Z, the server will keep waiting.`,
  ],
  [
    { minimum: 1 },
    `${waiting} since 2026-11-27T09:00:00.000Z; 1 of 3 hospitals have sent hidden states (minimum 1), so at 2026-11-27T09:01:00.000Z training begins without the missing hospitals.`,
  ],
  [
    { nowMs: sinceMs + 70_000 },
    `${waiting} since 2026-11-27T09:00:00.000Z; the deadline (2026-11-27T09:01:00.000Z) has passed; 1 of 3 hospitals have sent hidden states (minimum 2), so training begins after 1 more hospital has sent hidden states.`,
  ],
  [
    { trained: ['ash', 'birch'], round: 2 },
    'Round 2 of 3: training on the hidden states of ash and birch; cedar can still send hidden states for later rounds.',
  ],
  [{ partners: ['ash'] }, 'Only 1 hospital remains and the study needs 2, so round 1 of 3 is cancelled.'],
] as const)('%j', (change, sentence) => {
  expect(describeServerLayers({ ...place, ...change })).toBe(sentence);
});
