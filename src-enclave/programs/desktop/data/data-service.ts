// Handles the app's calls on this hospital's stored data, using the same registry as the command line.

import { dataFolders } from '../../../common/base/data-root.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import type { Emit, Handlers } from '../../../common/ipc/contract.ts';
import type { DatasetEntry } from '../../../common/schemas/datasets/data-view.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import type { Task } from '../../../common/schemas/results/run-events.ts';
import type { GovernanceRecord, SignedCertificate } from '../../../common/schemas/datasets/records.ts';
import type { ImportAnswers } from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { addRecord } from '../../../data/registry/add-record.ts';
import { coversVersion } from '../../../common/schemas/datasets/dataset.ts';
import { hasNewLabels } from '../../../data/registry/given-labels.ts';
import type { TextReader } from '../../../workflows/runs/labelling/text-reader.ts';
import {
  datasetAccess,
  findDataset,
  type OpenDataset,
  type OpenDatasets,
} from '../../../data/registry/dataset-access.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { currentToLabel } from '../../../data/registry/labelling-descriptions.ts';
import { permissionFor, requireLocalUse } from '../../../data/registry/permission.ts';
import { datasetView, versionViews } from '../../../data/registry/dataset-view.ts';
import { setPrivacyBudget, privacyAccount } from '../../../data/registry/privacy-account.ts';
import { fallbackDelta } from '../../../common/schemas/dp/dp-plan.ts';
import { withdrawSecrets } from '../../../data/registry/run-secrets.ts';
import { relatedIn } from '../../../data/registry/same-people.ts';
import { confirmedCertificates } from '../../../data/registry/withdrawal-confirmation.ts';
import type { TryTraining } from '../../../data/registry/training-sample.ts';
import { currentRefusals } from '../../../data/registry/current-refusals.ts';
import { loadSample } from '../../../workflows/runs/run-data.ts';
import type { MeasureLengths } from '../../../workflows/runs/plan/text-lengths.ts';
import type { Detectors } from '../../../workflows/runs/word-detectors.ts';
import type { Keystore } from '../../../security/storage/keystore.ts';
import { auditVerdict, exportAudit, newestEntries } from './audit-reader.ts';
import { backupHandlers } from './backups.ts';
import { DataVault } from './data-vault.ts';
import { egressHandlers } from './study-egress.ts';
import { ImportWork } from './import-work.ts';
import { otherQuestions } from '../../../data/registry/questions/other-questions.ts';
import { createReviewService } from './review-service.ts';
import { measuredRecall } from './measured-recall.ts';
import { saveRecoverySheet } from './recovery-sheet.ts';
import { signOffHandlers } from './sign-off.ts';
import { withdrawalHandlers } from './withdrawals.ts';
import { restoreAfterImport } from '../../../data/registry/versions/restore-values.ts';
import type { FolderKey } from '../../../common/base/sealed-bytes.ts';
import { describeModels } from './dataset-models.ts';

type DataServiceOptions = {
  readonly dataRoot: string;
  readonly keystore: Keystore;
  readonly emit: Emit<EnclaveContract>;
  readonly nowMs: () => number;
  readonly paths: readonly string[];
  /** Measures what training on an import's rows costs on this computer. */
  readonly tryTraining: TryTraining;
  readonly measureLengths: MeasureLengths;
  readonly detectors: Detectors;
  readonly openReader: (model?: string) => Promise<TextReader>;
  readonly onTestRunImported: (run: string) => void;
};

/** The maximum number of texts whose length is measured. This is enough to estimate the share that is truncated. */
const maxMeasuredTexts = 300;

export type DataService = {
  readonly handlers: Pick<
    Handlers<EnclaveContract>,
    'vault' | 'datasets' | 'records' | 'withdrawals' | 'audit' | 'imports' | 'labelling' | 'labels'
  >;
  /** Opens registered datasets for runs. @throws Failure vault-locked, not-permitted, dataset-missing. */
  readonly open: OpenDatasets;
  /** Like `open`, but for runs that have already been started, so it also allows test runs. */
  readonly openForRun: OpenDatasets;
  /** Returns a dataset's task. @throws Failure vault-locked, dataset-missing. */
  readonly taskOf: (dataset: string) => Task;
  readonly vault: DataVault;
  /** As `Vault.folderKey`, but returns null while the stored data is locked or absent. */
  readonly folderKey: (termsHash?: string) => Promise<FolderKey | null>;
  /** Returns the certificates of all withdrawals, or null while the stored data is locked. */
  readonly certificates: () => Promise<readonly SignedCertificate[] | null>;
  /** Starts an import with some answers already given. @throws Failure vault-locked, or any failure from inspecting the source. */
  readonly beginImport: (
    path: string,
    given: { readonly answers: ImportAnswers; readonly isOwned: boolean; readonly trial: string },
  ) => Promise<ImportView>;
  readonly end: () => Promise<void>;
};

