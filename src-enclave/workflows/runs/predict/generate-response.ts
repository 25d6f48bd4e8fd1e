// Implements `cloister generate`, which runs a model on one text. A generative model streams its response, and a classifier lists its
// labels with the predicted one first.

import { expectDefined } from '../../../common/base/expect.ts';
import { Failure } from '../../../common/base/failure.ts';
import { createExecutor } from '../../../ml/engine/choose-engine.ts';
import { flatParameters } from '../../../ml/engine/parameter-layout.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import { formatPercent } from '../../../reports/format.ts';
import type { GenerateOptions } from '../../../common/options/run-options.ts';
import { streamAnswer } from '../../../ml/training/generation/answers.ts';
import { responseLimit } from '../../../ml/training/generation/response-length.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { chooseArithmetic } from '../compute/model-computing.ts';
import { readingForInference, withSystem } from '../plan/choose-reading.ts';
import { openInferenceModel, type InferenceModel } from '../open-adapter.ts';
import { plainReading } from '../../../common/options/reading.ts';
import type { CheckedResponse } from '../../../common/schemas/results/generation-metrics.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { checkIfRestated } from './check-if-restated.ts';
import { profileOrWarning } from './text-profile.ts';
import { askedText } from './encode-prompt.ts';
import { redraftedWarning, truncatedQuestionMessage, unfinishedWarnings } from '../plan/run-warnings.ts';
import { markedUp } from '../../../common/schemas/tasks/spans/offsets.ts';
import { hasPair } from '../../../common/schemas/tasks/index.ts';
import { encodeExamples, deciderOf } from '../../../ml/tasks/index.ts';
import { formMessages } from '../../../common/i18n/form-messages.ts';
import { valueCell } from '../fields/form-lines.ts';
import { extractForms } from '../../../ml/tasks/fields/index.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';
import { chosenDecoding } from '../../../common/options/decoding.ts';

/**
 * Yields the output in pieces.
 * @throws Failure option-invalid for a classifier of text pairs; data-invalid if the question is too long; cancelled; and the failures of
 * opening the model and the adapter.
 */
export async function* writeAnswer(
  typed: string,
  options: GenerateOptions,
  signal: AbortSignal,
  warn: (message: string) => void,
  onChecked: (checked: CheckedResponse) => void = () => {},
): AsyncGenerator<string, void, void> {
  const answerer = await openInferenceModel(options);
  const { checkpoint, definition, parameters } = answerer;
  try {
    // A model that has learned from redacted texts gets its question redacted too, as in `predict`.
    const masking = answerer.sidecar?.masking;
    const question = masking
      ? (await import('../../../data/identifiers/default-redaction.ts')).editedAs(masking, typed).text
      : typed;
    // A classifier uses float32, because classifying one text takes less time than quantising the weights would.
    const arithmetic = await chooseArithmetic(
      checkpoint,
      options,
      definition.head.kind === 'languageModel' ? ['int16'] : [],
    );
    const executor = createExecutor(
      { engine: 'onnx', arithmetic },
      weightSource(checkpoint.weights),
      engineThreads(options, checkpoint.config),
    );
    try {
      const session = new ModelSession(definition, executor);
      const flat = flatParameters(definition.layout, parameters);
      const task =
        answerer.sidecar?.task ?? (definition.head.kind === 'languageModel' ? 'generation' : 'classification');
      const { system, thinking } = withSystem(answerer.sidecar ?? plainReading, task, options.system);
      const decoding = chosenDecoding(options.decoding, { ...answerer.sidecar, task });
      if (definition.head.kind === 'classification' || answerer.sidecar?.form) {
        yield* classesOf(question, answerer, { session, parameters: flat, warn }, signal);
        return;
      }
      const writer = { session, tokenizer: checkpoint.tokenizer(), parameters: flat, decoding };
      const { temperature, topP, seed } = options;
      const maxNewTokens = options.maxNewTokens ?? responseLimit(answerer.sidecar);
      const asked = askedText(question, checkpoint, { task, system, thinking });
      const how = { maxNewTokens, sampling: { temperature, topP }, seed };
      const { response, unfinished, isRedrafted } = yield* streamAnswer(writer, asked, how, signal);
      if (unfinished) warn(unfinishedWarnings[unfinished]);
      if (isRedrafted) warn(redraftedWarning);
      const profile = options.adapter === null ? null : await profileOrWarning(adapterFolder(options.adapter), warn);
      const checked = await checkIfRestated({ task, profile }, response, question);
      if (checked) onChecked(checked);
    } finally {
      await executor.dispose();
    }
  } finally {
    checkpoint.close();
  }
}

type Classifying = {
  readonly session: ModelSession;
  readonly parameters: Float32Array;
  readonly warn: (message: string) => void;
};

async function* classesOf(
  text: string,
  { checkpoint, sidecar, decision, published }: InferenceModel,
  { session, parameters, warn }: Classifying,
  signal: AbortSignal,
): AsyncGenerator<string, void, void> {
  const task = sidecar?.task ?? 'classification';
  if (hasPair(task))
    throw new Failure('option-invalid', 'This adapter needs a pair of texts. Run it on a file with cloister evaluate.');
  if (sidecar?.form !== undefined) {
    const { values, doubts } = formMessages.en;
    const [filled = []] = await extractForms({ ...sidecar, checkpoint, session, parameters }, [text], signal);
    const lines = filled.map(
      ({ value, confidence, review }, at) =>
        `${formatPercent(confidence)}  ${sidecar.labels[at]}: ${valueCell(value ?? values.notStated, 'en')}${review === null ? '' : `  (review: ${doubts[review]})`}`,
    );
    yield lines.join('\n');
    return;
  }
  const example = { row: 0, first: text, second: null, label: 0, answer: null };
  const reading = readingForInference({ sidecar, published, definition: session.definition });
  const { texts, truncated } = encodeExamples([example], checkpoint.tokenizer(), checkpoint.config, {
    ...reading,
    task,
  });
  if (truncated > 0) warn(truncatedQuestionMessage(reading.maxTokens));
  const { logits } = await session.predict(texts, 1, parameters, signal);
  const labels = sidecar?.labels ?? published?.labels ?? [];
  const said = deciderOf(task)(
    { checkpoint, labels, decision },
    { text, encoded: expectDefined(texts[0], 'text') },
    logits,
  );
  if (said.kind === 'spans') {
    yield markedUp(text, said.spans);
    return;
  }
  const classes = said.probabilities.map((share, row) => ({
    share,
    isSaid: said.kind === 'labels' ? said.labels.includes(row) : row === said.label,
    label: labels[row] ?? `label ${row + 1} of the adapter`,
  }));
  const lines = classes
    .toSorted((a, b) => Number(b.isSaid) - Number(a.isSaid) || b.share - a.share)
    .map(
      ({ share, label, isSaid }) =>
        `${formatPercent(share)}  ${label}${isSaid && said.kind === 'labels' ? '  (predicted)' : ''}`,
    );
  yield lines.join('\n');
}
