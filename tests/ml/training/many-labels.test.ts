import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { vectorOf } from '../../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { dot, sumBy } from '../../../src-enclave/common/base/sums.ts';
import { wordHeadOf, wordTensors } from '../../../src-enclave/ml/model/adapters/word-file.ts';
import { poolWindows } from '../../../src-enclave/ml/model/heads/window-pooling.ts';
import { plusWords, wordLogits } from '../../../src-enclave/ml/model/heads/word-head.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { addTo } from '../../../src-enclave/security/secagg/masks.ts';
import { evaluatorOf } from '../../../src-enclave/ml/tasks/index.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { fitLinearStage } from '../../../src-enclave/ml/training/linear/fit-linear.ts';
import { fitParts } from '../../../src-enclave/ml/training/linear/fit-parts.ts';
import { openHeadKernel } from '../../../src-enclave/ml/training/linear/many-labels/head-kernel.ts';
import { bitsFor, pack, unpack } from '../../../src-enclave/ml/training/linear/many-labels/packed-counts.ts';
import { selectTerms } from '../../../src-enclave/ml/training/linear/many-labels/select-terms.ts';
import { maxSparseSumBytes } from '../../../src-enclave/ml/training/linear/many-labels/sizes.ts';
import { describeRows } from '../../../src-enclave/ml/training/linear/parts.ts';
import { packModel, unpackModel } from '../../../src-enclave/ml/training/linear/published-model.ts';
import { LinearSite } from '../../../src-enclave/ml/training/linear/text-site.ts';
import { codedRows, wordOf } from '../../support/coded-rows.ts';
import { adapterLogits, initialAdapter, linearTask, toyEncoder, width } from '../../support/linear-rows.ts';
import { asWordHead } from '../../../src-enclave/ml/training/linear/saved-form.ts';

const space = { classes: 35, isMultiLabel: true, revision: 5 } as const;
const rows = codedRows(space.classes, 300).map((row, at) => ({ ...row, person: `p${at % 240}` }));

async function wordsOf(train: readonly EncodedText[], change: { classes?: number; revision?: 4 } = {}) {
  const own = { ...space, ...change };
  const { outputs, parts } = await new LinearSite({ ...own, train }).run(
    fitParts({ ...own, parts: ['words'], width: 0, hasFolds: false }),
  );
  return asWordHead(outputs, parts);
}

it('adds packed counts without carries', () => {
  const property = fc.property(
    fc.integer({ min: 1, max: 2 ** 31 - 1 }),
    fc.array(fc.nat()),
    fc.nat(30),
    (large, drawn, shift) => {
      const max = Math.max(1, large >> shift);
      const [first, bits] = [Int32Array.from(drawn, (count) => count % max), bitsFor(max)];
      const other = pack(
        first.map((count) => max - count),
        bits,
      );
      const total = pack(first, bits).map((word, at) => word + (other[at] ?? 0));
      expect(unpack(total, bits, first.length)).toEqual(first.map(() => max));
    },
  );
  fc.assert(property, { seed: 1 });
});

it.each([1, 2, 701])('computes the head of a text with %i windows as plain loops do', async (count) => {
  const [random, features, labels] = [createRandom(1, 'kernel'), 30, 5];
  const draw = (length: number) => Float32Array.from({ length }, () => random.normal());
  const heads = Array.from({ length: labels }, () => [...draw(features + 1)]);
  const windows = Array.from({ length: count }, () => [...draw(features), 1]);
  const { logits, shares } = poolWindows(
    Float64Array.from(windows.flatMap((one) => heads.map((head) => dot(head, one)))),
    labels,
  );
  const model = (await openHeadKernel(features, labels))(Float32Array.from(heads.flat()));
  const scored = model.score(
    windows.map((one) => ({ places: new Int32Array(0), values: Float32Array.from(one.slice(0, -1)) })),
  );
  expect([...scored.logits]).toEqual(Array.from(logits, (logit) => expect.closeTo(logit, 4)));
  scored.addGradient(Float64Array.from(heads, (_, label) => 1000 * (label - 1)));
  const expected = heads.flatMap((head, label) =>
    head.map((_, feature) =>
      sumBy(windows, (one, at) => 1000 * (label - 1) * (shares[at * labels + label] ?? 0) * (one[feature] ?? 0)),
    ),
  );
  expect([...model.gradient()]).toEqual(expected.map((value) => expect.closeTo(value, -0.3)));
});

