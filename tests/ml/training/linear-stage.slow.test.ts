// The linear stage: its baseline agrees with scikit-learn, its result does not depend on how rows are divided among sites, and its
// vocabulary holds no identifier and no rare word.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import {
  countTerms,
  plusWords,
  termCounts,
  wordLogits,
  wordsOf,
} from '../../../src-enclave/ml/model/heads/word-head.ts';
import { classOf, classTarget, labelsOf } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { addTo } from '../../../src-enclave/security/secagg/masks.ts';
import { evaluatorOf } from '../../../src-enclave/ml/tasks/index.ts';
import { softmax } from '../../../src-enclave/common/base/softmax.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { foldsOf } from '../../../src-enclave/ml/training/evaluation/folds.ts';
import {
  canImprove,
  chooseAgain,
  chooseModel,
  chooseOnCurrentRows,
} from '../../../src-enclave/ml/training/linear/choose-model.ts';
import { fitLinearStage, type KeptModel } from '../../../src-enclave/ml/training/linear/fit-linear.ts';
import { fitParts } from '../../../src-enclave/ml/training/linear/fit-parts.ts';
import { fitVocabularies, maxSumBytes } from '../../../src-enclave/ml/training/linear/fit-vocabulary.ts';
import { packModel, unpackModel } from '../../../src-enclave/ml/training/linear/published-model.ts';
import { keyedPermutation } from '../../../src-enclave/ml/training/linear/site-terms.ts';
import { LinearSite } from '../../../src-enclave/ml/training/linear/text-site.ts';
import { bucketCount, encodeSums, sum, type Fit } from '../../../src-enclave/ml/training/linear/sums.ts';
import {
  adapterLogits,
  initialAdapter,
  linearRows,
  linearTask,
  shapes,
  toyEncoder,
  width,
} from '../../support/linear-rows.ts';
import type { Shape } from '../../support/linear-rows.ts';
import { fittedWordHead, labelledText } from '../../support/word-models.ts';
import { asWordHead } from '../../../src-enclave/ml/training/linear/saved-form.ts';
import { judgeWords } from '../../../src-enclave/ml/training/evaluation/baseline.ts';
import { mixOf, priorOffsets } from '../../../src-enclave/ml/training/linear/label-prior.ts';
import { offsetsByHospital, ownLabelOffsets } from '../../../src-enclave/ml/training/linear/site-intercepts.ts';

const termKey = Buffer.alloc(32, 'hospitals');
const siteOf = (shape: Shape, train: readonly EncodedText[], validation: readonly EncodedText[] = []) =>
  new LinearSite({ ...shape, train, validation, encoder: toyEncoder });
const stageOf = (shape: Shape, countsWords = true) =>
  fitLinearStage(linearTask(shape), initialAdapter(shape), countsWords);

async function overSites<Result>(sites: readonly LinearSite[], fit: Fit<Result>, maxBytes: number): Promise<Result> {
  let next = fit.next();
  while (next.done !== true) {
    const total = new Uint32Array(next.value.length);
    expect(total.byteLength).toBeLessThanOrEqual(maxBytes);
    for (const site of sites) addTo(total, await site.contribute(next.value, {}));
    next = fit.next(total);
  }
  return next.value;
}

function metricsOf(shape: Shape, { model: { adapter, words, decision } }: KeptModel, named = 0.9) {
  const test = linearRows(shape, 300, 5000, named);
  const { labels } = linearTask(shape);
  const logits = test.map((text) => plusWords(adapterLogits(adapter, text), words, text.source));
  const task = shape.isMultiLabel ? 'multi-label' : 'classification';
  return evaluatorOf({ task, labels }).judge(logits, test, decision).metrics;
}

