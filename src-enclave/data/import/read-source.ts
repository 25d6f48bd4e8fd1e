// The import's single pass over a source. It maps the chosen columns, discards everything else, detects identifiers and stages the
// remaining rows. It reports counts, summary statistics and the values of the label column, but no texts.

import { createSecretKey, type KeyObject } from 'node:crypto';
import { readersVersion, type ColumnUse } from '../../common/schemas/datasets/dataset.ts';
import type { ReadingFacts } from '../../common/schemas/datasets/import-facts.ts';
import type { ImportAnswer } from '../../common/schemas/datasets/import-steps.ts';
import { canBeRecordId, maxRecordIdLength } from '../../common/schemas/datasets/id-column.ts';
import { normalisedKey, shortHash, personHash } from '../../security/storage/person-key.ts';
import { mapInParallel } from '../../common/base/parallel/in-parallel.ts';
import {
  identifierClasses,
  safeHarborLetters,
  type Finding,
  type IdentifierClass,
} from '../identifiers/identifier-class.ts';
import type { LanguageSample } from '../identifiers/language-sample.ts';
import { RecordIdCheck } from '../identifiers/record-id-check.ts';
import { withLabels, type SecondDetector } from '../identifiers/second-detector.ts';
import { unredactableTexts } from '../identifiers/unredactable-texts.ts';
import { LabelSpelling, numberSpelling } from '../../common/schemas/datasets/label-spelling.ts';
import { responseColumn } from '../readers/tables/chat-marks.ts';
import { ownDetector } from '../identifiers/detectors/own-values.ts';
import { identifiersToRedact, type OwnIdentifier } from '../readers/own-identifiers.ts';
import { readRecords } from '../readers/read-records.ts';
import type {
  ReadOptions,
  ReadSummary,
  ReadControls,
  RevisionObserver,
  SourceRecord,
} from '../readers/source-types.ts';
import type { Failure, Phrase } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import {
  hasOffsets,
  isGenerative,
  specOf,
  hasFields,
  hasLabelSets,
  hasTarget,
} from '../../common/schemas/tasks/index.ts';
import type { ValueQuestion } from '../../common/schemas/tasks/multi-label/label-values.ts';
import type { DataNote } from '../../common/i18n/note-messages.ts';
import type { PlausibilityCheck } from '../rows/plausibility.ts';
import { RowOutcomes } from '../rows/row-outcomes.ts';
import { OpenValues } from '../rows/label-columns.ts';
import { zerosNotes } from '../rows/label-counts.ts';
import { readLabelSets, type LabelSource } from '../rows/label-sets.ts';
import { DistinctCount } from './distinct-count.ts';
import { findingsJob } from './findings-job.ts';
import { packFindings, SealedLines, textOf, type StagedRow } from './staging.ts';
import { readFilledForms, readForm } from '../forms/read-form.ts';
import { formColumn } from '../../common/schemas/tasks/fields/index.ts';
import { findInValues } from '../forms/form-identifiers.ts';
import { maxLabels } from '../../common/schemas/tasks/max-labels.ts';

