// Checks a hospital's pad books against the study's terms before any of them is used.

import { setTimeout as pause } from 'node:timers/promises';
import { sumBy } from '../../common/base/sums.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { padUseOf, padWantedCode } from '../../common/schemas/study/pad-use.ts';
import { summedStageOf } from '../../common/schemas/study/study.ts';
import { padSizesOf } from '../../ml/recipe/pad-need.ts';
import { formatBytes, formatCount } from '../../reports/format.ts';
import { booksIn, type ShelvedBook } from '../../security/channel/pad-shelf.ts';
import { ownerOf } from './hospital-link.ts';
import type { Opened } from './open-study-resources.ts';

/** A book of the stated size still counts as large enough after one connection, such as that for the feasibility counts. */
const toleranceBytes = 2e6;
const lookEveryMs = 2000;

const leftIn = (books: readonly ShelvedBook[]): number => sumBy(books, ({ left }) => Math.min(left.send, left.receive));

const sayShort = (left: number, needed: number, what: string): string =>
  `The pad book has ${formatBytes(left)} left, but ${what} may need ${formatBytes(needed)}.`;

/** Returns the sizes of pad books for this hospital's own rows. */
export function ownPadSizes({ invitation, model: { train } }: Pick<Opened, 'invitation' | 'model'>) {
  if (train.length === 0) return padSizesOf(invitation.terms);
  return padSizesOf(invitation.terms, train.length, sumBy(train, ({ ids }) => ids.length) / train.length);
}

/**
 * Reports how long the pads will last. Running out within the linear stage could make the whole study abandon it, so a hospital with too
 * few waits for another book first. With a book that no study office issued it declines that stage instead, because nobody would
 * deliver another.
 * @throws As `booksIn` does, and the signal's reason.
 */
export async function* checkPadSupply(
  { invitation, job, folder, model }: Opened,
  signal: AbortSignal,
): AsyncGenerator<HospitalEvent> {
  const [{ terms, validates }, { padFolder }] = [invitation, job];
  // A virtual hospital, which is assigned its rows, gets a new book whenever it needs one.
  if (terms.channel !== 'pad' || padFolder === null || job.data.rows !== null) return;
  const readBooks = async () => await booksIn(padFolder, ownerOf(invitation));
  const books = await readBooks();
  const isIssued = books.some(({ book }) => book.owner !== undefined);
  let left = leftIn(books);
  const hasStage = summedStageOf(terms) !== undefined;
  const hasTrained = (await folder.earlierEvents()).some(({ event }) => event.kind === 'published');
  const isBeginning = !validates && !hasTrained && (await folder.linear.read()) === null;

  const sizes = ownPadSizes({ invitation, model });
  const toBegin = hasStage && isBeginning ? sizes.toBegin : 0;
  if (isIssued && left < toBegin) {
    const message = `${sayShort(left, toBegin, 'the study’s first stage')} Ask the study office for another pad book.`;
    const pad = { kind: 'small', neededBytes: sizes.suggested } as const;
    yield { kind: 'offline', code: padWantedCode, message, sinceMs: Date.now(), retryInMs: lookEveryMs, pad };
    while ((left = leftIn(await readBooks())) < toBegin) {
      await pause(lookEveryMs, undefined, { signal }).catch(() => {});
      signal.throwIfAborted();
    }
  }

  const { bytes, each } = padUseOf(terms);
  const count = Math.floor(left / bytes);
  if (terms.recipe.federation.mode !== 'split')
    yield {
      kind: 'status',
      message: `The pad book has enough one-time pads for about ${formatCount(count)} ${each}${count === 1 ? '' : 's'} at ${formatBytes(bytes)} in each direction. Each new connection uses about 1 MB more.`,
    };
  if (!isBeginning || (left >= toBegin && left + toleranceBytes >= sizes.expected)) return;
  const needed = sizes.suggested;
  // Nothing can replace the linear extractor, so its stage is attempted anyway.
  const declines = (!terms.waitsForPads || left < toBegin) && hasStage && terms.recipe.form === undefined;
  if (declines) folder.declineLinearStage();
  const outcome = declines
    ? 'This hospital therefore declines the linear stage. If that stage is still to come, the whole study trains without it and may be much less accurate.'
    : 'Ask the study office for another pad book in time. This hospital waits if it runs out.';
  const note = { code: declines ? 'pad-book-declines' : 'pad-book-small', args: { left, needed } };
  yield {
    kind: 'warning',
    code: 'pad-book-small',
    message: `${sayShort(left, needed, 'this study')} ${outcome}`,
    note,
  };
}
