// Handles the app's calls on this hospital's studies: opening invitations, agreeing to terms, and exporting results. Training itself runs
// in a separate process, which reads the same folders.

import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { describePolicy } from '../../../security/attestation/policy-file.ts';
import { dataFolders } from '../../../common/base/data-root.ts';
import { asFailure, Failure, hasCode } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { choicesOfHospital } from '../../../common/options/combinations/choices.ts';
import { expectCombination } from '../../../common/options/combinations/refusals.ts';
import { move } from '../../../common/base/move.ts';
import { expectServerAllowed, isServerForbidden } from '../../../security/channel/attestation-rule.ts';
import { readInvitation, type CheckedInvitation } from '../../../security/channel/invitation.ts';
import { labelsOfColumn } from '../../../data/rows/labels-of-column.ts';
import { readFirst } from '../../../data/readers/read-first.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import { forgetNoiseKey } from '../../../security/privacy/noise-key.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { studyIdSchema, type PolicySummary, type StudyRecord } from '../../../common/schemas/study/study-record.ts';
import { decodeTerms } from '../../../common/schemas/study/study.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { strictest } from '../../../workflows/runs/plan/plan-dp-sgd.ts';
import { logRefused, logUsed } from '../../../workflows/runs/compute/shielded-engine.ts';
import { approveSoftware, softwareOfStudy } from '../../../workflows/runs/study-software.ts';
import { approvedStudies, previousStudy, type ApprovedStudy } from '../../../workflows/runs/previous-study.ts';
import { eventsOfFolder } from '../../../security/storage/study-events.ts';
import { effectivePrivacy } from '../../hospital/hospital-site.ts';
import { adapterFolderIn } from '../../hospital/open-study-resources.ts';
import { studyDataHandlers } from './study-data.ts';
import { saveEvidence } from './study-evidence.ts';
import { StudyFolder, studyFolder, studyIdOf, type Agreement } from '../../../workflows/runs/study-folder.ts';
import { ownPrivacy } from '../../../workflows/runs/study-job.ts';
import { readStudyRows } from './study-rows.ts';
import { exportStudyAdapter } from './study-export.ts';
import type { LocalRecords } from '../../../workflows/runs/release/withdrawals.ts';
import { grantJson } from '../../../security/storage/key-grant.ts';
import { isSealedStudy } from '../../hospital/folder-identity.ts';
import type { FolderKey } from '../../../common/base/sealed-bytes.ts';
import { simulatedBook, type BookStore } from '../../../data/registry/member-book.ts';
import { studyKeeper } from '../../../workflows/runs/consortium/membership.ts';

type Calls = Handlers<EnclaveContract>['studies'];
type ChosenTable = Extract<Parameters<Calls['agree']>[0]['data'], { path: string }>;

/**
 * A study's latest aggregated adapter. `isRedacted` is true if it was trained on a registered dataset, whose texts are redacted; adapters of
 * earlier versions do not record this themselves.
 */
export type StudyAdapter = { readonly folder: string; readonly isRedacted: boolean };

export type StudyService = {
  readonly handlers: Omit<Calls, 'page' | 'cost'>;
  /** @throws Failure study-invalid. */
  readonly record: (id: string) => Promise<StudyRecord>;
  /** @throws Failure run-nothing-to-export. */
  readonly adapter: (id: string) => Promise<StudyAdapter>;
};

type StudyServiceOptions = {
  readonly dataRoot: string;
  readonly openDataset: OpenDatasets;
  /** Returns the folder of one of this computer's pad books. @throws Failure pad-unusable. */
  readonly padFolder: (book: string) => Promise<string>;
  /** Returns the key that seals a study's folder, or null while the stored data is locked or absent. */
  readonly folderKey: (termsHash: string) => Promise<FolderKey | null>;
  /** Returns the member book in the stored data. @throws Failure vault-locked. */
  readonly storedBook: () => BookStore;
  readonly records: LocalRecords;
  readonly nowMs: () => number;
};