describe.each([shapes.binary, shapes['multi-label'], { ...shapes['multi-label'], revision: 5 as const }])(
  'hospitals with different prevalences (multi-label: $isMultiLabel, revision $revision)',
  (shape) => {
    const rowsAt = (letterhead: string, positives: number): EncodedText[] => {
      const all = linearRows(shape, 1000, 1000 * positives, 0.5);
      const where = (isCase: boolean) => all.filter((text) => labelsOf(text).includes(1) === isCase);
      return [...where(true).slice(0, positives), ...where(false).slice(0, 200 - positives)].map((text) => ({
        ...text,
        source: [`${letterhead} ${text.source?.[0]}`],
      }));
    };

    it('cause the model to learn their letterheads only without intercepts', async () => {
      const letterheadLogit = async (hasIntercepts: boolean): Promise<number> => {
        const own = { ...shape, hasIntercepts };
        const sites = [rowsAt('general', 10), rowsAt('surgery', 20), rowsAt('referral', 120)].map((rows) =>
          siteOf(own, rows),
        );
        const { model, facts } = await overSites(sites, stageOf(own), Infinity);
        const logitOf = (letterhead: string): number =>
          wordLogits(expectDefined(model.words, 'words'), [
            `${letterhead} pain fever cough rash nausea chest head back`,
          ])[1] ?? 0;
        return (logitOf('referral') - logitOf('general')) * (facts.scales[shape.isMultiLabel ? 1 : 0] ?? 0);
      };
      expect(await letterheadLogit(false)).toBeGreaterThan(2);
      expect(Math.abs(await letterheadLogit(true))).toBeLessThan(0.7);
    });

    it('get the same linear stage and offsets from the server of a split study', async () => {
      const own = { ...shape, hasIntercepts: true };
      const hospitals = {
        general: rowsAt('general', 10),
        usual: rowsAt('usual', 65),
        referral: rowsAt('referral', 120),
      };
      const all = Object.entries(hospitals).flatMap(([hospital, rows]) => rows.map((row) => ({ ...row, hospital })));
      const sites = Object.values(hospitals).map((rows) => siteOf(own, rows));
      const apart = await overSites(sites, stageOf(own), Infinity);
      expect((await overSites([siteOf(own, all)], stageOf(own), Infinity)).model).toEqual(apart.model);
      const offsets = priorOffsets(mixOf(all, shape.classes).prior, 'plain');
      const byHospital = offsetsByHospital(offsets, all, own);
      expect([...byHospital.keys()]).toEqual(['general', 'referral']);
      expect(byHospital.get('referral')).toEqual(
        Float32Array.from(ownLabelOffsets([...offsets], hospitals.referral, own)),
      );
    });

    it('fine-tune with an intercept only if the difference is clear', () => {
      const offsets = (shape.isMultiLabel ? [1 / 3, 1 / 3, 1 / 3] : [0.75, 0.25]).map((share) => Math.log(share) / 2);
      const added = [55, 120, 0].map(
        (positives) =>
          (ownLabelOffsets(offsets, rowsAt('', positives), { hasIntercepts: true })[1] ?? 0) - (offsets[1] ?? 0),
      );
      expect(added).toEqual([0, expect.closeTo(Math.log(4.5), 2), expect.closeTo(-2.5, 6)]);
    });
  },
);

describe('the word-count baseline', () => {
  const evaluator = evaluatorOf({ task: 'classification', labels: ['no', 'yes'] });
  const judged = async (rows: readonly EncodedText[]) =>
    (await judgeWords({ train: rows.slice(0, 200), test: rows.slice(200), evaluator }, {}))?.metrics;

  it('compares the two texts of a pair', async () => {
    const pairs = linearRows(shapes.binary, 300).map((text, row) => ({
      ...text,
      source: [`what causes x${row}`, `causes of x${classOf(text) === 1 ? row : 7 * row + 1000}`],
    }));
    expect((await judged(pairs))?.accuracy).toBe(1);
  });

  it('weighs the parts of words that are too rare for the vocabulary', async () => {
    const drugs = linearRows(shapes.binary, 300).map((text, row) => ({
      ...text,
      source: [`given ${row}${classOf(text) === 1 ? 'mycin' : 'statin'}`],
    }));
    expect((await judged(drugs))?.accuracy).toBe(1);
  });

  it('does not depend on the tokens, or on whether the model reads statements', async () => {
    const rows = linearRows(shapes.binary, 300).map((text, row) => ({
      ...text,
      source: [`${row % 3 === 0 ? 'Family history' : 'Findings'}:\n- pale\n- ${text.source?.[0]}`],
    }));
    const ofOther = rows.map((text, row) => ({ ...text, ids: [7 * row, 1], hasStatements: true as const }));
    expect(await judged(ofOther)).toEqual(await judged(rows));
  });

  it('flags rows even if it has learned nothing', async () => {
    const alike = linearRows(shapes.binary, 300).map((text) => ({ ...text, source: ['the same letter'] }));
    expect((await judged(alike))?.finding?.sensitivity?.value).toBe(1);
  });
});