it.each(['multi-label', 'classification'] as const)(
  'learns %s with the same bits at one site and at three',
  async (task) => {
    const shape = { ...space, isMultiLabel: task === 'multi-label' };
    const asTask = (row: EncodedText): EncodedText => {
      const label = (row.ids[0] ?? 0) % space.classes;
      return shape.isMultiLabel ? row : { ...row, source: [wordOf(label)], target: classTarget(label) };
    };
    const siteOf = (own: readonly EncodedText[]) =>
      new LinearSite({ ...shape, train: own.map(asTask), encoder: toyEncoder });
    const stage = () => fitLinearStage(linearTask(shape), initialAdapter(shape), true);
    const { model, baseline } = await siteOf(rows).run(stage());

    const [sites, fit] = [[0, 1, 2].map((site) => siteOf(rows.filter((_, at) => at % 3 === site))), stage()];
    let next = fit.next();
    while (next.done !== true) {
      const total = new Uint32Array(next.value.length);
      expect(total.byteLength).toBeLessThanOrEqual(maxSparseSumBytes({ outputs: space.classes, width, words: true }));
      for (const site of sites) addTo(total, await site.contribute(next.value, {}));
      next = fit.next(total);
    }
    expect(unpackModel(packModel(next.value.model, next.value.baseline), space.classes)).toEqual({
      ...model,
      baseline,
      isComplete: true,
    });

    const test = codedRows(space.classes, 200, 5000).map(asTask);
    const logits = test.map((text) => plusWords(adapterLogits(model.adapter, text), model.words, text.source));
    const { metrics } = evaluatorOf({ task, labels: linearTask(shape).labels }).judge(logits, test, model.decision);
    expect(metrics.microF1 ?? metrics.accuracy).toBeGreaterThan(0.75);
  },
);

describe('the terms of a label', () => {
  it('are those that dense weights select', async () => {
    const [{ sparse, terms }, dense] = [await wordsOf(rows), await wordsOf(rows, { revision: 4 })];
    const { starts, labels } = expectDefined(sparse, 'sparse weights');
    const cells = [...terms.keys()].flatMap((term) =>
      Array.from(labels.subarray(starts[term], starts[term + 1]), (label) => term * space.classes + label),
    );
    expect(cells.length).toBeGreaterThan(space.classes);
    expect(cells).toEqual([...dense.weight.keys()].filter((at) => dense.weight[at] !== 0));
  });

  it('have the same weights among 2,000 labels', async () => {
    const [few, many, text] = [await wordsOf(rows), await wordsOf(rows, { classes: 2000 }), [wordOf(30)]];
    expect(wordLogits(few, text)[30]).toBeGreaterThan(0);
    expect(wordLogits(many, text).subarray(0, space.classes)).toEqual(wordLogits(few, text));
  });

  it.each([
    [4, false],
    [5, true],
  ])('exist for twenty letters of %i people: %s', async (people, exist) => {
    const theirs = rows.slice(0, 20).map((row, at): EncodedText => ({
      ...row,
      person: `rare${at % people}`,
      source: [wordOf(1)],
      target: { kind: 'labels', labels: [35] },
    }));
    expect((await wordsOf([...rows, ...theirs], { classes: 36 })).sparse?.labels.includes(35)).toBe(exist);
  });

  it('are the same if the counts take several sums', async () => {
    const site = new LinearSite({ ...space, train: rows });
    const { counts, people, vocabularies } = await site.run(
      describeRows({ ...space, parts: ['words'], width: 0, hasFolds: true }),
    );
    const small = expectDefined(vocabularies[0], 'vocabulary');
    // Terms that no text has fill the blocks.
    const padded = (values: Float32Array) => Float32Array.from({ length: 100_000 }, (_, at) => values[at] ?? 2 ** 24);
    const [terms, idf] = [padded(small.terms), padded(small.idf)];
    const large = {
      ...small,
      terms,
      idf,
      tensors: [
        ['words/terms', vectorOf(terms)],
        ['words/idf', vectorOf(idf)],
      ] as const,
    };
    const select = (vocabulary: typeof small) => selectTerms(vocabulary, { ...counts, people }, 6);
    const first = select(large).next();
    expect(first.done !== true && first.value.tensors.get('block/labels')?.values.length).toBeLessThan(space.classes);
    expect(await site.run(select(large))).toEqual(await site.run(select(small)));
  });
});

it.each(['starts', 'labels'])('refuses a word head with damaged %s', async (name) => {
  const tensors = wordTensors(await wordsOf(rows));
  expect(wordHeadOf(tensors, space.classes)).not.toBeNull();
  tensors.get(name)?.values.fill(1e6, 1, 2);
  expect(wordHeadOf(tensors, space.classes)).toBeNull();
});

it.each(['block/labels', 'block/bits', 'block/layers', 'words/starts', 'words/places'])(
  'refuses a request with invalid %s',
  async (name) => {
    const [site, fit] = [
      new LinearSite({ ...space, train: rows }),
      fitParts({ ...space, parts: ['words'], width: 0, hasFolds: false }),
    ];
    let next = fit.next();
    while (next.done !== true && !next.value.tensors.has(name)) next = fit.next(await site.contribute(next.value, {}));
    if (next.done === true) throw new Error('no request has this tensor');
    next.value.tensors.get(name)?.values.fill(1e6, 0, 1);
    await expect(site.contribute(next.value, {})).rejects.toMatchObject({ code: 'message-invalid' });
  },
);