export function createDataService(options: DataServiceOptions): DataService {
  const { dataRoot, keystore, emit, nowMs, paths, tryTraining, measureLengths, detectors, onTestRunImported } = options;
  const changed = (): void => emit('datasets.changed', { atMs: nowMs() });
  const vault = new DataVault({ dataRoot, keystore, nowMs, onChanged: (state) => emit('vault.changed', state) });
  const work = new ImportWork({
    imports: () => vault.expectOpen().imports,
    onChanged: (view: ImportView) => emit('imports.changed', view),
    onSigned: async (dataset, trial) => {
      // The next screen reports every value that was not copied, and offers to try again.
      await restoreAfterImport(vault.expectOpen(), dataset, nowMs());
      changed();
      if (trial !== null) onTestRunImported(trial);
    },
    tryTraining,
    openDetector: detectors.open,
    nowMs,
    paths,
  });
  const reviews = createReviewService({
    ...options,
    vault,
    onProgress: (progress) => emit('labelling.progress', progress),
    onChanged: changed,
  });
  const refusals = currentRefusals(dataRoot, { opened: () => vault.data, tryOpening: async () => await vault.state() });
  const opening = (allowsTestRuns: boolean): OpenDatasets => {
    const open: OpenDatasets = async (request) => {
      // Asking for the state opens a vault that the keystore protects, in case this is the first call.
      await vault.state();
      return withChangeNotifications(await datasetAccess(vault.expectOpen(), nowMs, allowsTestRuns)(request), changed);
    };
    return Object.assign(open, { refusals });
  };
  const endWork = async (): Promise<void> => {
    await Promise.all([work.endAll(), reviews.end()]);
  };
  const end = async (): Promise<void> => {
    await endWork();
    await vault.close();
  };
  const ledger = dataFolders(dataRoot).ledger;
  // Form saves are queued, so that the latest edit is written last.
  const formsInTurn = createSerialQueue();
  return {
    vault,
    end,
    folderKey: async (termsHash) => {
      await vault.state();
      return vault.data?.vault.folderKey(termsHash) ?? null;
    },
    open: opening(false),
    openForRun: opening(true),
    certificates: async () => {
      const { state } = await vault.state();
      if (state === 'absent') return [];
      return vault.data === null ? null : await confirmedCertificates(vault.data);
    },
    beginImport: async (path, { answers, isOwned, trial }) => {
      const begun = await vault.expectOpen().imports.begin(path, answers.source, { isOwned, trial });
      return await work.answer(begun.id, answers);
    },
    taskOf: (dataset) => findDataset(vault.expectOpen(), dataset).task,
    handlers: {
      ...reviews.handlers,
      withdrawals: withdrawalHandlers({
        vault,
        nowMs,
        onChanged: () => {
          reviews.forgetCounted();
          changed();
        },
      }),
      audit: {
        ...egressHandlers(ledger, nowMs),
        entries: async ({ before, most }) => await newestEntries(ledger, before, most),
        verify: async () => await auditVerdict(ledger),
        export: async ({ folder, isFhir }) => await exportAudit(ledger, folder, isFhir),
        settingChanged: async ({ setting, before, after }) => {
          const object = { kind: 'setting', id: setting };
          await openAuditLog(ledger, nowMs).append({
            action: 'settings.changed',
            role: 'it',
            outcome: 'done',
            object,
            ids: { before, after },
          });
        },
      },
      vault: {
        ...backupHandlers({
          dataRoot,
          vault,
          nowMs,
          endWork,
          onChanged: async () => emit('vault.changed', await vault.state()),
        }),
        status: async () => await vault.state(),
        unlock: async ({ passphrase }) => {
          const state = await vault.unlock(passphrase);
          changed();
          return state;
        },
        saveRecoverySheet: async ({ folder, language }) => {
          const { vault: stored, log } = vault.expectOpen();
          return await saveRecoverySheet(folder, language, { vault: stored, log, nowMs });
        },
      },
      datasets: {
        list: async () => (vault.data === null ? [] : await datasetEntries(vault.data, dataRoot, nowMs())),
        lengths: async ({ dataset, model, sample = 'letters' }) => {
          if (dataset === null) {
            const { task, examples } = await loadSample(sample);
            return await measureLengths({ task, examples: examples.test.slice(0, maxMeasuredTexts) }, model);
          }
          const data = vault.expectOpen();
          const card = findDataset(data, dataset);
          requireLocalUse(card, data, nowMs());
          const examples = await data.datasets.someRows(card, maxMeasuredTexts);
          return await measureLengths({ task: card.task, examples }, model);
        },
        toReview: async ({ dataset }) => await reviews.countToReview(dataset),
        privacy: async ({ dataset }) => await accountOf(vault.expectOpen(), dataset),
        limitPrivacy: async ({ dataset, epsilon }) => {
          await setPrivacyBudget(vault.expectOpen().log, dataset, { epsilon, delta: fallbackDelta });
          return await accountOf(vault.expectOpen(), dataset);
        },
        verify: async ({ dataset }) => {
          const data = vault.expectOpen();
          await data.datasets.verify(dataset, null);
          changed();
          return await entryOf(data, dataRoot, dataset, nowMs());
        },
      },
      records: {
        list: () => (vault.data === null ? [] : recordsOf(vault.data)),
        add: async ({ record }) => {
          const added = await addRecord(vault.expectOpen(), record, nowMs());
          changed();
          return added.record;
        },
        signConsent: async ({ id, name }) => {
          const data = vault.expectOpen();
          await logConsent(data, id, 'consent.recorded');
          const consent = data.records.signSecond(id, name, nowMs());
          changed();
          return consent;
        },
        withdrawConsent: async ({ id }) => {
          const data = vault.expectOpen();
          await logConsent(data, id, 'consent.withdrawn');
          const consent = data.records.withdrawConsent(id, nowMs());
          for (const use of data.datasets.placesOf(consent.dataset))
            if (use.study === consent.study) await withdrawSecrets(use, data.datasets);
          changed();
          return consent;
        },
      },
      imports: {
        ...signOffHandlers({ vault, nowMs, onChanged: changed }),
        recall: () => measuredRecall(),
        detectors: async () => [...(await detectors.list())],
        list: async () => (vault.data === null ? [] : [...(await work.list())]),
        begin: async ({ path, isOwned }) => {
          const { imports } = vault.expectOpen();
          return work.view(await imports.begin(path, {}, { isOwned }));
        },
        joinTable: async ({ id, path, isOwned }) => await work.joinTable(id, path, isOwned),
        answer: async ({ id, answers }) => await work.answer(id, answers),
        forms: async ({ id }) => await vault.expectOpen().imports.forms(id),
        keepForms: async ({ id, forms }) =>
          await formsInTurn(async () => await vault.expectOpen().imports.keepForms(id, forms)),
        stop: async ({ id }) => await work.stop(id),
        preview: async ({ id, columns }) => await vault.expectOpen().imports.preview(id, columns),
        firstRows: async ({ id }) => await vault.expectOpen().imports.firstRows(id),
        findings: async ({ id, ...request }) => await vault.expectOpen().imports.findings(id, request),
        sample: async ({ id, ...request }) => await vault.expectOpen().imports.sample(id, request),
        estimate: async ({ id }) => await work.estimate(id),
        sign: async ({ id }) => await work.sign(id),
        cancel: async ({ id }) => {
          await work.cancel(id);
          emit('imports.removed', { id });
        },
      },
    },
  };
}

