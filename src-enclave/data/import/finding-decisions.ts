// Applies the data steward's decisions to findings. A decision on a single finding overrides the one for its class, and a finding with
// neither is redacted. It also lists findings for individual review, which is the only place where the import shows a detected identifier
// unredacted before a decision is made.

import { throwIfCancelled } from '../../common/base/failure.ts';
import type { DatasetRow, SinglyDecided } from '../../common/schemas/datasets/dataset.ts';
import type { ImportAnswer } from '../../common/schemas/datasets/import-steps.ts';
import type { FindingsPage, FindingsRequest } from '../../common/schemas/datasets/import-view.ts';
import type { MaskAction } from '../../common/schemas/datasets/masking.ts';
import { specOf, hasFields, type Task } from '../../common/schemas/tasks/index.ts';
import type { Finding } from '../identifiers/identifier-class.ts';
import { maskedParts, maskText, maskWithEdits, type Masked } from '../identifiers/redact-text.ts';
import { MissedIdentifiers } from './missed-identifiers.ts';
import { readStaging, textHash, textOf, unpackFindings, type Staged, type StagedRow } from './staging.ts';
import { fieldAt, redactValues } from '../forms/form-identifiers.ts';
import { statedIn } from '../../common/schemas/tasks/fields/index.ts';

type Answer = ImportAnswer<'identifiers'>;
type Decision = Answer['decisions'][string];

const fields = ['first', 'second', 'outcome'] as const;
const contextCharacters = 80;
const maxFindingLength = 200;

export class FindingDecisions {
  readonly #classes: Answer['decisions'];
  readonly #individual: Answer['findings'];
  /** The rows that have an individually decided finding. Finding IDs need a hash of the text, so they are computed only for these rows. */
  readonly #rows: ReadonlySet<string>;
  readonly #secret: Uint8Array;
  readonly #left: MissedIdentifiers;
  #maskedAgain = 0;
  #valuesRemoved = 0;

  /**
   * @param secret The vault's 'findings' subkey. Without it, nobody can test guessed texts against a finding ID.
   * @param left Identifiers that the steward noticed in redacted texts. They are redacted wherever they occur.
   */
  constructor(
    answer: Pick<Answer, 'decisions' | 'findings'> | undefined,
    secret: Uint8Array,
    left: MissedIdentifiers = new MissedIdentifiers([]),
  ) {
    this.#left = left;
    this.#classes = answer?.decisions ?? {};
    this.#individual = answer?.findings ?? {};
    this.#rows = new Set(Object.keys(this.#individual).map((id) => id.slice(0, id.indexOf('.'))));
    this.#secret = secret;
  }

