// Turns a file into a registered dataset step by step: it stores the answers, does the work that the next step needs, and finally signs.
// The steps and their rules are in common/schemas/datasets/import-steps.ts, and sign-import.ts stores the signed dataset.

import { basename } from 'node:path';
import { expectDefined } from '../../common/base/expect.ts';
import { throwIfCancelled } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { defaultMasked } from '../identifiers/default-redaction.ts';
import type { Arrangement } from '../import/arrange-rows.ts';
import { readOptionsOf, readSource, type RowFilters } from '../import/read-source.ts';
import { planContent } from '../import/build-content.ts';
import { firstRows, sampleRows } from '../import/sample-rows.ts';
import { FindingDecisions } from '../import/finding-decisions.ts';
import { MissedIdentifiers } from '../import/missed-identifiers.ts';
import { sampleTexts } from '../import/text-sample.ts';
import { readStaging } from '../import/staging.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import { specOf, isGenerative } from '../../common/schemas/tasks/index.ts';
import { expectSupport } from '../../common/schemas/tasks/expect-support.ts';
import { noFacts, type ImportFacts } from '../../common/schemas/datasets/import-facts.ts';
import type { ImportForms } from '../../common/schemas/datasets/import-forms.ts';
import {
  importAnswerSchemas,
  importProblems,
  importStepIds,
  withFreeName,
  type ImportAnswer,
  type ImportAnswers,
  type ImportStepId,
} from '../../common/schemas/datasets/import-steps.ts';
import type {
  FindingsPage,
  FindingsRequest,
  ImportView,
  FirstRows,
  PreviewRows,
  SamplePage,
  SampleRequest,
} from '../../common/schemas/datasets/import-view.ts';
import { redcapIdNote } from '../../common/schemas/datasets/redcap-keys.ts';
import type { DatasetRegistry } from './datasets.ts';
import { expectKnownClasses, plausibilityCheckOf, roleOf, viewOf } from './import-answers.ts';
import { ImportDrafts, missedIdentifiersOf, splitHash, stagingHash, type Draft, unread } from './import-draft.ts';
import type { BeginControls, ImportsOptions, WorkControls } from './import-context.ts';
import { missedWords } from './questions/missed-words.ts';
import { registeredFrom, signImport } from './sign-import.ts';
import { sourceFacts } from './source-facts.ts';
import { trainingSample, type TryTraining } from './training-sample.ts';
import { withDetector } from './with-detector.ts';
import { earlierSets } from './versions/earlier-sets.ts';
import { laterLetters } from './versions/later-letters.ts';
import { erasedLetterTest } from './erasure/erased-letters.ts';
import { nullIfUnreadable } from './row-marks.ts';
import { revisedReading } from './additions/import-revisions.ts';
import { isStricterBasis, previewConsent, readWithConsent } from './consent-sources/import-consent.ts';
import { awaitsSteward } from '../../common/schemas/datasets/consent-reading.ts';

/** The part of the reading time that finding the decisions usually takes. */
const scanShare = 0.1;

