// A hospital's side of a split model: it runs the layers before the cut, for training and for predictions, and describes each text to the
// server. Words are redacted here before they are sent.
// This is step 1 of 4 of the paper's method 2 (docs/architecture.md#the-paper). Next, programs/hospital/split-part.ts sends the hidden
// states.

import { expectDefined } from '../../../common/base/expect.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import type { Executor } from '../../engine/executor.ts';
import type { CutText, SplitQuestion } from '../../../common/wire/split-messages.ts';
import { labelledCount } from '../batching/collate.ts';
import { withoutWords, type CutOptions, type PartAbout } from './cut-parts.ts';
import type { EncodedText } from '../batching/encode.ts';
import { TextGenerator, type ChooseNext } from '../generation/generation.ts';
import type { AnsweringModel, ModelSession } from '../model-session.ts';
import { joined } from '../batching/window-steps.ts';
import { redactedSource, wordBagOf, wordSourcesOf } from '../../model/heads/word-scopes.ts';
import { foldOf } from '../linear/site.ts';
import { named, type SplitAnswer } from './split-answers.ts';
import { addNoise, encodeStates } from './state-bytes.ts';
import { keywordPlaces } from '../../model/heads/keyword-head.ts';

export type Ask = (question: SplitQuestion, tensors: NamedTensors, signal?: AbortSignal) => Promise<SplitAnswer>;

/** Returns the function that describes a text to the server. With word features, it adds the words outside the detected identifiers. */
async function textDescriber(linear: CutOptions['linear']): Promise<(text: EncodedText) => CutText> {
  if (!linear?.words) return withoutWords;
  const { keywords } = linear;
  // The redaction module is slow to load, so it is imported only when it is needed.
  const { withoutIdentifiers } = await import('../../../data/identifiers/default-redaction.ts');
  return (text) => ({
    ...withoutWords(text),
    words: expectDefined(wordSourcesOf(text), 'source text').map((one) => [
      ...wordBagOf(redactedSource(one, withoutIdentifiers)),
      ...(keywords ? [keywordPlaces(keywords, one).join(' ')] : []),
    ]),
  });
}

/** Computes one part: the metadata of its texts, and each text's encoded hidden states. */
export async function computePart(
  session: ModelSession,
  texts: readonly EncodedText[],
  parameters: Float32Array,
  { cut, format, noise, batchSize, people, linear, isHeldOut = false }: CutOptions & { readonly isHeldOut?: boolean },
  signal?: AbortSignal,
): Promise<{ readonly about: PartAbout; readonly records: readonly Uint8Array[] }> {
  const { config } = session.definition;
  const width = config.hiddenSize;
  const records = new Map<EncodedText, Uint8Array>();
  // Batch texts of similar length, to reduce padding.
  const sorted = texts.toSorted((left, right) => left.ids.length - right.ids.length);
  // The session forms its own batches of windows, which are fuller if it gets all texts at once.
  const atOnce = texts.some(({ windows }) => windows !== undefined) ? texts.length : batchSize;
  for (let start = 0; start < sorted.length; start += atOnce) {
    const batch = sorted.slice(start, start + atOnce);
    const states = await session.hiddenStates(batch, batchSize, cut, parameters, signal);
    for (const [index, text] of batch.entries()) {
      const own = expectDefined(states[index], 'states');
      addNoise(own, width, noise);
      records.set(text, encodeStates(own, width, format));
    }
  }
  const describe = await textDescriber(linear);
  const told = texts.map((text) => {
    if (isHeldOut) return describe(text);
    const person = people?.get(text.person);
    return { ...describe(text), ...(person === undefined ? {} : { person }), ...(linear && { fold: foldOf(text) }) };
  });
  const about = { width, format, isHeldOut, texts: told };
  return { about, records: texts.map((text) => expectDefined(records.get(text), 'record')) };
}

function asHidden(values: Float32Array, width: number): NamedTensors {
  return new Map([['hidden', named(values, [values.length / width, width])]]);
}

/**
 * Returns the hospital's side of a split model.
 * @param parameters The values that the front layers had during training, which are the study's initial values.
 * @param linear The linear stage in the study's terms.
 */
export function frontModel(
  session: ModelSession,
  executor: Executor,
  cut: number,
  parameters: Float32Array,
  ask: Ask,
  linear?: CutOptions['linear'],
): AnsweringModel {
  const { definition } = session;
  const { hiddenSize } = definition.config;
  const generator = new TextGenerator(definition, executor, { from: 0, to: cut });
  return {
    definition,
    isCut: true,
    predictor: (_, signal) => async (texts, batchSize) => {
      const states = await session.hiddenStates(texts, batchSize, cut, parameters, signal);
      const question = { kind: 'predict', texts: texts.map(await textDescriber(linear)) } as const;
      const { tensors } = await ask(question, asHidden(joined(states), hiddenSize), signal);
      return {
        logits: tensors?.get('logits')?.values ?? new Float32Array(),
        rowLosses: expectDefined(tensors?.get('rowLosses'), 'rowLosses').values,
        batch: { labelled: labelledCount(texts, definition.head) },
      };
    },
    generator: {
      generate: (prompts, _, options, signal) => {
        const { maxNewTokens, batch = 1, promptTokens = 1, stopIds, sampling, seed } = options;
        const lengths = prompts.map(({ length }) => length);
        const sizes = { prompts: lengths, maxNewTokens, batch, promptTokens };
        let question: SplitQuestion = { kind: 'write', ...sizes, stopIds: [...stopIds], sampling, seed };
        const choose: ChooseNext = async (output, ended) => {
          const { message } = await ask(question, asHidden(output, hiddenSize), ended);
          question = { kind: 'go-on' };
          return message.kind === 'next' ? message.tokens : null;
        };
        return generator.generate(prompts, parameters, options, signal, choose);
      },
    },
  };
}
