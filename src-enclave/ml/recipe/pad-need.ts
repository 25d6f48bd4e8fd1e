// Derives from a study's terms how large a hospital's pad book must be. It assumes the largest vocabulary and the longest training that
// the terms allow, so most studies use much less (docs/explanations/channel.md).

import { assumedSize } from '../../common/schemas/study/expected-size.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { maxSteps } from './response-limits.ts';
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
/** The terms do not state the length of the model's vectors, which is assumed to be at most this. */
const maxWidth = 8192;

/** Returns the most that a hospital sends or receives in the study, if it takes part in so many synchronous steps. */
function largestTraffic(terms: StudyTerms, rows: number, steps: number): number {
  const { up, down } = studyTraffic(terms, { steps, rows, tokens: Infinity, width: maxWidth });
  return Math.max(up, down);
}

/**
 * Returns the size of a book, in bytes for each direction and rounded up to whole megabytes. The hidden states of a split study are not
 * included, because they depend on the length of the texts.
 * @param rowsPerHospital The maximum mean number of training rows of a hospital. It matters only in synchronous training and with many labels.
 */
export function padBytesNeeded(terms: StudyTerms, rowsPerHospital: number): number {
  const rows = rowsPerHospital * terms.hospitals.length;
  // A round's adapter may be sent again when the round is announced, and a download of SPF's deltas may be interrupted.
  const repeated = (terms.rounds + 1) * terms.adapterBytes + (terms.deltaBytes ?? 0) / 2;
  const { mode, linear } = decodeTerms(terms);
  const turns = mode === 'rounds' && linear ? turnsBytes : 0;
  return 1e6 * Math.ceil((reserveBytes + largestTraffic(terms, rows, maxSteps(terms, rows)) + repeated + turns) / 1e6);
}

/** Returns the pads with which a hospital is sure to complete the linear stage. */
export const padBytesToBegin = (terms: StudyTerms, rowsPerHospital: number): number =>
  largestTraffic(terms, rowsPerHospital * terms.hospitals.length, 0);