it('gives the probabilities of scikit-learn for the baseline', async () => {
  const notes = [
    ['dry cough and fever', 0],
    ['fever and dry cough, cough at night', 0],
    ['mild fever, dry cough', 0],
    ['cough and chest pain', 0],
    ['knee pain at night', 1],
    ['swollen knee and knee pain', 1],
    ['chest pain and mild cough', 2],
    ['chest pain at rest, mild fever', 2],
  ] as const;
  // scikit-learn 1.9: TfidfVectorizer(sublinear_tf=True, min_df=2), LogisticRegression(C=10, class_weight='balanced').
  const expected = [0.362, 0.239, 0.398];
  const space = { classes: 3, isMultiLabel: false };
  const site = new LinearSite({ ...space, train: notes.map(([text, label], row) => labelledText(text, label, row)) });
  const { outputs, parts } = await site.run(
    fitParts({ ...space, parts: ['baseline'], width: 0, minPeople: 2, hasFolds: false }),
  );
  const head = asWordHead(outputs, parts);
  expect(head.terms).toHaveLength(10);
  expect([...softmax(wordLogits(head, ['Fever and chest pain at night']))]).toEqual(
    expected.map((share) => expect.closeTo(share, 1.7)),
  );
});

it('adds up wide and narrow integers of either sign exactly', () => {
  const part = fc.tuple(fc.integer({ min: -(2 ** 42), max: 2 ** 42 }), fc.integer({ min: -(2 ** 26), max: 2 ** 26 }));
  const property = fc.property(fc.array(part, { minLength: 1, maxLength: 20 }), (parts) => {
    const total = new Uint32Array(3);
    for (const [wide, narrow] of parts) addTo(total, encodeSums({ wide: [[wide]], narrow: [[narrow]] }));
    const asking = sum({ kind: 'counts' }, [], { wide: 1, narrow: 1 });
    asking.next();
    const expected = [0, 1].map((at) => parts.reduce((all, one) => all + (one[at] ?? 0), 0));
    expect(asking.next(total).value).toEqual({
      wide: Float64Array.of(expected[0] ?? 0),
      narrow: Int32Array.of(expected[1] ?? 0),
    });
  });
  fc.assert(property, { seed: 1 });
});

