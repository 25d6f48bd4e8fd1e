// Pure functions that derive what the Trust page shows about a pad book from its record.

import { belongsTo, type PadBookRecord, type StudyView } from '../../../src-main/contract/index.ts';
import type { MeterProps } from '../../components/meter.tsx';
import type { NoteTone } from '../../components/note.tsx';
import type { TagTone } from '../../components/tag.tsx';

export type PadState = PadBookRecord['state'];

export function padName({ id }: Pick<PadBookRecord, 'id'>): string {
  return `PB-${id.slice(0, 8)}`;
}

/** Returns the book that a hospital agreed with, and the others that were issued to it for the same study, oldest first. */
export function booksOfStudy(books: readonly PadBookRecord[], { agreement, termsHash, hospital }: StudyView) {
  return books
    .filter((book) => book.id === agreement?.padBook || belongsTo(book, { termsHash, hospital }))
    .toSorted((one, other) => one.createdAt.localeCompare(other.createdAt));
}

/** Returns the book that the study is using or, between connections, the one with the most pads left. */
export function currentBook(books: readonly PadBookRecord[]): PadBookRecord | undefined {
  const leftIn = (book: PadBookRecord): number => padWays(book)[0]?.leftBytes ?? 0;
  return books.find(({ state }) => state === 'in-use') ?? books.toSorted((a, b) => leftIn(b) - leftIn(a))[0];
}

const losses = ['pad-skipped', 'pad-restored'] as const;
/** An event that wasted part of a pad book, as reported in a study's warnings. */
export type PadLoss = { readonly code: (typeof losses)[number]; readonly atMs: number };

export function lastLoss({ id }: Pick<PadBookRecord, 'id'>, studies: readonly StudyView[]): PadLoss | null {
  const told = studies
    .filter(({ agreement }) => agreement?.padBook === id)
    .flatMap(({ progress }) => progress.warnings)
    .flatMap(({ code, atMs }): PadLoss[] =>
      losses.filter((known) => known === code).map((known) => ({ code: known, atMs })),
    );
  return told.toSorted((a, b) => b.atMs - a.atMs)[0] ?? null;
}

type PadWay = {
  readonly way: 'send' | 'receive';
  readonly leftBytes: number;
  readonly tone: NonNullable<MeterProps['tone']>;
};

/** Returns the bytes left in each direction, with the one that runs out first at the front. Returns nothing if the book cannot be read. */
export function padWays({ leftToSend, leftToReceive, halfBytes }: PadBookRecord): readonly PadWay[] {
  if (leftToSend === null || leftToReceive === null) return [];
  const tone = (left: number): PadWay['tone'] => (left === 0 ? 'danger' : left < halfBytes / 10 ? 'caution' : 'accent');
  const send: PadWay = { way: 'send', leftBytes: leftToSend, tone: tone(leftToSend) };
  const receive: PadWay = { way: 'receive', leftBytes: leftToReceive, tone: tone(leftToReceive) };
  return leftToReceive < leftToSend ? [receive, send] : [send, receive];
}

/** Drops the unit from `part` if `whole` has the same one, so that a sentence reads "20.6 of 32 GB". */
export function withoutUnitOf(part: string, whole: string): string {
  const [unit] = /\s\S+$/.exec(whole) ?? [];
  return unit !== undefined && part.endsWith(unit) ? part.slice(0, -unit.length) : part;
}

/** Returns how many rounds the bytes suffice for, rounded down to three significant digits so that the estimate never promises too much. */
export function roundsOf(leftBytes: number, roundBytes: number): number {
  const rounds = Math.floor(leftBytes / roundBytes);
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(Math.max(1, rounds))) - 2);
  return Math.floor(rounds / unit) * unit;
}

export const padTags: Readonly<Record<PadState, TagTone>> = {
  ready: 'neutral',
  low: 'caution',
  empty: 'danger',
  'in-use': 'accent',
  missing: 'caution',
  damaged: 'danger',
  cloned: 'danger',
};

/** The tone of the note shown for each state of a pad book. A book that is ready has no note. */
export const padNotes: Readonly<Record<Exclude<PadState, 'ready'>, NoteTone>> = {
  low: 'caution',
  empty: 'danger',
  'in-use': 'info',
  missing: 'caution',
  damaged: 'danger',
  cloned: 'danger',
};