export function createStudyService(options: StudyServiceOptions): StudyService {
  const { dataRoot, openDataset, padFolder, records, nowMs } = options;
  const root = dataFolders(dataRoot).studies;

  const recordOf = async (id: string, approved?: readonly ApprovedStudy[]): Promise<StudyRecord> => {
    const folder = StudyFolder.of(dataRoot, id);
    const checked = await folder.invitation();
    const software = await softwareOfStudy(folder.path, checked);
    const previous = await previousStudy(approved ?? (await approvedStudies(dataRoot)), checked);
    return {
      ...toRecord(id, checked, await folder.agreement(), await folder.leftAtMs()),
      ...(software && { software }),
      ...(previous && { previous }),
    };
  };
  const agreed = async (id: string): Promise<{ folder: StudyFolder; agreement: Agreement }> => {
    const folder = StudyFolder.of(dataRoot, id);
    const agreement = await folder.agreement();
    if (agreement === null) throw failureFor('not-approved', 'termsNotAgreed');
    return { folder, agreement };
  };

  const events = async (id: string) => await eventsOfFolder(studyFolder(dataRoot, id));
  const adapter = async (id: string): Promise<StudyAdapter> => {
    const { terms, agreement } = await recordOf(id);
    const folder = adapterFolderIn(studyFolder(dataRoot, id), terms.isSimulated);
    const isRedacted = terms.redactsInputs === undefined && agreement !== null && agreement.registered !== null;
    if (existsSync(folder)) return { folder, isRedacted };
    const isKept = decodeTerms(terms).keepsModel;
    const why = isKept ? sentence('failures.modelOnServer') : sentence('failures.noRoundYet');
    throw failureFor('run-nothing-to-export', 'studyWithoutAdapter', { why });
  };

  const uses = studyDataHandlers(openDataset, async (id) => {
    const { agreement, folder } = await agreed(id);
    const { hospital, terms } = await recordOf(id);
    if (agreement.data === null || !('dataset' in agreement.data))
      throw new TypeError('this study does not use a registered dataset');
    const { termsHash, epsilon } = agreement;
    return { ...agreement.data, termsHash, epsilon, folder: folder.path, terms, hospital };
  });

  const handlers: StudyService['handlers'] = {
    async list() {
      const names = await readdir(root).catch((error: unknown) => {
        if (hasCode(error, 'ENOENT')) return [];
        throw asFailure(error, 'reading the studies', 'try again');
      });
      const studies: StudyRecord[] = [];
      const damaged: string[] = [];
      const approved = await approvedStudies(dataRoot);
      for (const name of names.toSorted((a, b) => a.localeCompare(b, 'en'))) {
        if (!studyIdSchema.safeParse(name).success || !StudyFolder.of(dataRoot, name).hasInvitation()) continue;
        try {
          studies.push(await recordOf(name, approved));
        } catch (error) {
          if (!(error instanceof Failure)) throw error;
          damaged.push(name);
        }
      }
      return { studies, damaged };
    },

    async open({ path }) {
      const bytes = await readFile(path).catch((error: unknown) => {
        throw failureFor('invitation-invalid', 'invitationUnreadable', {}, { cause: error });
      });
      const checked = readInvitation(bytes);
      if (checked.invitation.terms.attestsHospitals) throw failureFor('machine-refused', 'attestedHospitalsOnly');
      const id = await studyIdOf(dataRoot, checked);
      const folder = StudyFolder.of(dataRoot, id);
      try {
        await mkdir(folder.path, { recursive: true, mode: 0o700 });
        await folder.setAsideDamaged();
        const stored = await folder.invitation().catch(() => null);
        // Once the hospital has agreed to a study, only a later invitation from the same office replaces the stored one, as after a reset.
        const isLater =
          stored?.officeKey === checked.officeKey && checked.invitation.issuedAt > stored.invitation.issuedAt;
        if (stored === null || isLater || (await folder.agreement()) === null) await folder.keepInvitation(bytes);
      } catch (error) {
        throw asFailure(error, 'saving the invitation', 'open it again');
      }
      return await recordOf(id);
    },

    async columns({ path }) {
      const [first] = await readFirst(path, {}, 1);
      return [...(first?.fields.keys() ?? [])];
    },

    async labels({ id, path, columns }) {
      const { terms } = (await StudyFolder.of(dataRoot, id).invitation()).invitation;
      return await labelsOfColumn(path, terms.recipe, columns);
    },

    async agree({ id, termsHash, data, labelMap = {}, padBook, epsilon, showsOwn, confirmsReading, weights }) {
      const folder = StudyFolder.of(dataRoot, id);
      const { invitation, termsHash: offered } = await folder.invitation();
      const { terms } = invitation;
      expectServerAllowed(terms);
      if (termsHash !== offered) throw failureFor('not-approved', 'termsChanged');
      if ((await folder.leftAtMs()) !== null) throw failureFor('not-approved', 'studyLeft');
      const before = await folder.agreement();
      // An invitation that an earlier release's `cloister join` has already used stays valid.
      if (before === null && (await events(id)).length === 0 && Date.parse(invitation.expiresAt) < nowMs())
        throw failureFor('invitation-expired', 'invitationExpired', { time: invitation.expiresAt });
      if (terms.channel === 'pad' && padBook === null) throw failureFor('pad-unusable', 'padNeeded');
      // This throws if the study cannot honour the hospital's own ε.
      effectivePrivacy(terms, ownPrivacy({ epsilon }));
      expectCombination(choicesOfHospital(terms, { weights }));
      const pad = padBook === null ? null : { book: padBook, folder: await padFolder(padBook) };
      const chosen = data !== null && 'path' in data ? tableOf(data) : data;
      const { allRows, ...rows } = await readStudyRows(
        terms,
        termsHash,
        { data: chosen, labelMap, epsilon },
        openDataset,
        confirmsReading,
      );
      // The first agreement also approves the server's software. Later changes to the software need their own approval.
      const { software, agreement } = await recordOf(id);
      if (agreement === null && software?.isApproved === true)
        await handlers.approveSoftware({ id, digest: software.digest });
      try {
        await folder.keepAgreement({
          hours: before?.hours,
          command: before?.command,
          ...(before?.reading?.maskIdentifiers && { reading: { maskIdentifiers: true } }),
          schema: 1,
          termsHash,
          atMs: nowMs(),
          ...rows,
          ...(invitation.validates && { trainRows: 0, testRows: allRows }),
          ...(data !== null && 'path' in data && data.isOwned
            ? { data: await keepOwn(folder.path, tableOf(data)) }
            : {}),
          pad,
          accelerator:
            terms.shielded && !invitation.validates ? (before ?? { accelerator: { address: null } }).accelerator : null,
          ...(epsilon === undefined ? {} : { epsilon, delta: before?.delta }),
          ...((showsOwn ?? before?.showsOwn) && { showsOwn: true }),
          membersCode: before?.membersCode,
          confirmsLabels: before?.confirmsLabels,
          weights: weights ?? before?.weights,
          isPaused: false,
        });
      } catch (error) {
        throw asFailure(error, 'saving the agreement', 'agree again');
      }
      return await recordOf(id);
    },

    async approveSoftware({ id, digest }) {
      const folder = StudyFolder.of(dataRoot, id);
      await approveSoftware(folder.path, await folder.invitation(), digest);
    },

    async confirmMembers({ id, code }) {
      const { folder, agreement } = await agreed(id);
      await folder.keepAgreement({ ...agreement, membersCode: code });
    },

    async confirmLabels({ id }) {
      const { folder, agreement } = await agreed(id);
      await folder.keepAgreement({ ...agreement, confirmsLabels: true });
    },

    async setPadBook({ id, padBook }) {
      const { folder, agreement } = await agreed(id);
      await folder.keepAgreement({ ...agreement, pad: { book: padBook, folder: await padFolder(padBook) } });
      return await recordOf(id);
    },

    async setPaused({ id, isPaused }) {
      const { folder, agreement } = await agreed(id);
      await folder.keepAgreement({ ...agreement, isPaused });
      return await recordOf(id);
    },

    async setAccelerator({ id, accelerator }) {
      const { folder, agreement } = await agreed(id);
      const { terms } = (await folder.invitation()).invitation;
      expectCombination(choicesOfHospital(terms, { shielded: accelerator !== null }));
      await folder.keepAgreement({
        ...agreement,
        accelerator,
        command: agreement.command && { ...agreement.command, shielding: undefined },
      });
      return await recordOf(id);
    },

    async setHours({ id, hours }) {
      const { folder, agreement } = await agreed(id);
      if (hours !== null)
        expectCombination(choicesOfHospital((await folder.invitation()).invitation.terms, { hours: true }));
      await folder.keepAgreement({ ...agreement, hours: hours ?? undefined });
      return await recordOf(id);
    },

    async noteAccelerator({ id, isWrong }) {
      const { agreement, terms } = await recordOf(id);
      const log = openAuditLog(dataFolders(dataRoot).ledger, nowMs);
      const address = agreement?.accelerator?.address ?? null;
      if (isWrong) await logRefused(log, { study: terms.id });
      else if (address !== null) await logUsed(log, { study: terms.id }, [address]);
    },

    async leave({ id }) {
      const { folder } = await agreed(id);
      await folder.expectUnused(0);
      await folder.keepLeft(nowMs());
      await forgetNoiseKey(folder.path);
      return await recordOf(id);
    },

    async remove({ id }) {
      const folder = StudyFolder.of(dataRoot, id);
      if ((await folder.agreement()) !== null && (await folder.leftAtMs()) === null)
        throw failureFor('run-busy', 'stillInStudy');
      await folder.expectUnused(0);
      // An earlier release's `cloister join` stored no agreement, and its device key and progress must stay.
      if ((await folder.agreement()) === null && (await events(id)).length > 0)
        return await folder.forget('invitation');
      await rm(folder.path, { recursive: true, force: true });
    },

    async events({ id }) {
      // Of the steps, the app needs only the last of each round, which says how often the hospital's rows may have been used.
      const all = await events(id);
      const lastSteps = new Map(all.flatMap(({ event }) => (event.kind === 'step' ? [[event.round, event]] : [])));
      return all.filter(({ event }) => event.kind !== 'step' || lastSteps.get(event.round) === event);
    },

    async exportAdapter({ id, folder: target, as, allowsWithdrawn = false }) {
      const [study, { folder }] = [await recordOf(id), await adapter(id)];
      const destination = { folder: target, records: { ...records, allowsWithdrawn } };
      return await exportStudyAdapter({ study, adapter: folder, dataRoot }, destination, as);
    },

    async saveEvidence({ id, folder: target }) {
      return await saveEvidence(dataRoot, id, target);
    },

    async grantKey({ id, publicKey }) {
      const { folder, agreement } = await agreed(id);
      // The sample is public, so a study on it runs while the stored data is locked.
      const hasSecrets = agreement.data !== null || (await isSealedStudy(folder.path));
      const key = hasSecrets ? await options.folderKey(agreement.termsHash) : null;
      const isOfFile = agreement.data !== null && 'path' in agreement.data;
      const refusals = isOfFile ? ((await openDataset.refusals?.()) ?? null) : null;
      return { sealed: grantJson(publicKey, { key, refusals }) };
    },

    async askMember({ id, question }) {
      const { folder, agreement } = await agreed(id);
      const checked = await folder.invitation();
      const { terms, hospital } = checked.invitation;
      const book = terms.isSimulated ? simulatedBook(dataRoot, hospital) : options.storedBook();
      return await studyKeeper(book, checked, agreement.command?.server ?? null, nowMs)(question);
    },

    ...uses,
  };
  return { handlers, record: async (id) => await recordOf(id), adapter };
}