  /** True if a finding in the row causes it to be dropped. Also adds the row's individual decisions to the counts in `singly`. */
  isDropped(row: StagedRow, singly: SinglyDecided): boolean {
    let isDropped = false;
    for (const field of fields.keys()) {
      const single = this.#individualDecisionsOf(row, field);
      for (const [index, [name]] of (row.findings[field] ?? []).entries()) {
        const decision = single?.[index];
        if (decision !== undefined) singly[decision]++;
        isDropped ||= (decision ?? this.#classes[name]) === 'drop';
      }
    }
    return isDropped;
  }

  /** Counts the individually decided findings of each class. A decision does not count if the text has changed since it was made. */
  async singlyByClass(staged: Staged, signal?: AbortSignal): Promise<Readonly<Record<string, number>>> {
    const counts: Record<string, number> = {};
    const last = Math.max(-1, ...[...this.#rows].map(Number));
    if (last === -1) return counts;
    for await (const row of readStaging(staged.path, staged.key)) {
      throwIfCancelled(signal);
      if (row.row > last) break;
      for (const field of fields.keys())
        for (const [index, [name]] of (row.findings[field] ?? []).entries())
          if (this.#individualDecisionsOf(row, field)?.[index] !== undefined) counts[name] = (counts[name] ?? 0) + 1;
    }
    return counts;
  }

  masked(row: StagedRow, task: Task): Omit<DatasetRow, 'part'> {
    const { first, second, outcome, person, stored, resource, year, group } = row;
    const { text, edits } = maskWithEdits(first, this.#decided(row, 0, first));
    return {
      first: text,
      second: second === null ? null : this.#mask(row, 1, second),
      outcome:
        specOf(task).target.offsets?.moved(outcome, edits) ??
        (hasFields(task) ? this.#values(row, { text, edits }) : this.#mask(row, 2, outcome)),
      person,
      ...(stored === undefined ? {} : { stored }),
      ...(resource === undefined ? {} : { resource }),
      year,
      group,
    };
  }

  #values(row: StagedRow, letter: Masked): string {
    const single = this.#individualDecisionsOf(row, 2);
    const refused = unpackFindings(row.findings[2] ?? []).filter(
      (finding, index) => (single?.[index] ?? this.#classes[finding.class]) !== 'keep',
    );
    const outcome = redactValues(row.outcome, row.first, letter, refused);
    this.#valuesRemoved += statedIn(row.outcome).length - statedIn(outcome).length;
    return outcome;
  }

  /** The number of form values that have been removed as identifiers so far. */
  get valuesRemoved(): number {
    return this.#valuesRemoved;
  }

  #mask(row: StagedRow, field: number, text: string): string {
    return maskText(text, this.#decided(row, field, text));
  }

  /** Returns a field's text as it will be stored. `resumes` gives the offset after each finding, in that text and in the original. */
  shown(row: StagedRow, field: number): { readonly text: string; readonly resumes: [number, number][] } {
    const text = textOf(row, field);
    const findings = this.#decided(row, field, text);
    const parts = maskedParts(text, findings);
    let length = 0;
    const resumes = findings.map(({ end }, index): [number, number] => {
      length += parts.slice(2 * index, 2 * index + 2).join('').length;
      return [length, end];
    });
    return { text: parts.join(''), resumes };
  }

  #decided(row: StagedRow, field: number, text: string): readonly Finding[] {
    const single = this.#individualDecisionsOf(row, field);
    const decided = unpackFindings(row.findings[field] ?? []).map((finding, index) => ({
      ...finding,
      action: actionOf(single?.[index] ?? this.#classes[finding.class]),
    }));
    const again = this.#left.in(text, decided);
    if (again.length === 0) return decided;
    this.#maskedAgain += again.length;
    return [...decided, ...again].toSorted((left, right) => left.start - right.start);
  }

  /** The number of times that an identifier noticed by the steward has been redacted so far. */
  get maskedAgain(): number {
    return this.#maskedAgain;
  }

  hashOf(row: StagedRow, field: number): string {
    return textHash(this.#secret, row, field);
  }

  /** Returns the individual decisions for a field, in the order of its findings. Null if the row has none. */
  #individualDecisionsOf(row: StagedRow, field: number): readonly (Decision | undefined)[] | null {
    if (!this.#rows.has(String(row.row))) return null;
    return this.#idsOf(row, field).map((id) => this.#individual[id]);
  }

  #idsOf(row: StagedRow, field: number): readonly string[] {
    const found = row.findings[field] ?? [];
    if (found.length === 0) return [];
    const text = this.hashOf(row, field);
    return found.map(([, start, end]) => `${row.row}.${field}.${start}-${end}.${text}`);
  }

  /**
   * Returns the next page of findings, optionally of one class. Each is shown unredacted, with all other findings in its context redacted.
   */
  async page(staged: Staged, { class: wanted, after, most }: FindingsRequest, signal?: AbortSignal) {
    const findings: FindingsPage['findings'] = [];
    const firstRow = after === null ? 0 : Number(after.slice(0, after.indexOf('.')));
    let isPast = after === null;
    for await (const row of readStaging(staged.path, staged.key)) {
      throwIfCancelled(signal);
      if (row.row < firstRow) continue;
      // If the texts have changed, the ID in `after` no longer exists, and the page starts at the next row.
      isPast ||= row.row > firstRow;
      for (const [field, name] of fields.entries()) {
        const ids = this.#idsOf(row, field);
        for (const [index, id] of ids.entries()) {
          const found = row.findings[field]?.[index];
          if (found !== undefined && isPast && (wanted === null || found[0] === wanted)) {
            if (findings.length === most) return { findings, hasMore: true };
            const single = this.#individual[id];
            findings.push({
              id,
              class: found[0],
              field: name,
              ...inContext(row, field, index),
              decision: single ?? this.#classes[found[0]] ?? null,
              isSingle: single !== undefined,
            });
          }
          isPast ||= id === after;
        }
      }
    }
    return { findings, hasMore: false };
  }
}

/**
 * Converts a decision to a redaction action. A 'drop' removes the whole row from the dataset, and is redacted wherever the row is still
 * shown.
 */
function actionOf(decision: Decision | undefined): MaskAction {
  return decision === undefined || decision === 'drop' ? 'mask' : decision;
}

function inContext(row: StagedRow, field: number, index: number) {
  const text = textOf(row, field);
  const findings = unpackFindings(row.findings[field] ?? []);
  const { start = 0, end = 0 } = findings[index] ?? {};
  // A form's other values are not yet redacted, so only the field's name is shown as context.
  const name = fields[field] === 'outcome' ? fieldAt(text, start) : '';
  if (name !== '') return { before: `${name}: `.slice(-contextCharacters), found: text.slice(start, end), after: '' };
  const parts = maskedParts(text, findings);
  return {
    before: parts
      .slice(0, 2 * index + 1)
      .join('')
      .slice(-contextCharacters),
    found: text.slice(start, Math.min(end, start + maxFindingLength)),
    after: parts
      .slice(2 * index + 2)
      .join('')
      .slice(0, contextCharacters),
  };
}
