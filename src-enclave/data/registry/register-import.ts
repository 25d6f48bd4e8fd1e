// Registers a completed import as a version of its dataset. It writes the rows, applies the patients' decisions, and stores the version
// with its permission in one transaction.

import { expectDefined } from '../../common/base/expect.ts';
import { isSignedOff, type DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { Arrangement } from '../import/arrange-rows.ts';
import { writeContent } from '../import/build-content.ts';
import type { FindingDecisions } from '../import/finding-decisions.ts';
import { readStaging, type Staged } from '../import/staging.ts';
import { keepChoices } from './additions/import-choices.ts';
import { commitImport } from './additions/import-revisions.ts';
import type { RegisterRequest } from './consent/register-request.ts';
import { noteUnstored } from './consent/unstored-patients.ts';
import { withholdValues } from './consent/withheld-values.ts';
import { readingChange, storeReadings } from './consent-sources/kept-consent.ts';
import type { PendingConsent } from './consent-sources/pending-schema.ts';
import { expectLabelsKept } from './given-labels.ts';
import { roleOf } from './import-answers.ts';
import { cardOfImport } from './import-card.ts';
import type { ImportsOptions, WorkControls } from './import-context.ts';
import type { Draft, ImportDrafts } from './import-draft.ts';
import { putRowValues } from './row-values.ts';

type CompletedImport = {
  readonly draft: Draft;
  readonly staged: Staged;
  readonly decisions: FindingDecisions;
  readonly arrangement: Arrangement;
  readonly pending: PendingConsent;
  readonly request: RegisterRequest;
};

/** The draft remains, marked as signed, until the caller removes it. */
export async function registerImport(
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
