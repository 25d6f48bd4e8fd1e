// Every sentence that a verdict can have exists in every language, with all its values filled.

import { beforeAll, describe, expect, it } from 'vitest';
import type { RunNow, RunState } from '../../../src-main/contract/index.ts';
import { currentTexts, changeLocale } from '../../../src-renderer/i18n/use-texts.ts';
import { runStatus, type StatusSentence } from '../../../src-renderer/features/home/status-verdict.ts';
import { en } from '../../../src-enclave/common/i18n/en/screens/index.ts';
import { enclave, metrics, runNow, startMs, summary } from '../records.ts';

const phases: readonly RunNow['phase'][] = [
  'preparing',
  'baseline',
  'round',
  'combining',
  'testing',
  'alone',
  'centralised',
  'training',
  'saving',
];
const states: readonly RunState[] = [
  'preparing',
  'running',
  'pausing',
  'paused',
  'stopped',
  'interrupted',
  'failed',
  'finished',
];
const rows = [20, 25].map((seconds, index) => ({
  round: index + 1,
  hospitals: 4,
  seconds,
  loss: 1,
  bytesUp: 1,
  bytesDown: 1,
}));

/** All that the function can say, from every combination of what it is given. */
function allSentences(): ReadonlyMap<string, StatusSentence> {
  const sentences = new Map<string, StatusSentence>();
  const nows = phases.flatMap((phase) => [
    runNow({ phase }),
    runNow({ phase, longestSilenceSeconds: 10, ends: { soonestMs: startMs + 90_000, latestMs: startMs + 90_000 } }),
    runNow({ phase, ends: { soonestMs: startMs + 20_000, latestMs: startMs + 90_000 } }),
    runNow({ phase, isTogether: true, fold: { done: 1, of: 5 } }),
    runNow({ phase, states: { doneBytes: 1, totalBytes: 2 } }),
    runNow({ phase, step: 0, steps: 0, hospitals: [] }),
    runNow({ phase, hospitals: [], hospital: null }),
    runNow({ phase, hospitals: runNow().hospitals.map((one) => ({ ...one, state: 'sending' })) }),
    runNow({ phase, step: 0, steps: 0, hospitals: [], hospital: null, roundStartedAtMs: null }),
  ]);
  for (const state of states)
    for (const now of [null, ...nows])
      for (const nowMs of [6000, 9000, 60_000, 200_000])
        for (const known of [0, 1, 2])
          for (const change of [
            {},
            { guessing: 0.5, federated: metrics(0.9), seconds: 80, roundsDone: 4 },
            { federated: metrics(0.9), model: 'other' },
            { isResumed: true },
            { kind: 'train' as const },
            { kind: 'train' as const, test: metrics(0.9) },
            { federated: metrics(0.5), guessing: 0.5 },
            { federated: { ...metrics(0.5), examples: 20 }, guessing: 0.5 },
          ])
            for (const enclaveState of ['ready', 'restarting', 'failed'] as const)
              for (const isConnected of [true, false])
                for (const sampleRows of [1600, null]) {
                  const moved = now === null || nowMs !== 60_000 ? now : { ...now, lastReportAtMs: startMs + nowMs };
                  const { lead, first, second } = runStatus({
                    summary: summary({ state, ...change }),
                    now: moved,
                    nowMs: startMs + nowMs,
                    roundRows: rows.slice(0, known),
                    enclave: enclave({ state: enclaveState }),
                    link: { isConnected, sinceMs: startMs },
                    rows: sampleRows,
                  });
                  for (const sentence of [lead, first, ...second])
                    if (sentence !== null) sentences.set(sentence.key, sentence);
                }
  return sentences;
}

const sentences = allSentences();

beforeAll(() => changeLocale('en'));

describe.each(['en', 'de'] as const)('status sentences in %s', (locale) => {
  it('exist and have no unfilled placeholder', () => {
    changeLocale(locale);
    for (const { key, values, plural } of sentences.values()) {
      const given = Object.fromEntries(Object.keys(values).map((name) => [name, 'X']));
      const text = currentTexts().say(`home.status.${key}`, {
        ...given,
        ...(plural === undefined ? {} : { count: plural }),
      });
      expect(text, key).not.toBe(`home.status.${key}`);
      expect(text, key).not.toContain('{{');
      expect(text, key).toMatch(/[.X]$/);
    }
  });
});

describe('status texts', () => {
  it('are all used', () => {
    const { here, ...others } = en.home.status;
    const keys = [...Object.keys(others), ...Object.keys(here).map((key) => `here.${key}`)];
    const written = new Set(keys.map((key) => key.replace(/_(one|other)$/, '')));
    expect([...written].filter((key) => !sentences.has(key))).toEqual([]);
  });
});
