// Corrects the shape that Platt scaling assumes. A code is often either named in a letter or not, so its logits form two clusters, and one
// sigmoid cannot follow both. All labels share one rising curve, which is fitted by centred isotonic regression (Oron and Flournoy 2017,
// arXiv 1701.05964) on the scale of logits. It rises strictly, so it changes no ranking.

import { expectDefined } from '../../../common/base/expect.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { sigmoid } from '../../model/objectives/label-set.ts';
import type { CalibrationCurve } from '../../../common/schemas/results/decision.ts';
import type { Histogram } from './evaluation.ts';

/** Every point rests on at least this many positives and as many negatives. */
const minOutcomes = 30;

/** Returns the curve's straight pieces. The first and the last continue without end. */
export const piecesOf = (curve: CalibrationCurve) =>
  curve.slice(1).map(([nextX, nextY], at) => {
    const [x, y] = expectDefined(curve[at], 'point');
    return { x, y, slope: (nextY - y) / (nextX - x) };
  });

/** Returns the function that maps a Platt-scaled logit to the calibrated one. Without a curve it is the identity. */
export function alongCurve(curve: CalibrationCurve | undefined): (logit: number) => number {
  const pieces = piecesOf(curve ?? []);
  return (logit) => {
    let at = 0;
    while (logit > (pieces[at + 1]?.x ?? Infinity)) at++;
    const piece = pieces[at];
    return piece ? piece.y + piece.slope * (logit - piece.x) : logit;
  };
}

type Block = { readonly cases: number; readonly others: number; readonly total: number };

const merged = (one: Block, other: Block): Block => ({
  cases: one.cases + other.cases,
  others: one.others + other.others,
  total: one.total + other.total,
});
const isSmall = ({ cases, others }: Block): boolean => Math.min(cases, others) < minOutcomes;
const logOddsOf = ({ cases, others }: Block): number => Math.log(cases / others);

/** Pools adjacent blocks until each is large enough and has higher odds than the one before. */
function pooled(blocks: readonly Block[]): readonly Block[] {
  const kept: Block[] = [];
  for (const [at, next] of blocks.entries()) {
    let block = next;
    for (let last = kept.at(-1); last !== undefined; last = kept.at(-1)) {
      const isApart = isSmall(block) ? at < blocks.length - 1 : logOddsOf(block) > logOddsOf(last) + 0.01;
      if (isApart && !isSmall(last)) break;
      block = merged(last, block);
      kept.pop();
    }
    kept.push(block);
  }
  return kept;
}

/** Fits the curve on the Platt-scaled logits of all labels. Returns undefined unless it fits clearly better than they do (BIC). */
export function fitCurve(logits: Histogram): CalibrationCurve | undefined {
  const blocks = [...Map.groupBy(logits, ({ score }) => Math.floor(2 * Math.max(-12, Math.min(12, score))))]
    .toSorted(([a], [b]) => a - b)
    .map(([, own]) => ({
      cases: sumBy(own, ({ isCase, rows }) => (isCase ? rows : 0)),
      others: sumBy(own, ({ isCase, rows }) => (isCase ? 0 : rows)),
      total: sumBy(own, ({ score, rows }) => score * rows),
    }));
  const curve = pooled(blocks).map((one): [number, number] => [one.total / (one.cases + one.others), logOddsOf(one)]);
  if (curve.length < 3) return undefined;
  const lossWith = (map: (logit: number) => number): number =>
    sumBy(logits, ({ score, isCase, rows }) => -rows * Math.log(sigmoid(isCase ? map(score) : -map(score))));
  const gain = lossWith((logit) => logit) - lossWith(alongCurve(curve));
  return gain > (curve.length / 2) * Math.log(sumBy(blocks, ({ cases }) => cases)) ? curve : undefined;
}
