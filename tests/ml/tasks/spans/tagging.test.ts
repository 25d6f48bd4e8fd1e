// Spans as tags over windows, what a token head learns from them, and how they are counted.

import { describe, expect, it, onTestFinished } from 'vitest';
import { assetPath } from '../../../../src-enclave/common/base/assets.ts';
import { openCheckpoint } from '../../../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../../../src-enclave/ml/model/model-definition.ts';
import { countedTags } from '../../../../src-enclave/ml/model/objectives/token-tags.ts';
import { encodeSpans } from '../../../../src-enclave/ml/tasks/spans/encode.ts';
import { spansEvaluator } from '../../../../src-enclave/ml/tasks/spans/evaluator.ts';
import { foundSpans, spans } from '../../../../src-enclave/ml/tasks/spans/index.ts';
import { decodeTags } from '../../../../src-enclave/ml/tasks/spans/tags.ts';
import {
  areWithin,
  cutLimits,
  textsBehindCut,
  withoutWords,
} from '../../../../src-enclave/ml/training/activations/cut-parts.ts';
import type { EncodedText } from '../../../../src-enclave/ml/training/batching/encode.ts';
import { windowsOf } from '../../../../src-enclave/ml/training/batching/windows.ts';
import { ModelSession } from '../../../../src-enclave/ml/training/model-session.ts';
import { gradientNorm } from '../../../../src-enclave/ml/training/optimizer/clip.ts';
import { makeExecutor, openGolden } from '../../../support/golden-models.ts';
import { lora, meanHead, someParameters, tinyTexts } from '../../training/tiny-models.ts';
import { itemNotes } from '../../../../src-enclave/ml/tasks/spans/item-notes.ts';
import { textItems } from '../../../../src-enclave/ml/tasks/spans/items.ts';
import { cutTextSchema } from '../../../../src-enclave/common/wire/split-messages.ts';

const sure = (tags: readonly number[], classes = 5): Float32Array =>
  Float32Array.from({ length: tags.length * classes }, (_, at) =>
    tags[Math.floor(at / classes)] === at % classes ? 20 : 0,
  );

const tagged = (tags: readonly number[], ids: readonly number[] = tags): EncodedText => ({
  ids,
  typeIds: ids.map(() => 0),
  target: { kind: 'tokens', tags: Int16Array.from(tags) },
});

it('finds each span again in the tags of its windows, also one that is longer than a window', () => {
  const checkpoint = openCheckpoint(assetPath('models', 'minilm-med'));
  onTestFinished(() => checkpoint.close());
  const text = `🫁 Xyzzyqitis, then\u200B flu. ${'A very long name '.repeat(8)}ends. Me\u0301nie\u0300re 哮喘`;
  const marked = [
    'Xyzzyqitis',
    'flu',
    text.slice(text.indexOf('A very'), text.indexOf(' ends')),
    'Me\u0301nie\u0300re',
    '喘',
  ];
  const annotations = marked.map((words, at) => ({
    start: text.indexOf(words),
    end: text.indexOf(words) + words.length,
    label: at % 2,
  }));
  const example = { row: 0, first: text, second: null, label: null, answer: null, annotations };
  const encoded = encodeSpans(example, checkpoint.tokenizer(), { maxTokens: 1000, window: 16, whole: true });
  expect(Math.max(...windowsOf(encoded).map(({ ids }) => ids.length))).toBeLessThanOrEqual(16);
  const found = foundSpans({ checkpoint, labels: ['A', 'B'] }, { text }, sure(windowsOf(encoded).flatMap(countedTags)));
  expect(found.map(({ start, end, label }) => [text.slice(start, end), label])).toEqual(
    marked.map((words, at) => [words, 'AB'[at % 2]]),
  );
  expect(() => encodeSpans(example, checkpoint.tokenizer(), { maxTokens: 32, window: 16, whole: true })).toThrow(
    /row 1 exceeds the limit of 32/,
  );
});

it('decodes no I without a B before it', () => {
  expect(decodeTags(Float32Array.of(1, 0.9, 0, 0, 0, 3, 5, 0, 0), 3).tags).toEqual([1, 2, 0]);
});

it('keeps adjacent entities of one label separate', () => {
  expect(decodeTags(Float32Array.of(0, 3, 0, 0, 3, 2.9), 3).tags).toEqual([1, 1]);
});

it.each([
  ['Diagnoses:\n', 'stress\n', 'incontinence'],
  ['\n- diabetes\r\n', '- ovarian cancer\r\n\r\n', 'deafness\n'],
  ['1. Gout\n', '2. Asthma'],
  ['She has had breast\ncancer since May.\n\n', 'Plan'],
  ['The patient was admitted with an acute exacerbation of chronic\nobstructive pulmonary disease.'],
  [''],
])('divides a text into its items, beginning with %j', (...items) => {
  expect(textItems(items.join(''))).toEqual(items);
});

