// The structured extraction task with its two extractors (training/fields). The linear extractor reads the letter itself, so the encoder
// and its head stay as they are, and the tokens serve only to recognise repeated rows and unfamiliar texts. The generative extractor is a
// decoder that is trained on the form's values.

import { expectDefined } from '../../../common/base/expect.ts';
import { meanOf } from '../../../common/base/sums.ts';
import type { ModelConfig } from '../../model/config.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../../common/options/reading.ts';
import type { Extracted, Form } from '../../../common/schemas/tasks/fields/form.ts';
import { encodeLabelled, type EncodedText, type Prompting } from '../../training/batching/encode.ts';
import type { Evaluator, Judgement } from '../../training/evaluation/evaluation.ts';
import { formMetrics, type JudgedForm } from '../../training/evaluation/form-metrics.ts';
import { byKeyword } from '../../training/fields/extractor.ts';
import { fillLinearForms } from '../../training/fields/fill-form.ts';
import { encodeForm, generateForms } from '../../training/fields/generative.ts';
import { Letter } from '../../training/fields/letter.ts';
import { ModelSession } from '../../training/model-session.ts';
import { encodeAnswer } from '../generation/encode.ts';
import type { TaskKind, TrainedModel } from '../task-kind.ts';
import { fieldsHead } from './head.ts';

function promptingOf(tokenizer: TextTokenizer, config: ModelConfig, { form, maxTokens }: Reading): Prompting {
  const [model, reading] = [{ ...config, maxPositions: Infinity }, { maxTokens: Infinity, whole: true } as const];
  const encodePrompt = (first: string): readonly number[] => {
    const text = encodeAnswer({ first, answer: null }, tokenizer, model, reading);
    return text.ids.slice(0, completionStart(text));
  };
  return { form: expectDefined(form, 'form'), tokenizer, maxTokens, encodePrompt };
}

const filledOf = ({ filled }: EncodedText) => expectDefined(filled, 'filled form');

function formEvaluator(labels: readonly string[], form: Form): Evaluator {
  const judged = (texts: readonly EncodedText[], given: readonly JudgedForm['given'][], loss: number): Judgement => {
    const forms = texts.map(filledOf).map(({ text, values: wanted }, row) => {
      const letter = new Letter(text);
      const baseline = form.fields.map((field) => byKeyword(field, letter));
      return { wanted, given: expectDefined(given[row], 'form'), baseline };
    });
    const { metrics, said } = formMetrics(form, forms, texts);
    return { metrics: { ...metrics, loss }, confusion: null, logits: [], probabilities: [], said };
  };
  return {
    ...fieldsHead.evaluator(labels),
    judgeLinear: async (words, texts, progress) => {
      const given = await fillLinearForms(form, words, texts.map(filledOf), progress);
      const losses = given.flat().flatMap(({ loss }) => loss ?? []);
      return judged(texts, given, losses.length === 0 ? 0 : meanOf(losses));
    },
    judgeGenerated: async ({ session, parameters }, texts, loss, progress) => {
      if (!(session instanceof ModelSession)) throw new TypeError('constrained decoding needs all layers of the model');
      const prompting = expectDefined(texts[0]?.prompting, 'prompting');
      const letters = texts.map((text) => filledOf(text).text);
      const given = await generateForms({ session, parameters }, prompting, letters, progress);
      return judged(texts, given, loss);
    },
  };
}

/** Fills the model's form from each letter, with whichever extractor the model is. @throws Failure option-invalid, cancelled. */
export async function extractForms(
  model: Reading & Pick<TrainedModel, 'checkpoint' | 'session' | 'parameters'>,
  letters: readonly string[],
  signal?: AbortSignal,
): Promise<readonly (readonly Extracted[])[]> {
  const { checkpoint, session, form } = model;
  if (model.extractor === 'generative')
    return await generateForms(model, promptingOf(checkpoint.tokenizer(), checkpoint.config, model), letters, {
      signal,
    });
  const rows = letters.map((text) => ({ text }));
  return await fillLinearForms(expectDefined(form, 'form'), session.definition.words, rows, { signal });
}

export const fields: TaskKind = {
  encode: (example, tokenizer, config, options) => {
    const stated = new Map(example.annotations?.map(({ label, value = null }) => [label, value]));
    const values = options.form?.fields.map((_, field) => stated.get(field) ?? null) ?? [];
    const filled = { text: example.first, values };
    if (options.extractor === 'generative') {
      const prompting = promptingOf(tokenizer, config, options);
      return { ...encodeForm(prompting, filled.text, values), filled, prompting };
    }
    const target = { kind: 'labels', labels: [...stated.keys()].toSorted((a, b) => a - b) } as const;
    const { source: _source, ...encoded } = encodeLabelled(example, tokenizer, config, options, target);
    return { ...encoded, filled };
  },
  anyTarget: () => ({ kind: 'labels', labels: [0] }),
  head: fieldsHead.head,
  evaluator: (labels, form) => formEvaluator(labels, expectDefined(form, 'form')),
  predict: async (model, batch, signal) => {
    const letters = batch.map(({ text }) => text);
    return (await extractForms(model, letters, signal)).map((filled) => ({ kind: 'fields', fields: filled }));
  },
};