const accountOf = async (data: HospitalData, dataset: string) =>
  await privacyAccount(data.log, dataset, relatedIn(data));

function recordsOf({ records }: HospitalData): GovernanceRecord[] {
  return [
    ...records.list('study'),
    ...records.list('approval'),
    ...records.list('agreement'),
    ...records.list('consent'),
  ];
}

/** Logs a change of consent. Call it before making the change, so that no change goes unlogged. */
async function logConsent(
  { records, log }: HospitalData,
  id: string,
  action: 'consent.recorded' | 'consent.withdrawn',
): Promise<void> {
  const { study, dataset } = records.get(id, 'consent');
  const object = { kind: 'consent', id };
  await log.append({ action, role: 'steward', outcome: 'done', object, study, ids: { dataset } });
}

async function datasetEntries(data: HospitalData, dataRoot: string, atMs: number): Promise<DatasetEntry[]> {
  const entries: DatasetEntry[] = [];
  for (const dataset of data.datasets.names()) entries.push(await entryOf(data, dataRoot, dataset, atMs));
  return entries;
}

async function entryOf(data: HospitalData, dataRoot: string, dataset: string, atMs: number): Promise<DatasetEntry> {
  const { datasets, records } = data;
  const view = await datasetView(dataset, data);
  const consents = records.consentsOf(dataset).filter((consent) => coversVersion(consent, view.card));
  return {
    ...view,
    ...(await describeModels(data, dataRoot, view.card)),
    toLabel: await currentToLabel(
      data.vault,
      datasets.find(dataset, view.card.labelled?.of ?? view.card.version)?.card,
    ),
    ...(view.state === 'ready' && hasNewLabels(data.vault, view.card) && { hasNewLabels: true }),
    otherQuestions: otherQuestions(data, dataset).map((card) => card.dataset),
    permissions: consents.map(({ id, study, termsHash }) => {
      const record = records.find(study);
      const permission = permissionFor({ dataset, version: null, study, atMs, termsHash }, { datasets, records });
      return { study, title: record?.kind === 'study' ? record.title : study, consent: id, permission, termsHash };
    }),
    versions: await versionViews(dataset, data),
  };
}

/** Wraps a dataset so that `changed` is called when a run starts, completes a round or ends. The screens show where a dataset was used. */
function withChangeNotifications(dataset: OpenDataset, changed: () => void): OpenDataset {
  return {
    ...dataset,
    begin: async (run) => {
      const name = await dataset.begin(run);
      changed();
      return name;
    },
    roundTrained: (round, sha256) => {
      dataset.roundTrained(round, sha256);
      changed();
    },
    catchUp: async () => {
      await dataset.catchUp();
      changed();
    },
    goOnWithout: async (run) => {
      await dataset.goOnWithout(run);
      changed();
    },
    end: async (how) => {
      await dataset.end(how);
      changed();
    },
  };
}