export class Imports {
  readonly #options: ImportsOptions;
  readonly #drafts: ImportDrafts;
  readonly #registry: DatasetRegistry;
  /** The most recently computed split, cached so that signing does not have to compute it again. */
  #planned: {
    readonly id: string;
    readonly splitBy: string;
    readonly state: string;
    readonly arrangement: Arrangement;
  } | null = null;

  constructor(options: ImportsOptions) {
    this.#options = options;
    this.#drafts = new ImportDrafts(options.vault);
    this.#registry = options.registry.datasets;
  }

  async list(): Promise<readonly ImportView[]> {
    return (await this.#drafts.list()).map((draft) => viewOf(draft));
  }

  async view(id: string): Promise<ImportView> {
    return viewOf(await this.#drafts.read(id));
  }

  /**
   * Inspects a source and creates a draft. `isOwned` means that the source was created for this call, so it is stored and deleted with the
   * import.
   * @throws Failure if the inspection fails. Nothing is stored in that case.
   */
  async begin(
    path: string,
    given: Partial<ImportAnswer<'source'>> = {},
    { signal, isOwned = false, trial }: BeginControls = {},
  ): Promise<ImportView> {
    const source = importAnswerSchemas.source.parse(given);
    const id = this.#drafts.newId();
    const draft: Draft = {
      schema: 1,
      id,
      path: isOwned ? this.#drafts.sourcePath(id, path) : path,
      fileName: basename(path),
      createdAtMs: this.#options.nowMs(),
      answers: { source },
      facts: { ...noFacts, source: await sourceFacts(path, source, signal) },
      stagedBy: null,
      splitBy: null,
      ...(trial === undefined ? {} : { trial }),
    };
    if (isOwned) await this.#drafts.takeSource(id, path);
    await this.#drafts.write(draft);
    return viewOf(draft);
  }

  /**
   * Stores an answer. Results that depend on a changed answer are discarded for recomputation, but other answers are kept.
   * @throws Failure option-invalid if the answer has the wrong shape. Nothing is stored in that case.
   */
  async answer(id: string, step: ImportStepId, value: unknown, signal?: AbortSignal): Promise<ImportView> {
    const draft = await this.#drafts.read(id);
    const parsed = importAnswerSchemas[step].safeParse(value);
    if (!parsed.success) {
      const [issue] = parsed.error.issues;
      const where = [step, ...(issue?.path ?? [])].join('.');
      throw failureFor('option-invalid', 'importSettingInvalid', {
        setting: where,
        reason: issue?.message ?? 'wrong format',
      });
    }
    const answers: ImportAnswers = { ...draft.answers, [step]: parsed.data };
    expectKnownClasses(answers.identifiers);
    let { facts } = draft;
    if (step === 'source')
      facts = { ...facts, source: await sourceFacts(draft.path, importAnswerSchemas.source.parse(value), signal) };
    if (step === 'permission') facts = { ...facts, records: this.#recordDates(answers.permission) };
    const changed: Draft = { ...draft, answers, facts };
    // Consent is read again if the steward may have corrected the file, or has chosen another dataset or a stricter legal basis.
    const mustRecount =
      (step === 'fields' && awaitsSteward(facts.consent)) ||
      (facts.consent !== undefined && answers.task?.dataset !== draft.answers.task?.dataset) ||
      (step === 'permission' && isStricterBasis(changed));
    if (mustRecount || (changed.stagedBy ?? stagingHash(draft)) !== stagingHash(changed)) {
      await this.#drafts.dropStaged(id);
      Object.assign(changed, unread(changed));
    } else if (changed.splitBy !== null && changed.splitBy !== splitHash(changed))
      Object.assign(changed, { splitBy: null, facts: { ...changed.facts, split: null } });
    if (step === 'identifiers' && changed.stagedBy !== null)
      Object.assign(changed, { facts: { ...changed.facts, singly: await this.#singly(changed, signal) } });
    await this.#drafts.write(changed);
    return viewOf(changed);
  }

  /**
   * Joins a table that lies outside the folder of documents. `isOwned` is as for `begin`.
   * @throws Failure if the table names no document or cannot be read. The import is unchanged in that case.
   */
  async joinTable(id: string, path: string, isOwned: boolean): Promise<ImportView> {
    const draft = await this.#drafts.read(id);
    const given = importAnswerSchemas.source.parse({ ...draft.answers.source, fileTable: path, fileColumn: undefined });
    const facts = { ...draft.facts, source: await sourceFacts(draft.path, given) };
    const source = isOwned ? { ...given, fileTable: await this.#drafts.takeTable(id, path) } : given;
    // The rows are read again even if the path is the same, because the table may have been corrected.
    const joined = unread({ ...draft, answers: { ...draft.answers, source }, facts });
    await this.#drafts.write(joined);
    await this.#drafts.dropStaged(id);
    return viewOf(joined);
  }

  /** Renames a new dataset whose name is registered or `reserved`. Scripts do not call this, because they name the dataset to replace. */
  async takeFreeName(id: string, reserved: readonly string[] = []): Promise<ImportView> {
    const draft = await this.#drafts.read(id);
    const { task } = draft.answers;
    if (task === undefined || registeredFrom(this.#registry, draft) !== null) return viewOf(draft);
    const free = withFreeName(task, new Set([...this.#registry.names(), ...reserved]));
    return free === task ? viewOf(draft) : await this.answer(id, 'task', free);
  }

  async #singly(draft: Draft, signal?: AbortSignal): Promise<ImportFacts['singly']> {
    return await (await this.#decisions(draft)).singlyByClass(this.#drafts.staged(draft), signal);
  }

  #recordDates(permission: ImportAnswer<'permission'> | undefined) {
    return permission?.when === 'now' ? this.#options.records.datesOf(permission) : null;
  }

  /**
   * Does the work that the answers so far allow: it reads the source once its fields are known, and computes the split once the identifiers
   * are decided. A part that was interrupted is repeated.
   */
  async work(id: string, controls: WorkControls = {}): Promise<ImportView> {
    let draft = await this.#drafts.read(id);
    if (this.#mayRead(draft)) draft = await this.#read(draft, controls);
    if (this.#mayPlan(draft)) await this.#plan(draft, controls);
    return await this.view(id);
  }

  #mayRead(draft: Draft): boolean {
    const { answers } = draft;
    const isAnswered = answers.source && answers.task && answers.fields && answers.minimise;
    const blocked = importProblems(draft).some(
      ({ step, isBlocking }) => isBlocking && (step === 'source' || step === 'fields' || step === 'task'),
    );
    return isAnswered !== undefined && !blocked && draft.stagedBy === null;
  }

  #mayPlan(draft: Draft): boolean {
    const { answers } = draft;
    const before = importProblems(draft).some(
      ({ step, isBlocking }) => isBlocking && importStepIds.indexOf(step) <= importStepIds.indexOf('identifiers'),
    );
    return draft.stagedBy !== null && !before && answers.split !== undefined && draft.splitBy === null;
  }

  async #read(draft: Draft, { signal, onProgress, openDetector }: WorkControls): Promise<Draft> {
    const { vault, registry, nowMs, audit } = this.#options;
    const startedAtMs = nowMs();
    await this.#drafts.dropStaged(draft.id);
    const { source, task, fields, minimise, identifiers } = draft.answers;
    const plausibility = plausibilityCheckOf(draft);
    // The source is read twice, first for the patients' decisions.
    const progressFrom = (start: number, share: number) => (done: number, total: number, rows: number) =>
      onProgress?.({ what: 'reading', done: Math.round(start * total + share * done), total, rows, startedAtMs });
    const revised = revisedReading(registry, draft);
    const stage = async (filters: RowFilters) =>
      await withDetector(identifiers?.model ?? null, openDetector, async (secondDetector) =>
        readSource({
          path: draft.path,
          source: expectDefined(source, 'source'),
          task: expectDefined(task, 'task'),
          fields: expectDefined(fields, 'fields'),
          minimise: expectDefined(minimise, 'minimise'),
          sitePatterns: identifiers?.sitePatterns ?? [],
          secondDetector,
          plausibility,
          ...revised.optionsWith(filters),
          personSecret: vault.subkey('person-key'),
          stagingPath: this.#drafts.stagingPath(draft.id),
          stagingKey: this.#drafts.key,
          onProgress: progressFrom(scanShare, 1 - scanShare),
          signal,
        }),
      );
    const scanning = {
      nowMs: startedAtMs,
      signal,
      onProgress: (done: number, total: number) => progressFrom(0, scanShare)(done, total, 0),
    };
    const { findings: consent, staged: result } = await readWithConsent(registry, draft, scanning, stage);
    if (result === null) {
      const waiting = { ...draft, facts: { ...draft.facts, consent } };
      await this.#drafts.dropStaged(draft.id);
      await this.#drafts.write(waiting);
      return waiting;
    }
    await this.#drafts.writeConsent(draft.id, result.pending);
    const counted = result.reading;
    const idNote = redcapIdNote({ ...fields, columns: draft.facts.source?.columns ?? [], form: counted.form });
    const stagedBy = stagingHash(draft);
    const reading = {
      ...counted,
      notes: counted.notes.concat(await plausibility.notes(), idNote ?? [], revised.notes),
    };
    await audit({ kind: 'imported', id: draft.id, rows: reading.rows, rowErrors: reading.rowErrors }, roleOf(draft));
    const sample = { of: stagedBy.slice(0, 24), texts: reading.rows };
    const facts = { ...draft.facts, consent, reading, sample, split: null, training: null };
    const staged = { ...draft, facts, stagedBy, splitBy: null, revisions: revised.found };
    const read = { ...staged, facts: { ...facts, singly: await this.#singly(staged, signal) } };
    await this.#drafts.write(read);
    return read;
  }

  async #plan(draft: Draft, { signal, onProgress }: WorkControls) {
    const startedAtMs = this.#options.nowMs();
    const total = draft.facts.reading?.rows ?? 0;
    const store = { vault: this.#options.vault, datasets: this.#registry };
    const state = this.#stateOf(draft);
    const unstored = (await this.#drafts.readConsent(draft))?.patients.filter(({ isUnstored }) => isUnstored) ?? [];
    const later = await laterLetters(store, draft, unstored, startedAtMs).catch(nullIfUnreadable);
    const plan = await planContent({
      staged: this.#drafts.staged(draft),
      rows: total,
      decisions: await this.#decisions(draft),
      task: draft.answers.task?.task ?? 'classification',
      split: expectDefined(draft.answers.split, 'split'),
      // Importing the file again is the remedy for a damaged version, so the damage must not prevent it.
      earlierSet: await earlierSets(store, draft.answers).catch(nullIfUnreadable),
      isErased: await erasedLetterTest(store, draft.answers.task?.dataset ?? ''),
      onRow: later?.see,
      signal,
      onProgress: (rows) => onProgress?.({ what: 'comparing', done: rows, total, rows, startedAtMs }),
    });
    const splitBy = splitHash(draft);
    const lost = later?.lost();
    const split = { ...plan.facts, ...(lost && { laterLetters: lost }) };
    await this.#drafts.write({ ...draft, facts: { ...draft.facts, split }, splitBy });
    this.#planned = { id: draft.id, splitBy, state, arrangement: plan.arrangement };
    return plan.arrangement;
  }

  /** Returns a value that changes when the dataset that a draft replaces gains or loses letters. */
  #stateOf({ answers }: Draft): string {
    const dataset = answers.task?.dataset ?? '';
    return `${dataset} ${this.#registry.nextVersion(dataset)} ${this.#registry.revision(dataset)}`;
  }

  #rows(draft: Draft) {
    const { path, key } = this.#drafts.staged(draft);
    return readStaging(path, key);
  }

  async #decisions(draft: Draft): Promise<FindingDecisions> {
    const { identifiers } = draft.answers;
    const secret = this.#options.vault.subkey('findings');
    const left = missedIdentifiersOf(draft);
    const marked = left.length === 0 ? [] : (await MissedIdentifiers.of(this.#rows(draft), left, secret)).words;
    const earlier = missedWords(this.#options.vault, draft.answers.task?.dataset ?? '');
    return new FindingDecisions(identifiers, secret, new MissedIdentifiers([...marked, ...earlier]));
  }

  /** Returns a random sample of redacted texts, which a steward reads to find missed identifiers. */
  async sample(id: string, request: SampleRequest, signal?: AbortSignal): Promise<SamplePage> {
    const draft = await this.#drafts.read(id);
    const rows = this.#rows(draft);
    const of = expectDefined(draft.facts.sample, 'sample');
    const page = await sampleTexts(rows, await this.#decisions(draft), of, request, signal);
    await this.#options.audit({ kind: 'rows-shown', id, rows: new Set(page.texts.map(({ number }) => number)).size });
    return page;
  }

  /** Returns unredacted findings for a steward who decides on them individually. */
  async findings(id: string, request: FindingsRequest, signal?: AbortSignal): Promise<FindingsPage> {
    const draft = await this.#drafts.read(id);
    const page = await (await this.#decisions(draft)).page(this.#drafts.staged(draft), request, signal);
    await this.#options.audit({ kind: 'rows-shown', id, rows: page.findings.length });
    return page;
  }

  /**
   * Runs a few training steps on a sample and stores their cost.
   * @throws Any failure of `tryTraining`, or cancelled.
   */
  async estimate(id: string, tryTraining: TryTraining, signal?: AbortSignal): Promise<ImportView> {
    const draft = await this.#drafts.read(id);
    const { reading } = draft.facts;
    const task = draft.answers.task?.task ?? 'classification';
    expectSupport(task, 'fine-tuning');
    const rows = { task, rows: reading?.rows ?? 0, signal };
    const sample = await trainingSample(this.#drafts.staged(draft), await this.#decisions(draft), rows);
    // A cancelled probe ends only after its current step, for which the user need not wait.
    const cancelled = new Promise<null>((resolve) =>
      signal?.addEventListener('abort', () => resolve(null), { once: true }),
    );
    const training = await Promise.race([tryTraining(sample, signal), cancelled]);
    throwIfCancelled(signal);
    const measured = { ...draft, facts: { ...draft.facts, training } };
    await this.#drafts.write(measured);
    return viewOf(measured);
  }

  /**
   * Returns three rows, redacted according to the decisions so far. If `columns` is given, as it is before the source is read, the rows
   * come from the source with those column uses, and every finding is redacted.
   */
  async preview(id: string, columns: ImportAnswer<'fields'>['columns'] | null = null): Promise<PreviewRows> {
    const draft = await this.#drafts.read(id);
    if (columns !== null) {
      const rows = await sampleRows(
        draft.path,
        readOptionsOf(importAnswerSchemas.source.parse(draft.answers.source ?? {})),
        columns,
        previewConsent(this.#options.registry, draft, columns),
      );
      await this.#options.audit({ kind: 'rows-shown', id, rows: rows.length });
      return { rows: [...rows] };
    }
    const decisions = await this.#decisions(draft);
    const rows: PreviewRows['rows'] = [];
    const task = draft.answers.task?.task ?? 'classification';
    const { offsets, labelsIn } = specOf(task).target;
    for await (const staged of this.#rows(draft)) {
      const { first, second, outcome } = decisions.masked(staged, task);
      rows.push({
        first: (offsets?.shown(outcome, first) ?? first).slice(0, 2000),
        second: second?.slice(0, 2000) ?? null,
        outcome: (isGenerative(task) ? outcome : labelsIn(outcome).map(defaultMasked).join(', ')).slice(0, 500),
      });
      if (rows.length === 3) break;
    }
    await this.#options.audit({ kind: 'rows-shown', id, rows: rows.length });
    return { rows };
  }

  /** Returns the source's first rows under the current reading options, so that the encoding and columns can be checked first. */
  async firstRows(id: string): Promise<FirstRows> {
    const draft = await this.#drafts.read(id);
    const { path, answers } = draft;
    const { columns = {} } = answers.fields ?? viewOf(draft).suggestions.fields ?? {};
    const rows = await firstRows(
      path,
      readOptionsOf(importAnswerSchemas.source.parse(answers.source ?? {})),
      previewConsent(this.#options.registry, draft, columns),
    );
    await this.#options.audit({ kind: 'rows-shown', id, rows: rows.rows.length });
    return rows;
  }

  /** Returns the latest form contents, whether or not they were submitted. */
  async forms(id: string): Promise<ImportForms | null> {
    return await this.#drafts.readForms(id);
  }

  /** @throws Failure import-missing, disk-full. */
  async keepForms(id: string, forms: ImportForms): Promise<void> {
    await this.#drafts.writeForms(id, forms);
  }

  async cancel(id: string): Promise<void> {
    await this.#drafts.remove(id);
  }

  /**
   * Writes the rows, registers the version, stores the consent and removes the staged data.
   * @throws Failure option-invalid, naming the first incomplete step. Nothing is registered in that case.
   */
  async sign(id: string, controls: WorkControls = {}): Promise<DatasetCard> {
    const card = await signImport(this.#options, this.#drafts, id, {
      controls,
      work: async () => await this.work(id, controls),
      arrangementOf: async (draft) => {
        const last = this.#planned?.id === id && this.#planned.splitBy === draft.splitBy ? this.#planned : null;
        return last?.state === this.#stateOf(draft) ? last.arrangement : await this.#plan(draft, controls);
      },
      decisionsOf: async (draft) => await this.#decisions(draft),
    });
    this.#planned = null;
    return card;
  }
}
