// The double's calls on stored data: answers come from a state that a test makes up.

import type { MissingWithdrawal } from '../../../src-enclave/common/schemas/datasets/records.ts';
import { measuredRecall } from '../../../src-enclave/programs/desktop/data/measured-recall.ts';
import type {
  SamplePage,
  AppContract,
  AuditLine,
  AuditVerdict,
  DatasetEntry,
  FindingsPage,
  GovernanceRecord,
  Handlers,
  ImportView,
  LabellingView,
  FirstRows,
  PreviewRows,
  PrivacyAccount,
  SignedCertificate,
  StudyEgress,
  TestRunView,
  VaultState,
  WithdrawalEffect,
} from '../../../src-main/contract/index.ts';
import { checkedReadingOf, tuningDouble } from './test-run-sample.ts';
import { labellingView } from './labelling-sample.ts';
import { labelsDouble } from './labels-double.ts';
import { testRunView } from './test-run-sample.ts';
import { withdrawnPatient } from './consent-samples.ts';

/** What is stored; calls that change something change this. */
export type DataState = {
  vault: VaultState;
  registered: DatasetEntry[];
  privacy: PrivacyAccount;
  records: GovernanceRecord[];
  imports: ImportView[];
  preview: PreviewRows;
  firstRows: FirstRows;
  findings: FindingsPage;
  certificates: SignedCertificate[];
  missing?: MissingWithdrawal[];
  effect: WithdrawalEffect;
  audit: AuditLine[];
  egress: StudyEgress[];
  verdict: AuditVerdict;
  labelling: LabellingView;
  chosenFile: TestRunView;
  generativeModels?: string[];
};

export function emptyData(): DataState {
  return {
    vault: { state: 'open', protection: 'keystore', isKeystoreAvailable: true },
    registered: [],
    privacy: {
      budget: 8,
      delta: 1e-5,
      epsilon: 3.12,
      rightGuesses: 0.627,
      runs: [{ run: '2026-11-26-1610-b07c', steps: 200, epsilon: 3.12 }],
      withoutNoise: 1,
    },
    records: [],
    imports: [],
    preview: { rows: [] },
    firstRows: { columns: [], rows: [] },
    findings: { findings: [], hasMore: false },
    certificates: [],
    effect: { people: 1, rows: 3, unmatched: [], foundAs: [], withoutKeys: [], runsStopped: [], notUndone: [] },
    audit: [],
    egress: [],
    verdict: { kind: 'empty' },
    labelling: labellingView,
    chosenFile: testRunView,
  };
}

type DataHandlers = Pick<
  Handlers<AppContract>,
  'vault' | 'datasets' | 'records' | 'withdrawals' | 'audit' | 'imports' | 'trials' | 'labelling' | 'labels'
>;