type ReadSourceOptions = {
  readonly path: string;
  readonly source: ImportAnswer<'source'>;
  readonly task: Pick<ImportAnswer<'task'>, 'task'>;
  readonly fields: ImportAnswer<'fields'>;
  readonly minimise: ImportAnswer<'minimise'>;
  readonly sitePatterns: ImportAnswer<'identifiers'>['sitePatterns'];
  /** The language model chosen as a second detector. Null to use the rules alone. */
  readonly secondDetector: SecondDetector | null;
  readonly plausibility?: PlausibilityCheck;
  readonly skips?: ReadOptions['skips'];
  readonly personSecret: Uint8Array;
  /** True to keep the rows without a value, which are otherwise only counted. */
  readonly keepsUnlabelled?: boolean;
  readonly isEmptyUnknown?: ReadOptions['isEmptyUnknown'];
  readonly revisions?: RevisionObserver;
  /** Changes or drops rows before their identifiers are detected. */
  readonly amend?: (rows: AsyncIterable<UncheckedRow>) => AsyncIterable<UncheckedRow>;
  readonly stagingPath: string;
  readonly stagingKey: Uint8Array;
  readonly onProgress?: ((bytesDone: number, bytesTotal: number, rows: number) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
};

export type RowFilters = Pick<ReadSourceOptions, 'skips' | 'amend'>;

export type UncheckedRow = Omit<StagedRow, 'findings'> & { readonly own: readonly OwnIdentifier[] };

/** The field name for labels joined from a second table. No real column has this name. */
const joinedLabels = '\0labels';
const maxGroupLength = 60;

const unfitId = (column: string | null, why: Phrase): Failure =>
  failureFor('option-invalid', 'unfitId', { column, why });

export function readOptionsOf(source: ImportAnswer<'source'>): ReadOptions {
  const { kind, encoding, delimiter, sheet, hiddenRows, hasHeader, onRowError } = source;
  return {
    kind: kind ?? undefined,
    encoding: encoding ?? undefined,
    delimiter: delimiter ?? undefined,
    sheet: sheet ?? undefined,
    hiddenRows,
    fileTable: source.fileTable,
    fileColumn: source.fileColumn,
    hasHeader: hasHeader ?? undefined,
    onRowError,
  };
}

/** Returns a record's patient ID with its keyed hash. `stored` is the hash of a second spelling, if there is one. */
export function patientOf(secret: KeyObject, { fields, stored }: SourceRecord, column: string | null) {
  const patientId = column === null ? '' : (fields.get(column)?.trim() ?? '');
  const person = personHash(secret, patientId);
  const secondSpelling = stored?.get(column ?? '') ?? normalisedKey(patientId);
  const alias = person === null || secondSpelling === patientId ? null : personHash(secret, secondSpelling);
  return { patientId, person, ...(alias !== null && { stored: alias }) };
}

/**
 * Reads the source into the encrypted staging file and returns its statistics.
 * @throws Failure from reading (data-invalid, cancelled …), option-invalid for a site pattern, disk-full.
 */
export async function readSource(options: ReadSourceOptions): Promise<ReadingFacts> {
  const lines = await SealedLines.create(options.stagingPath, options.stagingKey);
  try {
    const facts = await readInto(lines, options).catch(async (error: unknown) => {
      if (!(error instanceof OpenValues)) throw error;
      return { ...(await new ReadingTally(false).facts(null, [], null)), labelValues: [...error.questions] };
    });
    await lines.finish();
    return facts;
  } catch (error) {
    await lines.discard();
    throw error;
  }
}

async function readInto(lines: SealedLines, options: ReadSourceOptions): Promise<ReadingFacts> {
  const { task, minimise } = options;
  const personSecret = createSecretKey(options.personSecret);
  const columnOf = (use: ColumnUse): string | null =>
    Object.entries(options.fields.columns).find(([, value]) => value === use)?.[0] ?? null;
  const columns = {
    first: columnOf('text'),
    second: columnOf('pair'),
    outcome: hasFields(task.task)
      ? formColumn
      : (columnOf('answer') ?? (options.fields.labelTable ? joinedLabels : null)),
    person: columnOf('person'),
    date: columnOf('date'),
    group: columnOf('group'),
    id: options.fields.recordId ?? null,
  };
  if (columns.id !== null && !canBeRecordId(options.fields.columns[columns.id]))
    throw unfitId(columns.id, sentence('failures.idInUse'));
  const wanted = [...new Set(Object.values(columns))].filter((name) => name !== null);
  const { secondDetector: second, signal } = options;
  const completed = async (text: string | null, byRules: readonly Finding[] = []): Promise<readonly Finding[]> =>
    second === null || text === null ? byRules : withLabels(text, byRules, await second.label(text, signal));
  const tally = new ReadingTally(columns.person !== null);
  const { target } = specOf(task.task);
  const outcomes = new RowOutcomes(target, options.plausibility);
  const spelling = new LabelSpelling();
  const numbers = new LabelSpelling([], numberSpelling);
  let summary: ReadSummary | null = null;
  const reading = {
    ...readOptionsOf(options.source),
    columns: wanted,
    skips: options.skips,
    listsIdentifiers: true,
    isVerbatim: hasOffsets(task.task),
    isEmptyUnknown: options.isEmptyUnknown,
    response: responseColumn(task.task, columns.outcome),
    codes: target.kind === 'class' && columns.outcome !== null ? [columns.outcome] : [],
  };
  const controls: ReadControls = {
    revisions: options.revisions,
    signal: options.signal,
    onProgress: options.onProgress,
    onFinish: (given) => (summary = given),
  };
  const notes: DataNote[] = [];
  const isToLabel = options.fields.toLabel !== undefined || (columns.outcome === null && hasTarget(task.task));
  const labelValues: ValueQuestion[] = [];
  const labelSource: LabelSource = {
    ...labelSourceOf(options.fields),
    maxRows: minimise.mostRows,
    mayLackLabels: options.keepsUnlabelled,
    check: options.plausibility,
    onValues: (explained) => labelValues.push(...explained),
  };
  const choice = { label: labelSource.columns, schema: options.fields.schema };
  const table = { ...options, options: reading, text: columns.first, person: columns.person };
  const form = hasFields(task.task) ? await readForm(choice, table) : null;
  notes.push(...(form?.notes ?? []));
  const records =
    hasLabelSets(task.task) && !isToLabel
      ? readLabelSets(options.path, reading, controls, labelSource, notes)
      : form
        ? readFilledForms(options.path, reading, controls, form, notes)
        : readRecords(options.path, reading, controls);
  const unredactable = await unredactableTexts();
  async function* usableRows(): AsyncGenerator<UncheckedRow, void, void> {
    for await (const record of records) {
      const { fields, row, place } = record;
      if (minimise.mostRows !== null && row >= minimise.mostRows) break;
      const field = (name: string | null): string | null => (name === null ? null : (fields.get(name) ?? ''));
      const text = field(columns.first) ?? '';
      const first = text.trim();
      const pair = field(columns.second)?.trim() ?? null;
      const read = outcomes.of(field(columns.outcome) ?? '', text, record).trim();
      const answer = target.offsets?.moved(read, [{ start: 0, end: text.indexOf(first), length: 0 }]) ?? read;
      const written = target.renamed(answer, (label) => numbers.of(label));
      const spelt = minimise.ignoreCase === true ? target.renamed(written, (label) => spelling.of(label)) : written;
      const isUnknown = options.isEmptyUnknown === true && field(columns.outcome)?.trim() === '';
      const outcome = isToLabel || isUnknown ? '' : spelt;
      const year = yearOf(field(columns.date));
      const { years, longestText } = minimise;
      if (first === '') tally.withoutText++;
      // A form that is not filled in is kept, so that it can be filled in a review.
      else if (outcome === '' && !isToLabel && !form && !options.keepsUnlabelled) tally.withoutLabel++;
      else if (years !== null && (year === null || year < years.from || year > years.to)) tally.outsideWindow++;
      else if (longestText !== null && first.length > longestText) tally.outsideWindow++;
      else {
        if (unredactable.leavesOut(row, [first, pair, isGenerative(task.task) ? outcome : null], first)) {
          tally.outsideWindow++;
          continue;
        }
        const { patientId, person, stored } = patientOf(personSecret, record, columns.person);
        const id = field(columns.id)?.trim() ?? '';
        if (id.length > maxRecordIdLength)
          throw unfitId(columns.id, sentence('failures.idTooLong', { limit: maxRecordIdLength, row: String(row + 1) }));
        yield {
          row,
          ...(id !== '' && { id, place }),
          resource: personHash(personSecret, record.resource?.reference ?? '') ?? undefined,
          recency: record.resource?.recency,
          first,
          second: pair,
          outcome,
          unknown: record.unknown,
          person,
          ...(person !== null && { patientId, linkedIds: record.linkedIds }),
          ...(stored !== undefined && { stored }),
          year,
          group: field(columns.group)?.trim().slice(0, maxGroupLength) || null,
          own: identifiersToRedact(
            record.identifiers,
            [columns.first, columns.second, columns.outcome],
            field(columns.person) ?? '',
          ),
        };
      }
    }
  }
  const inputOf = (row: UncheckedRow) => ({
    texts: [row.first, row.second, isGenerative(task.task) ? row.outcome : null],
    id: row.id,
    own: row.own,
  });
  const idCheck = columns.id === null ? null : new RecordIdCheck(columns.id);
  const items = options.amend?.(usableRows()) ?? usableRows();
  const checked = mapInParallel(findingsJob, options.sitePatterns, { items, inputOf, signal });
  for await (const [{ own: _own, ...row }, byRules] of checked) {
    const found = [
      await completed(row.first, byRules[0]),
      await completed(row.second, byRules[1]),
      isGenerative(task.task)
        ? await completed(row.outcome, byRules[2])
        : form
          ? findInValues(row.outcome, form.form)
          : [],
    ] as const;
    const staged: StagedRow = {
      ...row,
      findings: [packFindings(found[0]), packFindings(found[1]), packFindings(found[2])],
    };
    // A record ID that was found only because its own column has it is no evidence that the IDs identify anybody.
    const texts = found.map((findings, field) => ({
      text: textOf(staged, field),
      findings: findings.filter(({ detector }) => detector !== ownDetector),
    }));
    if (row.id !== undefined) idCheck?.add(row.id, texts, byRules[3]);
    tally.add(staged, found.flat(), target.labelsIn(row.outcome));
    options.plausibility?.add(staged);
    await lines.add(JSON.stringify(staged));
  }
  return {
    ...(await tally.facts(summary, [...notes, ...outcomes.notes, ...unredactable.notes()], unredactable.languages)),
    ...(idCheck && { recordIds: idCheck.result() }),
    ...(labelValues.length > 0 && { labelValues }),
    ...(form && { form: form.form }),
    ...(form?.declared && { declaredForm: form.declared }),
  };
}

function labelSourceOf({ columns, labelTable, labelValues, labelNames }: ImportAnswer<'fields'>): LabelSource {
  const names = Object.keys(columns).filter((name) => columns[name] === 'answer');
  const [name = joinedLabels] = names;
  const hints = { values: labelValues, names: labelNames };
  if (labelTable === undefined) return { ...hints, name, columns: names };
  return { ...hints, name, columns: [labelTable.label], table: { path: labelTable.path, id: labelTable.join } };
}

/** Extracts the year from a date in any format; the rest of the date is not kept. Null if no year is found. */
function yearOf(date: string | null): number | null {
  const found = /(?<!\d)(1[89]|20|21)\d{2}(?!\d)|^(?:19|20)\d{2}(?=\d{4}$)/.exec(date ?? '');
  return found === null ? null : Number(found[0]);
}

class ReadingTally {
  withoutText = 0;
  withoutLabel = 0;
  outsideWindow = 0;
  #rows = 0;
  #textsWithFindings = 0;
  readonly #findings = new Map<IdentifierClass, { findings: number; texts: number }>();
  readonly #detectors = new Map<string, number>();
  #labels: Map<string, number> | null = new Map();
  readonly #people: DistinctCount | null;
  #years: { from: number; to: number } | null = null;
  /** A histogram of text lengths in bins of 16 characters. The last bin also holds all longer texts. */
  readonly #lengths = new Uint32Array(65_536);
  #longest = 0;

  constructor(hasPeople: boolean) {
    this.#people = hasPeople ? new DistinctCount() : null;
  }

  add(staged: StagedRow, findings: readonly Finding[], labels: readonly string[]): void {
    this.#rows++;
    if (findings.length > 0) this.#textsWithFindings++;
    for (const { class: name, detector } of findings) {
      const count = this.#findings.get(name) ?? { findings: 0, texts: 0 };
      count.findings++;
      this.#findings.set(name, count);
      this.#detectors.set(detector, (this.#detectors.get(detector) ?? 0) + 1);
    }
    for (const name of new Set(findings.map((finding) => finding.class))) {
      const count = this.#findings.get(name);
      if (count !== undefined) count.texts++;
    }
    for (const label of labels) this.#countLabel(label);
    if (staged.person !== null) this.#people?.add(shortHash(staged.person));
    const { year } = staged;
    if (year !== null)
      this.#years =
        this.#years === null
          ? { from: year, to: year }
          : { from: Math.min(this.#years.from, year), to: Math.max(this.#years.to, year) };
    const { length } = staged.first;
    const step = Math.min(this.#lengths.length - 1, length >> 4);
    this.#lengths[step] = (this.#lengths[step] ?? 0) + 1;
    this.#longest = Math.max(this.#longest, length);
  }

  #countLabel(label: string): void {
    if (this.#labels === null) return;
    this.#labels.set(label, (this.#labels.get(label) ?? 0) + 1);
    if (this.#labels.size > maxLabels) this.#labels = null;
  }

  #length(share: number): number {
    let seen = 0;
    for (const [step, count] of this.#lengths.entries()) {
      seen += count;
      if (count > 0 && seen >= share * this.#rows) return Math.min(this.#longest, step * 16 + 8);
    }
    return 0;
  }

  async facts(
    summary: ReadSummary | null,
    notes: readonly DataNote[],
    languages: LanguageSample | null,
  ): Promise<ReadingFacts> {
    return {
      readers: readersVersion,
      rows: this.#rows,
      rowErrors: summary?.rowErrors ?? 0,
      firstRowErrors: (summary?.firstRowErrors ?? []).map((error) => ({ ...error })),
      notes: [...(summary?.notes ?? []), ...notes, ...zerosNotes([...(this.#labels?.keys() ?? [])])].map((note) => ({
        ...note,
      })),
      withoutText: this.withoutText,
      withoutLabel: this.withoutLabel,
      outsideWindow: this.outsideWindow,
      identifiers: identifierClasses.map((name) => ({
        class: name,
        letter: safeHarborLetters[name],
        ...(this.#findings.get(name) ?? { findings: 0, texts: 0 }),
      })),
      detectors: Object.fromEntries(this.#detectors),
      textsWithFindings: this.#textsWithFindings,
      languages: (await languages?.shares()) ?? [],
      labels:
        this.#labels === null
          ? null
          : [...this.#labels].map(([label, rows]) => ({ label, rows })).toSorted((a, b) => b.rows - a.rows),
      people: this.#people?.size ?? null,
      years: this.#years,
      lengths: { median: this.#length(0.5), p95: this.#length(0.95), longest: this.#longest },
    };
  }
}
