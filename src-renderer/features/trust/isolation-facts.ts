// Converts the enclave's isolation properties into verdicts with i18n keys. A false flag means "not verified" rather than "shown to be
// false", except for `areFilesUnchanged`.

import type { Isolation } from '../../../src-main/contract/index.ts';

type IsolationFactId =
  | 'isSeparateProcess'
  | 'isEnvironmentScrubbed'
  | 'hasNoConnectionCode'
  | 'isSandboxed'
  | 'isNetworkBlockedByOs'
  | 'isMemoryUndumpable'
  | 'deviceKey'
  | 'areFilesUnchanged';

export type IsolationFact = {
  readonly id: IsolationFactId;
  readonly kind: 'proved' | 'unproved' | 'notChecked' | 'failed';
  /** An i18n key under `trust.computer.facts.<id>`. */
  readonly words: 'holds' | 'not' | 'software' | 'unknown';
};

const booleans = [
  'isSeparateProcess',
  'isEnvironmentScrubbed',
  'hasNoConnectionCode',
  'isSandboxed',
  'isNetworkBlockedByOs',
  'isMemoryUndumpable',
] as const;

export function isolationFacts(isolation: Isolation): readonly IsolationFact[] {
  return [
    ...booleans.map((id): IsolationFact =>
      isolation[id] ? { id, kind: 'proved', words: 'holds' } : { id, kind: 'unproved', words: 'not' },
    ),
    deviceKeyFact(isolation.deviceKey),
    filesFact(isolation.areFilesUnchanged),
  ];
}

function deviceKeyFact(deviceKey: Isolation['deviceKey']): IsolationFact {
  const id = 'deviceKey';
  switch (deviceKey) {
    case 'tpm':
    case 'secure-enclave':
      return { id, kind: 'proved', words: 'holds' };
    case 'software':
      return { id, kind: 'unproved', words: 'software' };
    case 'none':
      return { id, kind: 'unproved', words: 'not' };
  }
}

function filesFact(areUnchanged: boolean | null): IsolationFact {
  const id = 'areFilesUnchanged';
  if (areUnchanged === null) return { id, kind: 'notChecked', words: 'unknown' };
  return areUnchanged ? { id, kind: 'proved', words: 'holds' } : { id, kind: 'failed', words: 'not' };
}