export function dataDouble(data: DataState, emit: (name: string, payload: unknown) => void): DataHandlers {
  const found = <T>(list: readonly T[], isMeant: (one: T) => boolean): T => {
    const one = list.find((other) => isMeant(other));
    if (one === undefined) throw new TypeError('the double has no such thing');
    return one;
  };
  const view = (id: string): ImportView => found(data.imports, (one) => one.id === id);
  const record = (id: string): GovernanceRecord => found(data.records, (one) => one.id === id);
  const setVault = (state: VaultState['state']): VaultState => {
    data.vault = { ...data.vault, state };
    emit('vault.changed', data.vault);
    return data.vault;
  };
  return {
    labels: labelsDouble(data),
    vault: {
      status: () => data.vault,
      unlock: () => setVault('open'),
      lock: () => void setVault('locked'),
      setAside: () => void setVault('absent'),
      backUp: () => null,
      chooseBackup: () => null,
      restore: () => ({ models: [], missingModels: [], damaged: [], hasRecoverySheet: false }),
      changePassphrase: () => data.vault,
      saveRecoverySheet: () => ({ folderName: 'exports', fileName: 'recovery-sheet.html', checkedAccuracy: null }),
    },
    datasets: {
      lengths: ({ model }) => ({ model, tokens: [60, 90, 120, 180, 300], canFitHead: true, rarerShare: null }),
      list: () => data.registered,
      toReview: ({ dataset }) => (found(data.registered, ({ card }) => card.dataset === dataset).modelInUse ? 88 : 0),
      privacy: () => data.privacy,
      limitPrivacy: ({ epsilon }) => {
        data.privacy = { ...data.privacy, budget: epsilon };
        return data.privacy;
      },
      verify: ({ dataset }) => found(data.registered, ({ card }) => card.dataset === dataset),
    },
    records: {
      list: () => data.records,
      add: ({ record: added }) => {
        data.records = [...data.records, added];
        emit('datasets.changed', { atMs: 0 });
        return added;
      },
      signConsent: ({ id }) => record(id),
      withdrawConsent: ({ id }) => record(id),
    },
    withdrawals: {
      list: () => data.certificates,
      missing: () => data.missing ?? [],
      settle: ({ id }) => {
        data.missing = (data.missing ?? []).filter((one) => one.id !== id);
      },
      lookUp: () => withdrawnPatient,
      loadList: () => ({ list: 'list' }),
      consider: () => data.effect,
      withdraw: () => ({ signed: found(data.certificates, () => true), ...data.effect }),
      save: ({ id }) => ({ folderName: 'exports', fileName: `certificate-${id}.json`, checkedAccuracy: null }),
    },
    audit: {
      entries: ({ before }) => data.audit.filter(({ index }) => before === null || index < before),
      verify: () => data.verdict,
      egress: () => data.egress,
      export: () => ({ folderName: 'exports', fileName: 'audit-log.ndjson', checkedAccuracy: null }),
    },
    trials: {
      ...tuningDouble(data),
      look: () => data.chosenFile,
      check: () => checkedReadingOf(data.chosenFile),
      lengths: () => ({ model: 'minilm-med', tokens: [60, 90, 120, 180, 300], canFitHead: true, rarerShare: null }),
      start: () => ({ id: '2026-11-27-0928-3f2a' }),
      onLabels: () => ({ id: '2026-11-27-0928-3f2a' }),
      import: () => found(data.imports, () => true),
    },
    labelling: {
      show: () => data.labelling,
      answer: () => data.labelling,
      undo: () => data.labelling,
      describe: () => data.labelling,
      choose: () => data.labelling,
      ranked: () => ({ rows: data.labelling.matches, total: data.labelling.matches.length }),
      keep: () => ({ version: 2 }),
      close: () => {},
    },
    imports: {
      list: () => data.imports,
      choose: () => ({ ticket: 'ticket', fileName: 'letters.csv', kind: 'file', sizeBytes: 4000 }),
      begin: () => found(data.imports, () => true),
      joinTable: ({ id }) => view(id),
      sample: () => maskedSample,
      storedSample: () => maskedSample,
      signOff: ({ dataset, name }) => {
        const entry = found(data.registered, ({ card }) => card.dataset === dataset);
        const card = { ...entry.card, signatures: [{ name, role: 'steward' as const, atMs: 0 }] };
        data.registered = data.registered.map((one) => (one === entry ? { ...entry, card } : one));
        emit('datasets.changed', { atMs: 0 });
        return card;
      },
      detectors: () => ['bert-base-NER'],
      forms: () => null,
      keepForms: () => {},
      answer: ({ id, answers }) => {
        const changed = { ...view(id), revision: view(id).revision + 1, answers: { ...view(id).answers, ...answers } };
        data.imports = data.imports.map((one) => (one.id === id ? changed : one));
        return changed;
      },
      stop: ({ id }) => view(id),
      preview: () => data.preview,
      firstRows: () => data.firstRows,
      findings: () => data.findings,
      estimate: ({ id }) => view(id),
      sign: ({ id }) => view(id),
      cancel: ({ id }) => {
        data.imports = data.imports.filter((one) => one.id !== id);
        emit('imports.removed', { id });
      },
      recall: measuredRecall,
    },
  };
}

/** What a steward reads: masked, with one name left. */
const maskedSample: SamplePage = {
  size: 18_189,
  texts: [
    'Dear [NAME], I saw Mr [NAME] today with his daughter [NAME]. He lives in [PLACE] and was admitted on [DATE 2024] with chest pain. The angiogram was normal. Please stop the aspirin and repeat his lipids.',
    'Frau [NAME] wurde am [DATE 2024] aufgenommen. Die Nachbarin Trudl rief den Rettungsdienst. Röntgen: keine Fraktur.',
    'Concerne Mme [NAME]. Hémoglobine 12,5 g/dL. Contrôle dans un mois.',
  ].map((text, number) => ({
    number,
    field: 'first',
    text,
    resumes: [],
    row: `${number * 7}.0`,
    hash: '0123456789ab',
  })),
};
