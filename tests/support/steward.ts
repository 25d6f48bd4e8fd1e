// What a hospital's steward does before anybody can train: records, an import, a consent. On the real store, by the registry's
// own calls; the commands are tested in tests/programs/cli.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { identifierClasses } from '../../src-enclave/data/identifiers/identifier-class.ts';
import type { DatasetCard } from '../../src-enclave/common/schemas/datasets/dataset.ts';
import type { ImportAnswer, ImportAnswers } from '../../src-enclave/common/schemas/datasets/import-steps.ts';
import type { Approval, StudyEntry } from '../../src-enclave/common/schemas/datasets/records.ts';
import { openHospitalData, type HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import type { TextReader } from '../../src-enclave/workflows/runs/labelling/text-reader.ts';
import type { TryTraining } from '../../src-enclave/data/registry/training-sample.ts';
import type { MeasureLengths } from '../../src-enclave/workflows/runs/plan/text-lengths.ts';
import type { Detectors } from '../../src-enclave/workflows/runs/word-detectors.ts';
import { noKeystore } from '../../src-enclave/security/storage/keystore.ts';
import { pathsIn, vaultFolder } from '../../src-enclave/security/storage/vault-paths.ts';
import { createVault } from '../../src-enclave/security/storage/vault.ts';

export const passphrase = 'correct horse battery';

/** A file with it, for commands. */
export function writePassphrase(folder: string): string {
  const path = join(folder, 'passphrase.txt');
  writeFileSync(path, `${passphrase}\n`);
  return path;
}

/** A key file for this passphrase, at the lowest cost that the format allows: each opening takes an eighth of the time. */
const quickKeyFile = {
  schema: 1,
  protection: {
    kind: 'passphrase',
    scrypt: { N: 16_384, r: 8, p: 1, salt: '9HPIfUsiqKDtfQdpeV0nCLhMz6xOE08DUnQYeOo2UKw=' },
    key: {
      nonce: 'EtKM7yaT0wZh5FEm',
      sealed: 'ZOa/2JUk43Oer/k3yoW+Rg2ibVwYznFnaWZQ0rxUOfzTZdIugLDsZn2tWr4Tag3y',
    },
  },
};

/** Where a test is not about how stored data is locked: before anything opens it. Does nothing where there is some. */
export function prepareStore(home: string): void {
  const { folder, key } = pathsIn(vaultFolder(home));
  if (existsSync(key)) return;
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  writeFileSync(key, JSON.stringify(quickKeyFile), { mode: 0o600 });
}

export async function openStewardData(home: string, nowMs = (): number => Date.now()): Promise<HospitalData> {
  prepareStore(home);
  return await openHospitalData(home, await createVault(home, { passphrase, keystore: noKeystore }), nowMs);
}

export const pilotStudy: StudyEntry = {
  kind: 'study',
  id: 'pilot',
  title: 'Questions that answer each other',
  sponsor: 'University of the North',
  purpose: 'To find answered questions for patients.',
  uses: {
    research: ['health'],
    disease: null,
    isCommercial: false,
    isForProfit: false,
    country: 'GB',
    institution: null,
  },
  startsOn: '2025-01-01',
  endsOn: '2089-12-31',
  termsHash: null,
  onWithdrawal: 'stop',
};

export const pilotApproval: Approval = {
  kind: 'approval',
  id: 'nrec-26-0417',
  number: 'NREC 26/0417',
  committee: 'Northern Research Ethics Committee',
  validFrom: '2025-01-01',
  validUntil: '2089-12-31',
  studies: ['pilot'],
  document: null,
};

/** Every class decided, so that no import stops at one. */
export const maskAll = {
  sitePatterns: [],
  decisions: Object.fromEntries(identifierClasses.map((name) => [name, 'mask' as const])),
  findings: {},
  sample: null,
  model: null,
  override: null,
};

/** The consent that an import gives. */
export const pilotPermission: Extract<ImportAnswer<'permission'>, { when: 'now' }> = {
  when: 'now',
  hospital: 'Northern General',
  study: 'pilot',
  approval: 'nrec-26-0417',
  agreement: null,
  lawfulBasis: 'public-data',
  validUntil: '2088-12-31',
  permittedUse: [{ code: 'DUO:0000042', value: null }],
};

/** Answers for rows `pid,chq,faq,entails`, one person a row. */
export function questionAnswers(change: Partial<ImportAnswers> = {}): ImportAnswers {
  return {
    source: { kind: null, encoding: null, delimiter: null, sheet: null, hasHeader: null, onRowError: 'skip' },
    task: {
      task: 'pair',
      dataset: 'questions',
      title: 'Questions',
      noun: 'pair',
      description: '',
      licence: 'CC BY 4.0',
    },
    fields: { columns: { pid: 'person', chq: 'text', faq: 'pair', entails: 'answer' } },
    minimise: { mostRows: null, years: null, longestText: null },
    identifiers: maskAll,
    permission: pilotPermission,
    split: { split: { kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1, seed: 1 }, duplicates: 'one-side' },
    'sign-off': { name: 'A. Steward', statements: { noOtherIdentifiers: true, mayWithdraw: true }, secondName: null },
    ...change,
  };
}

/** From file to registered dataset. @throws Failure as the import does. */
export async function importFile(
  { imports }: HospitalData,
  path: string,
  answers: ImportAnswers,
): Promise<DatasetCard> {
  const { id } = await imports.begin(path, answers.source);
  for (const step of ['task', 'fields', 'minimise', 'identifiers', 'permission', 'split', 'sign-off'] as const)
    if (answers[step] !== undefined) await imports.answer(id, step, answers[step]);
  return await imports.sign(id);
}

/** Stands for the few steps that an import tries. */
export const testRunInTest: TryTraining = async ({ examples }) =>
  await Promise.resolve({
    model: 'minilm-med',
    adapter: 'lora',
    steps: 6,
    batch: 16,
    secondsPerStep: 0.5,
    maxTokens: 128,
    cutShare: examples.length === 0 ? 0 : 0.25,
    memoryBytes: 400_000_000,
    adapterBytes: 1_100_000,
  });

/** Its vectors tell nothing: the words do. */
const readerInTest: TextReader = {
  width: 2,
  read: async (texts) =>
    await Promise.resolve(
      texts.map(({ first }) => ({ vectors: Float32Array.of(1, first.length % 2), source: [first] })),
    ),
  describe: async () => await Promise.resolve(new Float32Array(6)),
  dispose: async () => undefined,
};

/** What an import asks of models: texts of all lengths, and none that labels words. */
export const modelsInTest = {
  tryTraining: testRunInTest,
  measureLengths: async (_texts, model) =>
    await Promise.resolve({ model, tokens: [40, 60, 80, 100, 200, 300], canFitHead: true, rarerShare: null }),
  openReader: async () => await Promise.resolve(readerInTest),
  detectors: {
    list: async () => await Promise.resolve([]),
    open: async () => await Promise.reject(new TypeError('there is none')),
  },
} satisfies { tryTraining: TryTraining; measureLengths: MeasureLengths; detectors: Detectors; openReader: unknown };
