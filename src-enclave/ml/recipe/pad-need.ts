// Derives from a study's terms how large a hospital's pad book must be. A hospital that runs out waits for a further book, so the
// suggested size is a small multiple of the expected traffic, and not the most that the terms allow (docs/security.md#the-channel).

import { assumedSize } from '../../common/schemas/study/expected-size.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { maxSteps } from './response-limits.ts';
import { allRowsIn, expectedExtent } from './study-course.ts';
import { studyTraffic } from './study-traffic.ts';

/** Returns the numbers of training rows at each hospital for which the size of a pad book is stated. */
export function statedRows({ expected }: StudyTerms): readonly [number, number] {
  const rows = expected?.rows ?? assumedSize.rows;
  return [rows, 10 * rows];
}

/** An allowance for the counts of a study's results, and for three connections, each of which discards up to 4 MiB. */
const reserveBytes = 15e6;
/** An allowance for twenty more short connections, which the linear stage needs if hospitals take turns being online. */
const turnsBytes = 30e6;
/** What one connection discards at most. */
const connectionBytes = 4.2e6;
/** The last mebibyte of a book is not used, and a connection discards at least another. */
const unusableBytes = 2 * 2 ** 20;
/** The terms do not state the length of the model's vectors. It is assumed to be the first number, and never more than the second. */
const [usualWidth, maxWidth] = [768, 8192];
/** The factors on the expected traffic. They allow for a larger vocabulary, and the first also for a restart or a longer last round. */
const margins = { study: 2, linearStage: 1.5 };

const inWholeMegabytes = (bytes: number): number => 1e6 * Math.ceil(bytes / 1e6);

function allowanceOf(terms: StudyTerms): number {
  const { mode, linear } = decodeTerms(terms);
  return reserveBytes + (mode === 'rounds' && linear ? turnsBytes : 0);
}

/** Returns the most that a hospital sends or receives in the study, if it takes part in so many synchronous steps. */
function largestTraffic(terms: StudyTerms, rows: number, steps: number): number {
  const { up, down } = studyTraffic(terms, { steps, rows, tokens: Infinity, width: maxWidth });
  return Math.max(up, down);
}

/** Returns the size of a book that lasts for the largest vocabulary and the longest training that the terms allow. */
export function padBytesAtMost(terms: StudyTerms, rowsPerHospital: number): number {
  const rows = rowsPerHospital * terms.hospitals.length;
  // A round's adapter may be sent again when the round is announced, and a download of SPF's deltas may be interrupted.
  const repeated = (terms.recipe.federation.rounds + 1) * terms.adapterBytes + (terms.deltaBytes ?? 0) / 2;
  return inWholeMegabytes(allowanceOf(terms) + largestTraffic(terms, rows, maxSteps(terms, rows)) + repeated);
}

/** The sizes of a hospital's pad books, in bytes for each direction. They exclude the hidden states of a split study. */
type PadSizes = {
  /** The size to issue, in whole megabytes. */
  readonly suggested: number;
  /** Books that hold less will probably run out. */
  readonly expected: number;
  /** What a hospital should have before it begins the linear stage. */
  readonly toBegin: number;
};

/**
 * @param rows The hospital's training rows.
 * @param tokens The mean length of a row.
 */
export function padSizesOf(
  terms: StudyTerms,
  rows = statedRows(terms)[0],
  tokens = terms.expected?.tokens ?? assumedSize.tokens,
): PadSizes {
  const extent = expectedExtent(terms, { rows, allRows: allRowsIn(terms, rows), tokens, validates: false });
  const trafficIn = (steps: number): number => {
    const { up, down } = studyTraffic(terms, { ...extent, steps, width: usualWidth });
    return Math.max(up, down);
  };
  const traffic = trafficIn(extent.steps);
  const atMost = padBytesAtMost(terms, Math.max(rows, extent.rows / terms.hospitals.length));
  // The books of a simulation are not delivered by hand.
  if (!terms.waitsForPads) return { suggested: atMost, expected: atMost, toBegin: 0 };
  return {
    suggested: Math.min(atMost, inWholeMegabytes(allowanceOf(terms) + margins.study * traffic)),
    expected: traffic + connectionBytes,
    toBegin: Math.min(largestTraffic(terms, extent.rows, 0), margins.linearStage * trafficIn(0)) + unusableBytes,
  };
}
