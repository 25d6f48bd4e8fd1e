import { EventEmitter } from 'node:events';
import { expect, it, vi } from 'vitest';
import { awakeWhile, quitOnSessionEnd } from '../../../src-main/electron/power.ts';

it.each([
  ['monitor', 'shutdown', false, { delays: 1, leaves: 1 }],
  ['window', 'query-session-end', true, { delays: 1, leaves: 1 }],
  ['window', 'query-session-end', false, { delays: 0, leaves: 0 }],
  ['window', 'session-end', false, { delays: 0, leaves: 1 }],
] as const)('handles the %s event %s (run active: %s)', (source, name, hasRun, wanted) => {
  const sources = { monitor: new EventEmitter(), window: new EventEmitter() };
  const seen = { delays: 0, leaves: 0 };
  quitOnSessionEnd({ ...sources, hasActiveRun: () => hasRun, leave: () => void seen.leaves++ });
  sources[source].emit(name, { preventDefault: () => seen.delays++ });
  expect(seen).toEqual(wanted);
});

it('holds one power-save blocker while a run is active', () => {
  const blocker = { start: vi.fn<() => number>(() => 0), stop: vi.fn<(id: number) => boolean>() };
  const needs = [false, true, true, false, false, true];
  const adjust = awakeWhile(blocker, () => needs.shift() === true);
  while (needs.length > 0) adjust();
  expect(blocker.start.mock.calls).toEqual([['prevent-app-suspension'], ['prevent-app-suspension']]);
  expect(blocker.stop.mock.calls).toEqual([[0]]);
});