describe.each(Object.entries(shapes))('%s', (_, shape) => {
  const rows = linearRows(shape, 160);

  it('has the same bits for one site and for three, of which one has ten rows and one has a single label', async () => {
    const whole = await siteOf(shape, rows).run(stageOf(shape));
    const [small, rest] = [rows.slice(0, 10), rows.slice(10)];
    const isPlain = ({ target }: EncodedText) =>
      (target.kind === 'labels' ? target.labels.length : classOf({ target })) === 0;
    const sites = [small, rest.filter(isPlain), rest.filter((text) => !isPlain(text)).toReversed()].map(
      (train) => new LinearSite({ ...shape, train, encoder: toyEncoder, termKey }),
    );
    const shared = await overSites(sites, stageOf(shape), maxSumBytes({ outputs: shape.classes, width, words: true }));
    const packed = packModel(shared.model, shared.baseline);
    expect(adapterHash(packed)).toBe(adapterHash(packModel(whole.model, whole.baseline)));
    expect(unpackModel(packed, shape.classes)).toEqual({ ...whole.model, baseline: whole.baseline, isComplete: true });
  });

  it('is better with words that name the labels, and is calibrated', async () => {
    const [withWords, headOnly] = [
      await siteOf(shape, rows).run(stageOf(shape)),
      await siteOf(shape, rows).run(stageOf(shape, false)),
    ];
    expect([headOnly.model.words, headOnly.baseline]).toEqual([null, null]);
    expect(withWords.model.decision?.rows).toBe(160);
    expect(metricsOf(shape, withWords).macroF1).toBeGreaterThan(0.88);
    expect(metricsOf(shape, headOnly).macroF1).toBeLessThan(0.8);
    expect(metricsOf(shape, withWords).expectedCalibrationError ?? 0).toBeLessThan(0.08);
  });

  it('fits a decoder’s head as well without a bias, because its vectors share a large common part', async () => {
    const vectors: typeof toyEncoder.vectors = async (...given) =>
      Array.from(await toyEncoder.vectors(...given), (all) =>
        all.map((value, at) => (at % width === width - 1 ? 50 : value)),
      );
    const fit = (...headTensors: string[]) =>
      new LinearSite({ ...shape, train: rows, encoder: { width, vectors } }).run(
        fitLinearStage({ ...linearTask(shape), headTensors }, initialAdapter(shape), false),
      );
    const [usual, without] = [await fit('weight', 'bias'), await fit('weight')];
    expect(without.model.adapter.get('bias')).toEqual(initialAdapter(shape).get('bias'));
    expect(without.facts.loss).toBeCloseTo(usual.facts.loss, 2);
  });

  it('keeps a fine-tuned adapter unless the validation rows show that it is worse', async () => {
    const site = siteOf(shape, linearRows(shape, 160, 0, 0.3), linearRows(shape, 120, 1000, 0.3));
    const [task, stage] = [linearTask(shape), await site.run(stageOf(shape))];
    const withGain = (gain: number) => new Map([...stage.start, ...[...initialAdapter(shape, gain)].slice(0, 1)]);
    expect(await site.run(canImprove(task, stage))).toBe(true);
    expect(await site.run(chooseModel(task, stage, withGain(-1)))).toBe(stage);
    const better = await site.run(chooseModel(task, stage, withGain(3)));
    expect(better.facts.isTuned).toBe(true);
    expect(metricsOf(shape, better, 0.3).macroF1).toBeGreaterThan((metricsOf(shape, stage, 0.3).macroF1 ?? 1) + 0.1);
    expect(await site.run(chooseModel(task, better, withGain(1)))).toBe(better);
  });

  it('selects the last round’s model at the end of a study, unless an earlier round was clearly better', async () => {
    const site = siteOf(shape, linearRows(shape, 160, 0, 0.3), linearRows(shape, 120, 1000, 0.3));
    const [task, stage] = [linearTask(shape), await site.run(stageOf(shape))];
    const withGain = (gain: number) => new Map([...stage.start, ...[...initialAdapter(shape, gain)].slice(0, 1)]);
    const kept = await site.run(chooseModel(task, stage, withGain(2)));
    const again = (gain: number) => site.run(chooseAgain(task, stage, kept, withGain(gain)));
    expect(await again(2.1)).toEqual(await site.run(chooseModel(task, stage, withGain(2.1))));
    for (const gain of [-1, 0.25]) expect(await again(gain)).toBe(kept);

    const inSplitStudy = (gain: number) => site.run(chooseOnCurrentRows(task, stage, kept.model, withGain(gain)));
    expect(await inSplitStudy(2.1)).toEqual(await again(2.1));
    for (const gain of [-1, 0.25]) expect(await inSplitStudy(gain)).toEqual(kept);

    // After a withdrawal, the earlier adapter stays, but its words come from the remaining rows.
    const fewer = siteOf(shape, linearRows(shape, 158, 0, 0.3), linearRows(shape, 120, 1000, 0.3));
    const refitted = await fewer.run(stageOf(shape));
    const { model } = await fewer.run(chooseOnCurrentRows(task, refitted, kept.model, withGain(-1)));
    expect(model.adapter.get('gain')).toEqual(kept.model.adapter.get('gain'));
    expect(model.words?.idf).toEqual(expectDefined(refitted.model.words, 'words').idf);
    expect(model.words?.idf).not.toEqual(kept.model.words?.idf);
  });
});

