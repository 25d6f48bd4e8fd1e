// Merges the rows of a REDCap export, in which a text and its label may never share a row. REDCap writes each record as consecutive rows:
// one for each event with the non-repeating forms, and one for each instance of a repeating form or event, with all other forms' columns
// empty.
// The first column is the record ID. An export with labels has "Repeat Instrument" in place of redcap_repeat_instrument.

import { noteOf } from '../../../common/i18n/note-messages.ts';
import { isPlaceHeading, placeHeadings } from '../../../common/schemas/datasets/redcap-keys.ts';
import { findColumn } from '../column-names.ts';
import type { ReadContext, Records } from '../read-context.ts';
import type { SourceRecord } from '../source-types.ts';
import { IdentifierCells } from '../own-identifiers.ts';

/** The maximum number of rows in one record. Further rows are treated as a new record. */
const maxRecordRows = 10_000;

export { isOfRedcap } from '../../../common/schemas/datasets/redcap-keys.ts';

/** True unless the cell is blank or a marker for a missing value, such as R's NA. */
const isFilled = (value = ''): boolean => !/^\s*(?:NA|NaN|NULL)?$/.test(value);

/** Returns a row's event, or '' if it has none. */
export const eventOf = (fields: SourceRecord['fields']): string =>
  fields.get('redcap_event_name') ?? fields.get('Event Name') ?? '';

/** Returns those of REDCap's own cells that say to which event and instance a row belongs, by their headings. */
export const placeOf = (fields: SourceRecord['fields']): ReadonlyMap<string, string> =>
  new Map(
    [...fields]
      .filter(([head]) => isPlaceHeading(head))
      // pandas writes the instance 2 as 2.0.
      .map(([head, cell]) => [head, isFilled(cell) ? cell.trim().replace(/\.0$/, '') : '']),
  );

/** Yields each row that has a value in a wanted column, filled in with the values from its record's non-repeating forms. */
export async function* filledForms(records: Records, sample: readonly SourceRecord[], context: ReadContext): Records {
  const forms = new Forms(sample, context);
  let rows: SourceRecord[] = [];
  for await (const record of records) {
    const [first] = rows;
    if (first !== undefined && (!forms.areOfOne(first, record) || rows.length === maxRecordRows)) {
      yield* forms.fill(rows);
      rows = [];
    }
    rows.push(record);
  }
  yield* forms.fill(rows);
}

/** A column's name, and a record's values in it by event, taken from the non-repeating rows. */
type Given = readonly [string, ReadonlyMap<string, string>];

class Forms {
  readonly #log: ReadContext['log'];
  readonly #id: string;
  readonly #columns: Readonly<Record<keyof typeof placeHeadings, string>>;
  /** The columns that belong to forms; `#wanted` is the subset that is read. */
  readonly #asked: readonly string[];
  readonly #wanted: readonly string[];
  /** The columns that are filled in at most one event. Their values apply to the other events too. */
  readonly #once: ReadonlySet<string>;
  /** The fields of a structured extraction whose copying has not been noted yet. */
  readonly #unnoted: Set<string>;
  readonly #identifierCells: IdentifierCells | null;

  constructor(sample: readonly SourceRecord[], { log, options }: ReadContext) {
    const all = [...(sample[0]?.fields.keys() ?? [])];
    const named = (pattern: RegExp): string => all.find((name) => pattern.test(name)) ?? '';
    this.#log = log;
    this.#columns = {
      event: named(placeHeadings.event),
      form: named(placeHeadings.form),
      instance: named(placeHeadings.instance),
    };
    const isOwn = (name: string): boolean => name.startsWith('redcap_') || Object.values(this.#columns).includes(name);
    // The record ID directly precedes REDCap's own columns, even if a script has added columns before it.
    this.#id = all[Math.max(0, all.findIndex(isOwn) - 1)] ?? '';
    this.#asked = all.filter((name) => name !== this.#id && !isOwn(name));
    const wanted = (options.columns ?? options.named ?? []).flatMap((name) => findColumn(this.#asked, name) ?? []);
    this.#wanted = wanted.length > 0 ? wanted : this.#asked;
    const eventsOf = (name: string): ReadonlySet<string> =>
      new Set(
        sample
          .filter(({ fields }) => isFilled(fields.get(name)))
          .map((row) => this.#of(row, 'event').replace(/_arm_\d+$| \(Arm \d+.*$/, '')),
      );
    // In structured extraction, a value stays with the letter of its own event, unless that event has no letters.
    const { formColumns = [] } = options;
    const [text = ''] = wanted;
    const withLetters = formColumns.length === 0 ? new Set() : eventsOf(text);
    const stays = (name: string): boolean =>
      (name === text || formColumns.includes(name)) && [...eventsOf(name)].some((event) => withLetters.has(event));
    this.#once = new Set(this.#asked.filter((name) => eventsOf(name).size <= 1 && !stays(name)));
    this.#unnoted = new Set(formColumns);
    this.#identifierCells = options.listsIdentifiers === true ? new IdentifierCells() : null;
  }

  areOfOne(one: SourceRecord, other: SourceRecord): boolean {
    return isFilled(one.fields.get(this.#id)) && one.fields.get(this.#id) === other.fields.get(this.#id);
  }

  *fill(rows: readonly SourceRecord[]): Generator<SourceRecord, void, undefined> {
    const single = rows.filter((row) => this.#of(row, 'instance') === '');
    const given = this.#wanted.map((name): Given => {
      const holding = single.filter(({ fields }) => isFilled(fields.get(name)));
      return [name, new Map(holding.map((row) => [this.#of(row, 'event'), row.fields.get(name) ?? '']))];
    });
    const used = new Set(rows.filter(({ fields }) => this.#wanted.some((name) => isFilled(fields.get(name)))));
    const withForms = new Set(
      [...used].filter((row) => this.#of(row, 'form') !== '').map((row) => this.#of(row, 'event')),
    );
    // The patient's name is usually on another form, and so in another row, than the letter.
    const identifiers = single.flatMap((row) => this.#identifierCells?.of(row) ?? []);
    const recordRows = rows.map(({ fields }) => fields);
    for (const row of rows) {
      const isInForms = this.#of(row, 'instance') === '' && withForms.has(this.#of(row, 'event'));
      if (isInForms || (used.size > 0 && !used.has(row))) this.#log.skipRow();
      else yield { ...this.#filled(row, given), recordRows, ...(identifiers.length > 0 && { identifiers }) };
    }
  }

  #filled(row: SourceRecord, given: readonly Given[]): SourceRecord {
    const fields = new Map(row.fields);
    const ownEvent = this.#of(row, 'event');
    const copiedFrom = new Map<string, string>();
    for (const [name, byEvent] of given) {
      const [event = ownEvent] = this.#once.has(name) && byEvent.size === 1 ? byEvent.keys() : [];
      const value = byEvent.get(event);
      if (value === undefined || isFilled(fields.get(name))) continue;
      fields.set(name, value);
      copiedFrom.set(name, event.trim());
      if (this.#unnoted.delete(name)) this.#log.tell(noteOf('field-copied', { field: name }));
    }
    if (copiedFrom.size > 0) this.#log.note('repeating-forms');
    const place = { cells: Object.fromEntries(placeOf(fields)), copiedFrom: Object.fromEntries(copiedFrom) };
    return { ...row, fields, place };
  }

  #of({ fields }: SourceRecord, what: keyof typeof placeHeadings): string {
    const value = fields.get(this.#columns[what]) ?? '';
    return isFilled(value) ? value : '';
  }
}
