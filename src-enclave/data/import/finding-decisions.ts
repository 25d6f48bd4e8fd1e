// What becomes of each finding: as it was decided for it alone, else for its class, else masked. And the findings themselves for
// a steward who looks at them one by one: the only place where words of a row are given out in clear.

import { throwIfCancelled } from '../../base/failure.ts';
import type { DatasetRow, SinglyDecided } from '../../protocol/datasets/dataset.ts';
import type { ImportAnswer } from '../../protocol/datasets/import-steps.ts';
import type { FindingsPage, FindingsRequest } from '../../protocol/datasets/import-view.ts';
import type { MaskAction } from '../../protocol/datasets/masking.ts';
import { specOf, type Task } from '../../protocol/tasks/index.ts';
import type { Finding } from '../identifiers/identifier-class.ts';
import { maskedParts, maskText, maskWithEdits } from '../identifiers/mask-text.ts';
import { LeftWords } from './left-words.ts';
import { readStaging, textHash, textOf, unpackFindings, type Staged, type StagedRow } from './staging.ts';

type Answer = ImportAnswer<'identifiers'>;
type Decision = Answer['decisions'][string];

const fields = ['first', 'second', 'outcome'] as const;
const wordsAround = 80;
const longestFound = 200;

export class FindingDecisions {
  readonly #classes: Answer['decisions'];
  readonly #singly: Answer['findings'];
  /** Rows with a finding that was decided by itself: only theirs are named, which takes a hash of the text. */
  readonly #rows: ReadonlySet<string>;
  readonly #secret: Uint8Array;
  readonly #left: LeftWords;
  #maskedAgain = 0;

  /**
   * @param secret The vault's subkey 'findings': without it nobody can try texts against an id.
   * @param left What a steward saw in masked texts: masked wherever it stands.
   */
  constructor(
    answer: Pick<Answer, 'decisions' | 'findings'> | undefined,
    secret: Uint8Array,
    left: LeftWords = new LeftWords([]),
  ) {
    this.#left = left;
    this.#classes = answer?.decisions ?? {};
    this.#singly = answer?.findings ?? {};
    this.#rows = new Set(Object.keys(this.#singly).map((id) => id.slice(0, id.indexOf('.'))));
    this.#secret = secret;
  }

  /** Whether the row is left out. What was decided for single findings is counted into `singly`. */
  isDropped(row: StagedRow, singly: SinglyDecided): boolean {
    let isDropped = false;
    for (const field of fields.keys()) {
      const single = this.#singlyOf(row, field);
      for (const [index, [name]] of (row.findings[field] ?? []).entries()) {
        const decision = single?.[index];
        if (decision !== undefined) singly[decision]++;
        isDropped ||= (decision ?? this.#classes[name]) === 'drop';
      }
    }
    return isDropped;
  }

  /** How many findings of each class were decided by themselves; of another text than they were seen in, none is. */
  async singlyByClass(staged: Staged, signal?: AbortSignal): Promise<Readonly<Record<string, number>>> {
    const counts: Record<string, number> = {};
    const last = Math.max(-1, ...[...this.#rows].map(Number));
    if (last === -1) return counts;
    for await (const row of readStaging(staged.path, staged.key)) {
      throwIfCancelled(signal);
      if (row.row > last) break;
      for (const field of fields.keys())
        for (const [index, [name]] of (row.findings[field] ?? []).entries())
          if (this.#singlyOf(row, field)?.[index] !== undefined) counts[name] = (counts[name] ?? 0) + 1;
    }
    return counts;
  }

  masked(row: StagedRow, task: Task): Omit<DatasetRow, 'part'> {
    const { first, second, outcome, person, stored, year, group } = row;
    const { text, edits } = maskWithEdits(first, this.#decided(row, 0, first));
    return {
      first: text,
      second: second === null ? null : this.#mask(row, 1, second),
      outcome: specOf(task).target.offsets?.moved(outcome, edits) ?? this.#mask(row, 2, outcome),
      person,
      ...(stored === undefined ? {} : { stored }),
      year,
      group,
    };
  }

  #mask(row: StagedRow, field: number, text: string): string {
    return maskText(text, this.#decided(row, field, text));
  }

  /** A text as it is kept, and where it goes on behind each mask: there, and in the text that was read. */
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
    const single = this.#singlyOf(row, field);
    const decided = unpackFindings(row.findings[field] ?? []).map((finding, index) => ({
      ...finding,
      action: actionOf(single?.[index] ?? this.#classes[finding.class]),
    }));
    const again = this.#left.in(text, decided);
    if (again.length === 0) return decided;
    this.#maskedAgain += again.length;
    return [...decided, ...again].toSorted((left, right) => left.start - right.start);
  }

  /** How often what a steward saw was masked, in the rows that were masked so far. */
  get maskedAgain(): number {
    return this.#maskedAgain;
  }

  hashOf(row: StagedRow, field: number): string {
    return textHash(this.#secret, row, field);
  }

  /** By the place of the finding; null where none of the row was decided by itself. */
  #singlyOf(row: StagedRow, field: number): readonly (Decision | undefined)[] | null {
    if (!this.#rows.has(String(row.row))) return null;
    return this.#idsOf(row, field).map((id) => this.#singly[id]);
  }

  #idsOf(row: StagedRow, field: number): readonly string[] {
    const found = row.findings[field] ?? [];
    if (found.length === 0) return [];
    const text = this.hashOf(row, field);
    return found.map(([, start, end]) => `${row.row}.${field}.${start}-${end}.${text}`);
  }

  /** The next findings of a class, each in clear, with every other around it masked. */
  async page(staged: Staged, { class: wanted, after, most }: FindingsRequest, signal?: AbortSignal) {
    const findings: FindingsPage['findings'] = [];
    const firstRow = after === null ? 0 : Number(after.slice(0, after.indexOf('.')));
    let isPast = after === null;
    for await (const row of readStaging(staged.path, staged.key)) {
      throwIfCancelled(signal);
      if (row.row < firstRow) continue;
      // What was shown last is gone when the texts changed: the next row is the next one then.
      isPast ||= row.row > firstRow;
      for (const [field, name] of fields.entries()) {
        const ids = this.#idsOf(row, field);
        for (const [index, id] of ids.entries()) {
          const found = row.findings[field]?.[index];
          if (found !== undefined && isPast && (wanted === null || found[0] === wanted)) {
            if (findings.length === most) return { findings, hasMore: true };
            const single = this.#singly[id];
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

/** A row with a dropped finding is not kept at all: where it is shown, it is masked. */
function actionOf(decision: Decision | undefined): MaskAction {
  return decision === undefined || decision === 'drop' ? 'mask' : decision;
}

function inContext(row: StagedRow, field: number, index: number) {
  const text = textOf(row, field);
  const findings = unpackFindings(row.findings[field] ?? []);
  const { start = 0, end = 0 } = findings[index] ?? {};
  const parts = maskedParts(text, findings);
  return {
    before: parts
      .slice(0, 2 * index + 1)
      .join('')
      .slice(-wordsAround),
    found: text.slice(start, Math.min(end, start + longestFound)),
    after: parts
      .slice(2 * index + 2)
      .join('')
      .slice(0, wordsAround),
  };
}