describe('a list whose words the model all tags as one entity', () => {
  const text = 'stress\nincontinence\n\novarian cancer';
  const logits = sure([1, 2, 2, 2]);
  function read(tagger: 'window' | undefined, entities: readonly string[]) {
    const checkpoint = openCheckpoint(assetPath('models', 'minilm-med'));
    onTestFinished(() => checkpoint.close());
    const annotations = entities.map((words) => ({
      start: text.indexOf(words),
      end: text.indexOf(words) + words.length,
      label: 0,
    }));
    const example = { row: 0, first: text, second: null, label: null, answer: null, annotations };
    const encoded = encodeSpans(example, checkpoint.tokenizer(), { maxTokens: 100, window: 8, tagger });
    const found = foundSpans({ checkpoint, labels: ['A', 'B'] }, { text, encoded }, logits);
    return { encoded, found: found.map(({ start, end }) => text.slice(start, end)) };
  }

  it('has one entity in each item, also for the server of a split model', () => {
    const entities = text.split(/\n+/);
    const { encoded, found } = read('window', entities);
    expect(found).toEqual(entities);
    const atServer = textsBehindCut([cutTextSchema.parse(withoutWords(encoded))]);
    expect(spansEvaluator(['A', 'B']).judge([logits], atServer, null).metrics.microF1).toBe(1);
    expect(itemNotes([encoded])).toEqual([]);
  });

  it('stays one entity for an adapter of release 0.4.0', () => {
    expect(read(undefined, []).found).toEqual([text]);
  });

  it('causes a note if it is annotated as one entity', () => {
    expect(itemNotes([read('window', [text]).encoded])).toMatchObject([{ code: 'entity-across-items' }]);
  });
});

describe('F1', () => {
  const judged = (wanted: readonly (readonly number[])[], given: typeof wanted) =>
    spansEvaluator(['A', 'B']).judge(
      given.map((tags) => sure(tags)),
      wanted.map((tags) => tagged(tags)),
      null,
    ).metrics;

  it('is what seqeval 1.2.2 gives for the same tags', () => {
    const made = (error: number) =>
      Array.from({ length: 40 }, (_, text) => {
        const tags: number[] = [];
        for (let word = 0; word < 30; word++) {
          const drawn =
            (7 * text * text + 3 * word * word + word * text + ((5 * word + text) % 7 === 0 ? error : 0)) % 8;
          const isLoose = (drawn === 2 || drawn === 4) && ![drawn - 1, drawn].includes(tags.at(-1) ?? 0);
          tags.push(drawn > 4 ? 0 : isLoose ? drawn - 1 : drawn);
        }
        return tags;
      });
    const { microPrecision, microRecall, microF1, macroF1, byLabel = [] } = judged(made(0), made(1));
    expect([microPrecision, microRecall, microF1, macroF1, ...byLabel.map(({ f1 }) => f1)]).toEqual(
      [0.94545455, 0.9007874, 0.92258065, 0.92629298, 0.93959732, 0.91298865].map((value) => expect.closeTo(value, 7)),
    );
  });

  it('counts an overlap once, and only of the same label', () => {
    // One span given as two, one with another label, one exactly.
    const metrics = judged([[1, 2, 2, 0, 1, 0, 3]], [[1, 0, 1, 0, 3, 0, 3]]);
    expect([metrics.microF1, metrics.overlapF1]).toEqual([2 / 7, 4 / 7]);
  });
});

describe.each([undefined, 'window'] as const)('a token head with the tagger %s', (tagger) => {
  const parts = tinyTexts(meanHead(), 37).map(({ ids }) =>
    tagged(
      [...ids].map((id) => (id % 4) - 1),
      [...ids],
    ),
  );
  const long: EncodedText = {
    ...tagged(
      parts.flatMap((part) => withoutWords(part).tags ?? []),
      parts.flatMap(({ ids }) => [...ids]),
    ),
    windows: parts.map(({ ids }) => ids.length),
  };

  function opened() {
    const checkpoint = openGolden('bert');
    const executor = makeExecutor('onnx', checkpoint);
    onTestFinished(async () => {
      await executor.dispose();
      checkpoint.close();
    });
    const definition = new ModelDefinition(
      checkpoint.config,
      lora,
      spans.head(checkpoint, 1, { pooling: null, readsMean: false, tagger }),
    );
    return { session: new ModelSession(definition, executor), parameters: someParameters(definition) };
  }

  it('clips a person once, however many windows they have, as it does without windows', async () => {
    const { session, parameters } = opened();
    const of = async (texts: readonly EncodedText[], clipNorm: number) =>
      (
        await session.stepByPerson(
          texts,
          texts.map(() => 0),
          { batchSize: 4, clipNorm },
          parameters,
        )
      ).gradients.slice();
    expect(gradientNorm(await of([long, long], 1e-3))).toBeCloseTo(1e-3, 6);
    const [first = long] = parts;
    const [plain, inWindows] = [await of([first], 1e3), await of([{ ...first, windows: [first.ids.length] }], 1e3)];
    expect(gradientNorm(plain.map((value, at) => value - (inWindows[at] ?? 0)))).toBeLessThan(
      1e-4 * gradientNorm(plain),
    );
  });

  it('gives the words of a long text the same logits as their window alone', async () => {
    const { session, parameters } = opened();
    const { logits, rowLosses } = await session.predict([long], 1, parameters);
    const last = await session.predict(parts.slice(-1), 1, parameters);
    expect([logits.length, rowLosses.length]).toEqual([3 * countedTags(long).length, countedTags(long).length]);
    expect(Array.from(logits).slice(-last.logits.length)).toEqual(
      [...last.logits].map((logit) => expect.closeTo(logit, 4)),
    );
  });

  it('accepts only its own tags on the server side of a split model', () => {
    const limits = cutLimits(opened().session.definition, { maxTokens: 9000, window: 128 });
    const told = withoutWords(long);
    expect(textsBehindCut([told])[0]?.target).toEqual(long.target);
    const { tags = [], ...untagged } = told;
    expect([told, { ...told, tags: tags.with(0, 3) }, untagged].map((text) => areWithin([text], limits))).toEqual([
      true,
      false,
      false,
    ]);
  });
});
