// Builds, edits and exports the report for a journal of a run, of a hospital's study, or of a study office. It reads stored results and
// dataset cards, but never a patient's rows.

import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { dataFolders } from '../../../common/base/data-root.ts';
import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { readTextIfThere } from '../../../common/base/read-if-exists.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { readPaperTexts, withEdit } from '../../../workflows/host/paper-texts.ts';
import { underFreeName } from '../../../workflows/host/save-place.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import { slugOf } from '../../../common/schemas/datasets/record-ids.ts';
import { progressOf } from '../../../common/schemas/study/study-progress.ts';
import { currentToLabel } from '../../../data/registry/labelling-descriptions.ts';
import { datasetAgreement } from '../../../data/registry/second-labels.ts';
import type { Manuscript } from '../../../reports/journal/exhibits.ts';
import { rowsUsed } from '../../../common/schemas/study/rows-used.ts';
import { factsOfRun } from '../../../reports/journal/facts-of-run.ts';
import {
  factsOfHospital,
  factsOfOffice,
  officeSourceFile,
  officeSourceSchema,
} from '../../../reports/journal/facts-of-study.ts';
import type { PaperDataset, PaperFacts } from '../../../reports/journal/facts.ts';
import { writeManuscript } from '../../../reports/journal/manuscript.ts';
import { figureFiles, paperExtensions, renderPaper } from '../../../reports/journal/paper-files.ts';
import { eventsOfFolder } from '../../../security/storage/study-events.ts';
import type { DataVault } from '../data/data-vault.ts';
import type { RunManager } from '../runs/run-manager.ts';
import { studyFolder } from '../../../workflows/runs/study-folder.ts';
import type { StudyService } from '../studies/study-service.ts';
import { approvalsOf } from './approvals.ts';
import { readTexts, writeTexts } from './stored-texts.ts';
import { withCheckedSplit } from '../../../migrations/dataset-split.ts';
import { migrateHospitalResults, migrateOfficeResults } from '../../../migrations/study-results.ts';
import { consentOfRun } from '../../../data/registry/consent/run-consent.ts';
import { modelIdOf } from '../../../data/registry/table/model-in-use.ts';
import { sampleConsentOf } from '../../../common/schemas/datasets/consent-share.ts';
import { sampleDatasets } from '../sample-dataset.ts';

type Calls = Handlers<EnclaveContract>['papers'];
type Request = Parameters<Calls['get']>[0];
type Local = { readonly of: 'run' | 'study'; readonly id: string };

type PaperServiceOptions = {
  readonly dataRoot: string;
  readonly runs: Pick<RunManager, 'record'>;
  readonly studies: Pick<StudyService, 'record'>;
  readonly hospital: { readonly vault: DataVault };
};

const notFinished = (): Failure => failureFor('run-nothing-to-export', 'studyNotEnded');

/** @param name A dataset version such as `letters@2`. @throws Failure vault-locked. */
async function datasetOf(vault: DataVault, name: string | undefined, { id }: Local): Promise<PaperDataset | null> {
  if (name === undefined) return null;
  const { datasets, vault: open } = vault.expectOpen();
  const [dataset = '', version] = name.split('@');
  const card = datasets.find(dataset, version === undefined ? null : Number(version))?.card;
  if (card === undefined) return null;
  const imported = datasets.find(dataset, importedVersionOf(card))?.card ?? card;
  const measured = datasetAgreement({ vault: open, datasets }, card);
  const agreement = measured?.kappa ? { kappa: measured.kappa.value, rows: measured.n } : null;
  const use = datasets.usesOf(dataset).findLast(({ run }) => modelIdOf({ datasets }, run) === id);
  return {
    consent: use && consentOfRun(open, { run: use.run, dataset, version: card.version }),
    card: await withCheckedSplit(card, datasets),
    imported,
    toLabel: (await currentToLabel(open, imported)) ?? null,
    agreement,
  };
}

async function officeFacts(folder: string): Promise<PaperFacts> {
  const source = officeSourceSchema.safeParse(
    jsonOrNull((await readTextIfThere(join(folder, officeSourceFile))) ?? ''),
  );
  if (!source.success) throw notFinished();
  return factsOfOffice({ ...source.data, view: migrateOfficeResults(source.data.view) });
}

export function paperHandlers({ dataRoot, runs, studies, hospital: { vault } }: PaperServiceOptions): Calls {
  const inTurn = createSerialQueue();
  const folderOf = ({ of, id }: Local): string =>
    of === 'run' ? join(dataFolders(dataRoot).runs, id) : studyFolder(dataRoot, id);
  const factsOf = async (subject: Local): Promise<PaperFacts> => {
    if (subject.of === 'run') {
      const record = await runs.record(subject.id);
      const facts = factsOfRun(record, await datasetOf(vault, record.plan?.data.fields['dataset'], subject));
      const sampleConsent = sampleConsentOf(record, await sampleDatasets());
      return { ...facts, local: facts.local && { ...facts.local, sampleConsent } };
    }
    const study = await studies.record(subject.id);
    const events = await eventsOfFolder(folderOf(subject));
    const progress = migrateHospitalResults(progressOf(events));
    if (progress.phase !== 'finished') throw notFinished();
    const dataset = await datasetOf(vault, study.agreement?.registered?.dataset, subject);
    const heard = events.map(({ event }) => event);
    return factsOfHospital(study, progress, dataset, rowsUsed(study.terms, heard, study.hidingEpsilon !== null).passes);
  };
  const manuscriptOf = async (request: Request): Promise<Manuscript> => {
    const isOffice = request.of === 'office';
    // Asking for the state opens a vault that the keystore protects. An office's report is written even if that fails.
    const { state } = await (isOffice ? vault.state().catch(() => ({ state: 'locked' })) : vault.state());
    const facts = await (isOffice ? officeFacts(request.path) : factsOf(request));
    const texts = await (isOffice ? readPaperTexts(request.path) : readTexts(folderOf(request), vault));
    const user = request.of === 'run' ? { run: request.id } : facts.study;
    const approvals =
      vault.data && user ? approvalsOf(vault.data, user) : isOffice && state === 'locked' ? 'locked' : [];
    return writeManuscript({ ...facts, approvals }, texts, request.language);
  };
  return {
    get: (request) => inTurn(async () => await manuscriptOf(request)),
    edit: (edit) =>
      inTurn(async () => {
        if (vault.data === null) await vault.state();
        // This refuses a run or a study that has been deleted, whose folder must not be created again.
        await (edit.of === 'run' ? runs : studies).record(edit.id);
        const folder = folderOf(edit);
        await writeTexts(folder, vault, withEdit(await readTexts(folder, vault), edit));
      }),
    async export(request) {
      const manuscript = await inTurn(async () => await manuscriptOf(request));
      const prefix = manuscript.isSimulated ? 'SIMULATED-' : '';
      const report = await renderPaper(manuscript, request.format);
      const files = [
        [`${prefix}report${paperExtensions[request.format]}`, report] as const,
        ...figureFiles(manuscript),
      ];
      const name = [`${prefix}report`, slugOf(manuscript.title)].filter(Boolean).join('-');
      return await underFreeName(request.folder, [name, ''], async (path) => {
        await mkdir(path);
        try {
          for (const [file, content] of files) await writeFileAtomically(join(path, file), content);
        } catch (error) {
          await rm(path, { recursive: true, force: true });
          throw error;
        }
      });
    },
  };
}
