// Made-up test rows with the logits of a model that is mostly right, and the counts that a hospital makes of them.

import { testCounts, type Counted } from '../../src-enclave/federation/counts/test-counts.ts';
import type { Target } from '../../src-enclave/ml/model/objectives/objective.ts';
import { tagCount } from '../../src-enclave/ml/model/objectives/token-tags.ts';
import { specOf } from '../../src-enclave/common/schemas/tasks/index.ts';
import { evaluatorOf } from '../../src-enclave/ml/tasks/index.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import type { Judgement } from '../../src-enclave/ml/training/evaluation/evaluation.ts';

type ScoredRow = { readonly text: EncodedText; readonly logits: readonly number[] };

export function madeUpRows({ task, labels }: Counted, count: number, seed: number): ScoredRow[] {
  let state = seed;
  const draw = (): number => (state = (state * 48_271 + 11) % 2_147_483_647) / 2_147_483_647;
  const pick = (of: number): number => Math.floor(of * draw() ** 2);
  const scores = (of: number, wanted: readonly number[]): number[] =>
    Array.from({ length: of }, (_, at) => 4 * draw() - 3 + (wanted.includes(at) ? 2.5 : 0));
  const one = (): readonly [Target, number[]] => {
    const { kind } = specOf(task).target;
    if (kind === 'spans') {
      const tags = Array.from({ length: 6 }, () => pick(tagCount(labels.length)));
      return [
        { kind: 'tokens', tags: Int16Array.from(tags) },
        tags.flatMap((tag) => scores(tagCount(labels.length), [tag])),
      ];
    }
    const label = pick(labels.length);
    const several = labels.flatMap((_, at) => (draw() < 0.3 ? at : []));
    return kind === 'class'
      ? [{ kind, label }, scores(labels.length, [label])]
      : [{ kind: 'labels', labels: several }, scores(labels.length, several)];
  };
  return Array.from({ length: count }, () => {
    const [target, logits] = one();
    return { text: { ids: new Int32Array(6), typeIds: new Int32Array(6), target }, logits };
  });
}

export const judged = (counted: Counted, rows: readonly ScoredRow[]): Judgement =>
  evaluatorOf(counted).judge(
    rows.map(({ logits }) => logits),
    rows.map(({ text }) => text),
    null,
  );

export const countsOfRows = (counted: Counted, rows: readonly ScoredRow[]): Uint32Array =>
  testCounts(counted, { texts: rows.map(({ text }) => text), lossRows: rows.length }, { model: judged(counted, rows) });

/** Returns rows of which the first `positives` have the second label. The model misses six of those, and flags two of the others. */
export function binaryRows(positives: number, count: number): ScoredRow[] {
  return Array.from({ length: count }, (_, at) => ({
    text: {
      ids: new Int32Array(6),
      typeIds: new Int32Array(6),
      target: { kind: 'class', label: Number(at < positives) },
    },
    logits: [0, at >= 6 && at < positives + 2 ? 2 : -1],
  }));
}
