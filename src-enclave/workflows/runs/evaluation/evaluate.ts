// Implements `cloister evaluate`, which measures a saved adapter or a published model on a file, a dataset or a sample.

import { expectPlausible } from '../../../data/rows/plausibility.ts';
import { basename, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { workerPool } from '../../../common/base/parallel/worker-pool.ts';
import { Failure } from '../../../common/base/failure.ts';
import { createExecutor } from '../../../ml/engine/choose-engine.ts';
import { flatParameters } from '../../../ml/engine/parameter-layout.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { EvaluateOptions, TrainOptions } from '../../../common/options/run-options.ts';
import { samples } from '../../../common/schemas/datasets/samples.ts';
import { judgeModel } from '../../../ml/training/evaluation/evaluation.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { environment } from '../folder/environment.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { chooseReading, readingForInference, withSystem } from '../plan/choose-reading.ts';
import { assumedOrder, expectLikeliestOrder, inPublishedOrder } from './label-order.ts';
import { MemoryWatch } from '../compute/memory-watch.ts';
import { inferenceComputing } from '../compute/inference-computing.ts';
import { openInferenceModel } from '../open-adapter.ts';
import { encodeRows } from '../encode-rows.ts';
import { otherLanguageTest, readLanguages } from '../predict/model-languages.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import { readLineage } from '../provenance/read-lineage.ts';
import { isOfFormerLetters, trainedSample } from '../provenance/trainings.ts';
import { openChosenData, type DataControls } from '../run-data.ts';
import { noKnownResponses, scoreGeneration, textsToAnswer } from './score-generation.ts';
import { truncatedTextsMessage } from '../plan/run-warnings.ts';
import { isGenerative } from '../../../common/schemas/tasks/index.ts';
import { isTokenHead, classesOf } from '../../../ml/model/model-definition.ts';
import { evaluatorOf, studyEvaluatorOf } from '../../../ml/tasks/index.ts';
import { leakageOf, noLeakedRows } from '../../../data/rows/leakage/dataset-leakage.ts';
import { HeldOutFile } from './held-out-file.ts';
import { leakageMetrics } from './leakage-result.ts';
import { openWithRunSplit } from './run-split.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';
import { redactsOwnIdentifiers } from '../../../data/identifiers/identifier-class.ts';
import { chosenDecoding } from '../../../common/options/decoding.ts';
import { maskStyleFor } from '../../../ml/model/adapters/adapter-files.ts';

type Trained = Pick<EvaluateOptions, 'task'> & { readonly labels: readonly string[] };

/**
 * Returns the task to evaluate. If the user chose no data, an adapter with the task and labels of the sample letters keeps its task.
 */
function taskOf({ data, dataset, task, given }: EvaluateOptions, trained: Trained | null): EvaluateOptions['task'] {
  const { letters } = samples;
  const isOpen = data === null && dataset === null && !given.includes('task') && !given.includes('sample');
  return isOpen && trained?.task === letters.task && isDeepStrictEqual(trained.labels, letters.labels)
    ? letters.task
    : task;
}

/** Returns the options that select the sample on which the adapter was trained. An explicit --sample takes precedence. */
function sampleChoices({
  adapter,
  sample,
  given,
}: EvaluateOptions): Pick<TrainOptions, 'sample' | 'isOfFormerLetters'> {
  if (adapter === null) return { sample };
  const lineage = readLineage(adapter);
  return {
    sample: given.includes('sample') ? sample : (trainedSample(lineage) ?? sample),
    ...(isOfFormerLetters(lineage) && { isOfFormerLetters: true }),
  };
}

/** Runs the evaluation. The last event is `result`, whose `test` holds the metrics of the chosen rows. */
export async function* evaluate(
  named: EvaluateOptions,
  signal: AbortSignal,
  datasets: OpenDatasets | null = null,
  onReading?: DataControls['onReading'],
): AsyncGenerator<RunEvent, void, void> {
  const startedMs = performance.now();
  workerPool.threads = named.threads;
  const { checkpoint, definition, parameters, sidecar, decision, published } = await openInferenceModel(named);
  const options = { ...named, task: taskOf(named, sidecar) };
  if (sidecar && sidecar.task !== options.task) {
    throw new Failure(
      'adapter-mismatch',
      `The adapter was trained for the task ${sidecar.task}, not ${options.task}. Pass --task ${sidecar.task} and the columns that this task needs.`,
    );
  }
  const decoding = chosenDecoding(options.decoding, { ...sidecar, task: options.task });
  const labels = sidecar && sidecar.labels.length > 0 ? sidecar.labels : undefined;
  const isSample = options.data === null && options.dataset === null;
  const controls = { signal, onReading };
  const open = (choices: EvaluateOptions) =>
    openChosenData(
      {
        ...choices,
        ...(isSample && sampleChoices(options)),
        // The model reads the texts as it did in training, unless a flag says otherwise.
        maskIdentifiers: choices.maskIdentifiers || (Boolean(sidecar?.masking) && !choices.keepIdentifiers),
        keepIdentifiers: true,
        maskActions: sidecar?.masking?.actions,
        form: sidecar?.form,
        patientLevel: sidecar?.patientLevel,
        splitsByHash: sidecar?.splitsByHash,
        maskStyle: maskStyleFor(sidecar),
        // With --mask-identifiers, a model without redaction gets the current rules, as in `predict`.
        masksOwnIdentifiers: redactsOwnIdentifiers(sidecar?.masking ?? {}),
      },
      'evaluate',
      datasets,
      { labels, isForEvaluation: true },
      controls,
    );
  const { dataset: chosen, registered, part, isRunSplit, warnings } = await openWithRunSplit(options, open);
  if (registered === null) expectPlausible(chosen, options.confirmReading);
  const dataset = published === null ? chosen : inPublishedOrder(chosen, published, options.labels !== null);
  const classes = classesOf(definition.head);
  if (!isTokenHead(definition.head) && !dataset.form && classes !== dataset.labels.length) {
    throw new Failure(
      'adapter-mismatch',
      `The adapter predicts ${classes} classes, but the data has ${dataset.labels.length}. Pass the task, columns and --labels that the adapter was trained with.`,
    );
  }
  for (const { message } of chosen.plainFile?.facts ?? []) yield { kind: 'status', message };
  // These notes change what the metrics mean: labels were matched to the adapter's or left out, or rows were joined or read by old rules.
  for (const { message, ...note } of dataset.notes)
    if (['labels-punctuation', 'labels-others', 'notes-joined', 'earlier-reading'].includes(note.code))
      yield { kind: 'warning', code: 'data-note', message, note };
  const isAssumed = sidecar === null && published === null && classes > 0 && options.labels === null;
  if (isAssumed) yield { kind: 'warning', code: 'labels-assumed', message: assumedOrder(dataset) };
  const isOpen = isGenerative(dataset.task) && (sidecar === null || options.maxTokens !== null);
  const ofAdapter = sidecar && { truncation: sidecar.truncation };
  const reading = withSystem(
    isOpen
      ? { ...chooseReading({ ...options, thinking: sidecar?.thinking }, definition), ...ofAdapter }
      : readingForInference({ sidecar, published, definition }, options.maxTokens),
    dataset.task,
    options.system ?? sidecar?.system,
  );
  if (options.show !== null && !isGenerative(dataset.task))
    throw new Failure(
      'option-invalid',
      '--show needs a generative model. To see the predicted label of each row, use cloister predict.',
    );
  const { maxTokens } = reading;
  const { train, validation, test } = dataset.examples;
  const examples = part === 'all' ? [...train, ...validation, ...test] : part === 'test' ? test : validation;
  if (part === 'all' && options.part === null && warnings.length === 0)
    yield { kind: 'status', message: 'Evaluating all rows of the file, which must not have been used for training.' };
  const wanted = { ...dataset, examples: { train: [], validation: [], test: examples } };
  const languages = await readLanguages(options.adapter);
  const isOtherLanguage = await otherLanguageTest(languages);
  let otherLanguage = 0;
  const encoded = await encodeRows(
    wanted,
    checkpoint.tokenizer(),
    checkpoint.config,
    reading,
    controls,
    (_part, _place, { first }) => {
      if (isOtherLanguage(first)) otherLanguage++;
    },
  );
  if (otherLanguage > 0) {
    const args = { texts: otherLanguage, all: examples.length, languages: languages.join(', ') };
    const { message, ...note } = noteOf('other-language', args);
    yield { kind: 'warning', code: 'data-note', message, note };
  }
  const { texts, truncated } = encoded.test;
  const heldOutFile = await HeldOutFile.plan(
    options.predictions,
    { dataset: wanted, registered },
    { train: [], validation: [], test: texts },
  );
  for (const warning of warnings) yield { kind: 'warning', ...warning };
  const leakage = isRunSplit ? await leakageOf(chosen, signal) : null;
  const leaked = (part === 'validation' ? leakage?.inValidation() : leakage?.inTest()) ?? noLeakedRows;
  if (truncated > 0) {
    yield {
      kind: 'warning',
      code: 'text-truncated',
      message: truncatedTextsMessage(truncated, texts.length, maxTokens),
    };
  }
  const threads = engineThreads(options, checkpoint.config);
  const executor = createExecutor(
    await inferenceComputing(checkpoint, options),
    weightSource(checkpoint.weights),
    threads,
  );
  const memory = new MemoryWatch();
  let hasResult = false;
  try {
    const answerer = options.adapter ?? checkpoint.path;
    const evaluated = basename(resolve(answerer)).replaceAll(/[^A-Za-z0-9._-]+/g, '-');
    await registered?.begin({
      run: `evaluation-of-${evaluated.slice(0, 100)}`,
      folder: resolve(answerer),
      isResumed: false,
    });
    const flat = flatParameters(definition.layout, parameters);
    const session = new ModelSession(definition, executor);
    const isOfStudy = sidecar?.provenance?.lineage[0].kind === 'study';
    const evaluation = await judgeModel(
      session,
      texts,
      isOfStudy ? studyEvaluatorOf(dataset) : evaluatorOf(dataset),
      flat,
      options.batch,
      signal,
      undefined,
      decision,
    );
    if (isAssumed && evaluation.confusion !== null) expectLikeliestOrder(evaluation.confusion);
    const { confusion } = evaluation;
    const toAnswer = (count: number) => textsToAnswer(dataset, examples, { checkpoint, definition }, reading, count);
    const writer = { session, tokenizer: checkpoint.tokenizer(), parameters: flat, decoding };
    const known = noKnownResponses();
    const written = await scoreGeneration(writer, await toAnswer(options.answers), null, { signal }, [], known);
    const isPublic = options.data === null && registered === null;
    const shown =
      options.show === null
        ? null
        : await (
            await import('./generated-examples.ts')
          ).shownAnswers(writer, await toAnswer(options.show), isPublic, signal, known);
    const metrics = { ...evaluation.metrics, ...written, ...leakageMetrics(leaked, evaluation, texts) };
    const split = part === 'validation' ? 'validation' : 'test';
    if (heldOutFile) yield* heldOutFile.save({ ...evaluation, texts });
    hasResult = true;
    yield { kind: 'evaluation', setting: 'train', hospital: null, round: null, split, metrics, confusion };
    yield {
      kind: 'result',
      command: 'evaluate',
      task: dataset.task,
      test: metrics,
      ...(shown && { shown }),
      seconds: (performance.now() - startedMs) / 1000,
      out: null,
      peakMemoryBytes: memory.peakBytes(),
      environment: environment(executor.name, threads),
    };
  } finally {
    memory.end();
    await executor.dispose();
    checkpoint.close();
    await registered?.end(hasResult ? 'done' : signal.aborted ? 'cancelled' : 'failed');
  }
}
