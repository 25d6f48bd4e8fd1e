// Signs a completed import, which registers it as a version of its dataset. It reads the source again if that is outdated, writes the rows,
// applies the patients' decisions, and stores the version with its permission in one transaction. Merges of patients then reach every
// dataset that they concern.

import { expectDefined } from '../../common/base/expect.ts';
import { Failure } from '../../common/base/failure.ts';
import { isSignedOff, type DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { Arrangement } from '../import/arrange-rows.ts';
import { writeContent } from '../import/build-content.ts';
import type { FindingDecisions } from '../import/finding-decisions.ts';
import { readStaging, type Staged } from '../import/staging.ts';
import { applyMerges } from './additions/apply-merges.ts';
import { keepChoices } from './additions/import-choices.ts';
import { commitImport, hasOutdatedRevisions } from './additions/import-revisions.ts';
import type { RegisterRequest } from './consent/register-request.ts';
import { noteUnstored } from './consent/unstored-patients.ts';
import { withholdValues } from './consent/withheld-values.ts';
import { readingChange, storeReadings } from './consent-sources/kept-consent.ts';
import type { PendingConsent } from './consent-sources/pending-schema.ts';
import { expectLabelsKept } from './given-labels.ts';
import { roleOf } from './import-answers.ts';
import { cardOfImport } from './import-card.ts';
import type { ImportsOptions, WorkControls } from './import-context.ts';
import { type Draft, type ImportDrafts, unread } from './import-draft.ts';
import { putRowValues } from './row-values.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { importProblems } from '../../common/schemas/datasets/import-steps.ts';
import { isOutdated, requestOf } from './consent-sources/pending-consent.ts';
import type { DatasetRegistry } from './datasets.ts';

type CompletedImport = {
  readonly draft: Draft;
  readonly staged: Staged;
  readonly decisions: FindingDecisions;
  readonly arrangement: Arrangement;
  readonly pending: PendingConsent;
  readonly request: RegisterRequest;
};

/** The steps of an import that signing may have to repeat. */
type EarlierSteps = {
  readonly controls: WorkControls;
  /** Reads the source and computes the split, unless the draft already has them. */
  readonly work: () => Promise<unknown>;
  readonly arrangementOf: (draft: Draft) => Promise<Arrangement>;
  readonly decisionsOf: (draft: Draft) => Promise<FindingDecisions>;
};

/** @throws Failure option-invalid, naming the first incomplete step. Nothing is registered in that case. */
export async function signImport(
  options: ImportsOptions,
  drafts: ImportDrafts,
  id: string,
  steps: EarlierSteps,
): Promise<DatasetCard> {
  const found = await drafts.read(id);
  let card = registeredFrom(options.registry.datasets, found);
  if (card === null) {
    if (await mustReadAgain(options, drafts, found)) await drafts.write(unread(found));
    await steps.work();
    const arrangement = await steps.arrangementOf(await completeDraft(drafts, id));
    // A file may have been added since the steward saw the split.
    const draft = await completeDraft(drafts, id);
    const consent = expectDefined(await pendingConsent(options, drafts, draft), 'pending consent');
    const rows = { staged: drafts.staged(draft), decisions: await steps.decisionsOf(draft), arrangement };
    card = await registerImport(options, drafts, { draft, ...rows, ...consent }, steps.controls);
  }
  await drafts.remove(id);
  await applyMerges(options.registry, options.nowMs()).catch((error: unknown) => {
    // The import has succeeded, and a dataset that still lacks a merge refuses new runs (dataset-access.ts).
    if (!(error instanceof Failure)) throw error;
  });
  return card;
}

/** Returns the card of an import that was registered but whose draft remains because the program ended in between, or else null. */
export function registeredFrom(datasets: DatasetRegistry, { answers, signedAtMs }: Draft): DatasetCard | null {
  const versions = signedAtMs === undefined ? [] : datasets.versionsOf(answers.task?.dataset ?? '');
  return versions.find(({ card }) => card.createdAtMs === signedAtMs)?.card ?? null;
}

async function completeDraft(drafts: ImportDrafts, id: string): Promise<Draft> {
  const draft = await drafts.read(id);
  const open = importProblems(draft).find(({ isBlocking }) => isBlocking);
  if (open !== undefined) throw failureFor('option-invalid', 'stepIncomplete', { step: open.step, code: open.code });
  return draft;
}

/** Returns the decisions that were read with the staged rows, or null if the source must be read again. */
async function pendingConsent({ registry }: ImportsOptions, drafts: ImportDrafts, draft: Draft) {
  const pending = await drafts.readConsent(draft);
  return pending && { pending, request: requestOf(registry, draft, pending, drafts.staged(draft)) };
}

/** True if patients have refused or consented, or letters were revised, since the rows were staged. */
async function mustReadAgain(options: ImportsOptions, drafts: ImportDrafts, draft: Draft): Promise<boolean> {
  if (draft.stagedBy === null) return false;
  const { registry, nowMs } = options;
  const found = await pendingConsent(options, drafts, draft);
  if (found === null || hasOutdatedRevisions(registry, draft)) return true;
  return await isOutdated(registry, draft, found.pending, found.request, nowMs());
}

/** The draft remains, marked as signed, until the caller removes it. */
async function registerImport(
  options: ImportsOptions,
  drafts: ImportDrafts,
  { draft, staged, decisions, arrangement, pending, request }: CompletedImport,
  controls: WorkControls,
): Promise<DatasetCard> {
  const { vault, registry, records, audit, nowMs } = options;
  const reading = expectDefined(draft.facts.reading, 'reading');
  const task = expectDefined(draft.answers.task, 'task');
  expectLabelsKept(vault, registry.datasets.find(task.dataset, null)?.card);
  const written = await writeContent({
    staged,
    decisions,
    arrangement,
    content: vault.content,
    task: task.task,
    reading,
    signal: controls.signal,
  });
  const card = cardOfImport(draft, written, {
    version: registry.datasets.nextVersion(task.dataset),
    atMs: nowMs(),
    decisions,
  });
  const lasting = readingChange(vault, { dataset: card.dataset, atMs: card.createdAtMs, kept: pending.toKeep });
  const { permission } = draft.answers;
  try {
    if (permission?.when === 'now') records.check(card, permission);
    const signed = await commitImport(
      registry,
      { lasting, draft, card, request, rows: readStaging(staged.path, staged.key) },
      nowMs,
    );
    if (signed !== null) controls.onCertificate?.(signed.certificate);
    await audit({ kind: 'checked', card }, roleOf(draft));
    if (card.identifiers.verdict.kind === 'override') await audit({ kind: 'overridden', card });
    await audit({ kind: isSignedOff(card) ? 'signed' : 'registered-unsigned', card }, roleOf(draft));
  } catch (error) {
    await registry.datasets.eraseRemoved(card);
    throw error;
  }
  await drafts.write({ ...draft, signedAtMs: card.createdAtMs });
  vault.database.transaction(() => {
    registry.datasets.register(card, 'ready', written.recordIds);
    keepChoices(vault, card.dataset, draft.answers);
    storeReadings(vault, lasting.readings);
    noteUnstored(
      vault,
      card,
      pending.patients.filter(({ isUnstored }) => isUnstored),
    );
    for (const batch of written.places) putRowValues(vault, 'row_place', card, batch);
    if (permission?.when === 'now') records.consent(card, permission);
  });
  await registry.datasets.marks.write(card);
  await withholdValues(registry);
  return card;
}