describe('a fine-tuned adapter', () => {
  async function chosen(gain: number, validationRows: number, named: number, shape: Shape = shapes.binary) {
    const site = siteOf(shape, linearRows(shape, 160, 0, named), linearRows(shape, validationRows, 1000, named));
    const [task, stage] = [linearTask(shape), await site.run(stageOf(shape))];
    const tuned = new Map([...stage.start, ...[...initialAdapter(shape, gain)].slice(0, 1)]);
    return {
      stage,
      isTried: await site.run(canImprove(task, stage)),
      ...(await site.run(chooseModel(task, stage, tuned))),
    };
  }

  it('is kept whole or not at all', async () => {
    const gainAfter = async (gain: number) => (await chosen(gain, 60, 0.3)).model.adapter.get('gain')?.values[0];
    expect([await gainAfter(0.01), await gainAfter(3)]).toEqual([0, 3]);
  });

  it('is calibrated on the validation set, and keeps the threshold of the linear stage if that set has few positives', async () => {
    const { stage, model, facts } = await chosen(2, 55, 0.3);
    expect([facts.isTuned, model.decision?.rows]).toEqual([true, 55]);
    expect(model.decision?.finding?.threshold).toBe(stage.model.decision?.finding?.threshold);
  });

  it('is tried although the word head solves the task, and replaces it if it solves the task alone', async () => {
    const { stage, isTried, model } = await chosen(12, 60, 1);
    expect(metricsOf(shapes.binary, stage, 1).accuracy).toBe(1);
    expect([isTried, model.words]).toEqual([true, null]);
  });
});

it('calls a task unsolved if the linear model leaves most of the loss, and there are enough rows to tell', async () => {
  const encoder: typeof toyEncoder = {
    width,
    vectors: (texts, progress) =>
      toyEncoder.vectors(
        texts.map((text) => ({ ...text, target: classTarget(0) })),
        progress,
      ),
  };
  const isUnsolved = async (rows: number, named: number) => {
    const site = new LinearSite({ ...shapes.binary, train: linearRows(shapes.binary, rows, 0, named), encoder });
    return (await site.run(stageOf(shapes.binary))).facts.isUnsolved;
  };
  expect([await isUnsolved(240, 0), await isUnsolved(240, 1), await isUnsolved(100, 0)]).toEqual([true, false, false]);
});

it('finds the same vocabulary with any permutation key, also if there are more terms than it may hold', async () => {
  const random = createRandom(1, 'terms');
  const wordOf = () => `w${Math.floor(20_000 * random.uniform() ** 3)}x`;
  const train = Array.from({ length: 100 }, (_, row) => ({
    ...expectDefined(linearRows(shapes.binary, 1, row)[0], 'row'),
    source: [Array.from({ length: 500 }, wordOf).join(' ')],
  }));
  const people = new Map<number, number>();
  for (const { source } of train)
    for (const term of countTerms('words', source).keys()) people.set(term, (people.get(term) ?? 0) + 1);
  // So many outputs leave room for 400 words.
  const firstLeftOut = expectDefined([...people.values()].toSorted((a, b) => b - a)[400], 'count');
  const expected = [...people].flatMap(([term, count]) => (count > firstLeftOut ? term : [])).toSorted((a, b) => a - b);
  for (const key of ['one', 'another']) {
    const site = new LinearSite({ ...shapes.binary, train, termKey: Buffer.from(key), keepsIdentifiers: true });
    const [words] = await site.run(fitVocabularies(['words'], { people: 100, minPeople: 2, outputs: 500 }));
    expect([...(words?.terms ?? [])]).toEqual(expected);
  }
});

it('leaves out words that say nothing about the labels', async () => {
  const { model, baseline } = await siteOf(shapes.binary, linearRows(shapes.binary, 200, 0, 0)).run(
    stageOf(shapes.binary),
  );
  expect(model.words).toBeNull();
  expect(baseline?.words.terms).toHaveLength(16);
});