type Table = Extract<Agreement['data'], { path: string }>;

function tableOf({ path, columns }: ChosenTable): Table {
  return { path, fileName: basename(path), columns };
}

/** Moves an uploaded data file into the study's folder, and returns the table with its new path. */
async function keepOwn(folder: string, table: Table): Promise<Table> {
  const path = join(folder, `data${extname(table.path).toLowerCase()}`);
  await move(table.path, path);
  return { ...table, path };
}

function toRecord(
  id: string,
  { invitation, officeKey, termsHash }: CheckedInvitation,
  agreement: Agreement | null,
  leftAtMs: number | null,
): StudyRecord {
  const { terms, hospital, server, expiresAt, policy } = invitation;
  return {
    id,
    terms,
    ...(invitation.validates && { validates: true }),
    hospital,
    server: agreement?.command?.server ?? server,
    officeKey,
    termsHash,
    invitedUntil: expiresAt,
    policy: summaryOf(policy),
    ...(isServerForbidden(terms) && { isForbidden: true }),
    agreement: agreement && {
      atMs: agreement.atMs,
      registered: agreement.data !== null && 'dataset' in agreement.data ? agreement.data : null,
      fileName: agreement.data !== null && 'path' in agreement.data ? agreement.data.fileName : null,
      trainRows: agreement.trainRows,
      testRows: agreement.testRows,
      padBook: agreement.pad?.book ?? null,
      accelerator: agreement.accelerator,
      epsilon: agreement.epsilon ?? null,
      isPaused: agreement.isPaused,
      ...(agreement.hours && { hours: agreement.hours }),
    },
    hidingEpsilon: strictest(decodeTerms(terms).privacy, ownPrivacy(agreement ?? {}).privacy)?.epsilon ?? null,
    leftAtMs,
  };
}

function summaryOf(text: string): PolicySummary | null {
  try {
    const { name, version, validUntilMs, policy } = describePolicy(Buffer.from(text, 'utf8'));
    const lists = [policy.measurement, policy.mrTd, policy.mrEnclave, policy.imageDigest];
    return {
      name,
      version,
      validUntil: new Date(validUntilMs).toISOString(),
      allowsSimulated: policy.allowSimulated === true,
      measurements: lists.reduce((sum, list) => sum + (list?.length ?? 0), 0),
      chips: (policy.chipId?.length ?? 0) + (policy.ppid?.length ?? 0),
    };
  } catch {
    // An invalid policy is reported later, when the server's attestation is checked.
    return null;
  }
}
