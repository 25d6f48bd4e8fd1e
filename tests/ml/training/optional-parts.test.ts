// The two parts that a linear stage fits only for some tasks: the head that starts from descriptions, and the overlap of a pair.

import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { wordHeadOf, wordTensors } from '../../../src-enclave/ml/model/adapters/word-file.ts';
import { wordLogits } from '../../../src-enclave/ml/model/heads/word-head.ts';
import { classOf, classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { fitLinearStage } from '../../../src-enclave/ml/training/linear/fit-linear.ts';
import { LinearSite } from '../../../src-enclave/ml/training/linear/text-site.ts';
import { initialAdapter, linearTask, shapes, toyEncoder } from '../../support/linear-rows.ts';

describe('a description', () => {
  const width = 64;
  /** Only the first of a row's features depends on its label, and 30 rows are too few to single it out. */
  const vectorOf = (text: EncodedText): Float32Array => {
    const random = createRandom(text.ids[0] ?? 0, 'vector');
    return Float32Array.from({ length: width }, (_, at) => random.normal() + (at === 0 ? 3 * classOf(text) : 0));
  };
  const encoder = { width, vectors: (texts: readonly EncodedText[]) => Promise.resolve(texts.map(vectorOf)) };
  const train = Array.from({ length: 30 }, (_, row) => ({
    ids: [row],
    typeIds: [],
    target: classTarget(Number(row % 3 === 0)),
  }));

  /** Returns the fitted weights of "yes". @param direction The described weight of the first feature. */
  async function fittedWeights(direction: number, describedLabels: readonly string[], revision: 2 | 4 = 4) {
    const values = new Float32Array(2 * width);
    // An undescribed label keeps its random weights, which must not count.
    values.fill(0.1, 0, width).set([direction], width);
    const initial = new Map([...initialAdapter(shapes.binary), ['weight', { shape: [2, width], values }]]);
    const shape = { ...shapes.binary, revision };
    const fit = fitLinearStage({ ...linearTask(shape), describedLabels }, initial, false);
    const { model } = await new LinearSite({ ...shape, train, encoder }).run(fit);
    return expectDefined(model.adapter.get('weight'), 'weight').values.slice(width);
  }
  const shareOfFirst = (weights: Float32Array): number => (weights[0] ?? 0) / Math.hypot(...weights);

  it('steers the head’s weights towards the finding', async () => {
    expect(shareOfFirst(await fittedWeights(1, []))).toBeLessThan(0.85);
    expect(shareOfFirst(await fittedWeights(1, ['yes']))).toBeGreaterThan(0.9);
  });

  it('is dropped if cross-validation shows that it misleads', async () => {
    expect(await fittedWeights(-1, ['yes'])).toEqual(await fittedWeights(-1, []));
  });
});

describe('the overlap of a pair', () => {
  /** Each question has a word of its own, so no vocabulary can tell whether both ask about the same thing. */
  const pairOf = (row: number): EncodedText => {
    const random = createRandom(row, 'pair');
    const [own, other] = [0, 1].map(() => Array.from({ length: 8 }, () => 'bcdfghklmn'[random.integer(10)]).join(''));
    const source = [`what causes ${own}`, `causes of ${row % 2 ? own : other}`];
    return { ids: [row], typeIds: [], source, target: classTarget(row % 2) };
  };
  const pairs = Array.from({ length: 100 }, (_, row) => pairOf(row));
  const encoder = {
    ...toyEncoder,
    vectors: (texts: readonly EncodedText[]) =>
      toyEncoder.vectors(
        texts.map((text) => ({ ...text, target: classTarget(0) })),
        {},
      ),
  };
  const fitWith = (revision: 2 | 4) =>
    new LinearSite({ ...shapes.binary, revision, train: pairs.slice(0, 60), encoder }).run(
      fitLinearStage({ ...linearTask(shapes.binary), isPair: true }, initialAdapter(shapes.binary), true),
    );

  it('classifies pairs with unseen words, also after it was saved', async () => {
    const { model } = await fitWith(4);
    const words = expectDefined(
      wordHeadOf(wordTensors(expectDefined(model.words ?? undefined, 'words')), 2) ?? undefined,
      'saved words',
    );
    const test = pairs.slice(60);
    const said = test.map(({ source = [] }) => wordLogits(words, source)).map(([no = 0, yes = 0]) => Number(yes > no));
    expect(said).toEqual(test.map(classOf));
  });

  it('is refused by a hospital whose terms do not have it', async () => {
    await expect(fitWith(2)).rejects.toMatchObject({ code: 'message-invalid' });
  });
});