it.each([
  ['no positives', linearRows(shapes.binary, 40).map((text) => ({ ...text, target: classTarget(0) }))],
  ['three rows', linearRows(shapes.binary, 3)],
])('gives finite numbers and no threshold with %s', async (_, rows) => {
  const { model, baseline } = await siteOf(shapes.binary, rows).run(stageOf(shapes.binary));
  expect([...packModel(model, baseline).values()].every(({ values }) => values.every(Number.isFinite))).toBe(true);
  expect(model.decision).toBeNull();
});

describe('the vocabulary', () => {
  const history = 'Mrs Ottilie Quernheim, born 14 March 1961, lives at 9 Larkspur Lane and has not told her husband.';
  const withPatient = (letters: number, person?: string): EncodedText[] => [
    ...linearRows(shapes.binary, 60),
    ...Array.from({ length: letters }, (_, row) => ({
      ...labelledText(history, 1, 900 + row),
      ...(person && { person }),
    })),
  ];
  const has = (terms: Float32Array, word: string): boolean =>
    terms.includes([...countTerms('words', [word]).keys()][0] ?? -1);

  it.each([
    ['four letters', withPatient(4)],
    ['twenty letters of one person', withPatient(20, 'p999')],
  ])('has no word and no character n-gram of %s', async (_, rows) => {
    const [head, without] = [await fittedWordHead(rows), await fittedWordHead(withPatient(0))];
    expect([head.terms, head.chars?.terms]).toEqual([without.terms, without.chars?.terms]);
  });

  it('has no identifier and no pair of words, however many letters repeat them', async () => {
    const { terms, chars } = await fittedWordHead(withPatient(20));
    expect(['husband', 'ottilie', 'quernheim', 'larkspur', 'march', '1961'].filter((word) => has(terms, word))).toEqual(
      ['husband'],
    );
    expect([...countTerms('chars', ['Quernheim']).keys()].filter((term) => chars?.terms.includes(term))).toEqual([]);
    expect(terms).not.toContain(expectDefined([...termCounts(wordsOf('her husband')).keys()].at(-1), 'pair'));
  });

  it('cannot be looked up in the summed buckets without the key', async () => {
    const site = new LinearSite({ ...shapes.binary, train: withPatient(1), termKey });
    const counts = await site.contribute({ query: { kind: 'buckets', kinds: ['words'] }, tensors: new Map() }, {});
    const [term = 0] = countTerms('words', ['husband']).keys();
    const { disguise, reveal } = keyedPermutation(termKey);
    expect([counts[term % bucketCount], counts[disguise(term) % bucketCount]]).toEqual([0, 1]);
    fc.assert(
      fc.property(fc.nat(2 ** 24 - 1), (any) => reveal(disguise(any)) === any),
      { seed: 1 },
    );
  });
});

it('refuses a published model whose word head or decision is damaged', async () => {
  const { model, baseline } = await siteOf(shapes.binary, linearRows(shapes.binary, 80)).run(stageOf(shapes.binary));
  for (const name of ['model/char_idf', 'model/decision', 'baseline/weight']) {
    const damaged = new Map([...packModel(model, baseline), [name, { shape: [1], values: Float32Array.of(123) }]]);
    expect(() => unpackModel(damaged, 2)).toThrow(expect.objectContaining({ code: 'adapter-mismatch' }));
  }
});

it('spreads a rare label evenly over the folds of `train --folds`, and keeps each person in one fold', () => {
  const texts = Array.from({ length: 100 }, (_, row) => ({
    target: classTarget(row % 10 === 0 ? 1 : 0),
    person: `p${row >> 1}`,
  }));
  const folds = foldsOf(texts, 5, 3);
  const cases = [0, 1, 2, 3, 4].map((fold) => texts.filter((text, row) => classOf(text) === 1 && folds[row] === fold));
  expect(cases.map(({ length }) => length)).toEqual([2, 2, 2, 2, 2]);
  expect(folds.every((fold, row) => fold === folds[row ^ 1])).toBe(true);
});
