// The state of a run, which is journalled as a single object. A run that resumes from it produces bit-identical results.

import { z } from 'zod';
import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { NamedTensor, NamedTensors } from '../../../common/base/named-tensors.ts';
import { decisionSchema, type Decision } from '../../../common/schemas/results/decision.ts';
import { confusionSchema, metricsSchema } from '../../../common/schemas/results/metrics.ts';
import { decodeStoredFrame, encodeStoredFrame } from '../../../common/wire/tensor-frame.ts';
import { withReferences, type DeltaFiles } from '../../../federation/shared/sparse-deltas.ts';
import type { Evaluation } from '../../../ml/training/evaluation/evaluation.ts';
import type { TrainerSnapshot } from '../../../ml/training/trainer.ts';
import { initialSafeguards, safeguardFields, type SafeguardState } from '../../../ml/training/safeguards.ts';
import { migrateJournalHeader } from '../../../migrations/run-journal.ts';

/** A training in progress. `party` identifies it, for example `localOnly hospital-3`. */
export type Progress = { readonly party: string; readonly snapshot: TrainerSnapshot };

const resultsSchema = z.object({
  federated: metricsSchema.nullable(),
  localOnly: z.array(metricsSchema),
  centralised: metricsSchema.nullable(),
});
type RunResults = z.infer<typeof resultsSchema>;

/** The safeguards' state belongs to the latest training. */
export type RunState = SafeguardState & {
  eventsBytes: number;
  /** The fingerprint of the training inputs, as in PreparedRun. It prevents a run from resuming with a different split. */
  readonly inputsSha256: string;
  seconds: number;
  peakMemoryBytes: number;
  /** The run's elapsed seconds when the current round began. Null before the first round. */
  roundSince: number | null;
  results: RunResults;
  /** The decision rule (calibration and threshold) with which the run's model is tested and saved. */
  decision: Decision | null;
  /** The shared adapter after `round` rounds. Null until the shared adapter has been evaluated for the first time. */
  shared: { readonly round: number; readonly adapter: NamedTensors } | null;
  /** The round that has been aggregated but whose shared adapter has not been evaluated yet. Null if there is none. */
  unfollowedRound: number | null;
  /** The server's evaluation of that round, if it replaces the run's own. */
  serverEvaluation: Evaluation | null;
  progress: Progress | null;
  /** For each completed cross-validation fold, the logits [rows, classes] of the model, the word-count baseline and the linear stage. */
  folds: {
    readonly model: Float32Array;
    readonly words: Float32Array;
    readonly linear?: Float32Array | undefined;
    /** The thresholds [3, classes] that were subtracted from these logits. Absent if they were not recorded. */
    readonly thresholds?: Float32Array | undefined;
  }[];
  /** True once the result has been written and nothing is left to do. */
  isFinished: boolean;
};

export function initialRunState(inputsSha256: string): RunState {
  return {
    eventsBytes: 0,
    inputsSha256,
    seconds: 0,
    peakMemoryBytes: 0,
    roundSince: null,
    results: { federated: null, localOnly: [], centralised: null },
    decision: null,
    shared: null,
    unfollowedRound: null,
    serverEvaluation: null,
    progress: null,
    ...initialSafeguards(),
    folds: [],
    isFinished: false,
  };
}

const headerSchema = z.object({
  eventsBytes: z.int().nonnegative(),
  inputsSha256: z.string(),
  seconds: z.number(),
  peakMemoryBytes: z.number(),
  roundSince: z.number().nullable(),
  isFinished: z.boolean(),
  ...safeguardFields,
  results: resultsSchema,
  decision: decisionSchema.nullable(),
  sharedRound: z.int().nonnegative().nullable(),
  unfollowedRound: z.int().nullable(),
  serverEvaluation: z.object({ metrics: metricsSchema, confusion: confusionSchema.nullable() }).nullable(),
  progress: z.object({ party: z.string(), step: z.int(), lossSum: z.number() }).nullable(),
});

const flat = (values: Float32Array): NamedTensor => ({ shape: [values.length], values });

/** Serialises a state, as the parts of a journal entry. */
export function encodeRunState(state: RunState): readonly Uint8Array[] {
  const { shared, progress } = state;
  const tensors = new Map<string, NamedTensor>();
  const put = (prefix: string, named: NamedTensors): void => {
    for (const [name, tensor] of named) tensors.set(`${prefix}/${name}`, tensor);
  };
  if (shared) put('adapter', withReferences(shared.adapter));
  if (progress) {
    const { parameters, firstMoment, secondMoment } = progress.snapshot;
    put(
      'trainer',
      new Map([
        ['parameters', flat(parameters)],
        ['firstMoment', flat(firstMoment)],
        ['secondMoment', flat(secondMoment)],
      ]),
    );
  }
  if (state.best) put('best', new Map([['parameters', flat(state.best)]]));
  for (const [fold, { model, words, linear, thresholds }] of state.folds.entries()) {
    tensors.set(`fold model/${fold}`, flat(model)).set(`fold words/${fold}`, flat(words));
    if (linear) tensors.set(`fold linear/${fold}`, flat(linear));
    if (thresholds) tensors.set(`fold thresholds/${fold}`, flat(thresholds));
  }
  const header: z.infer<typeof headerSchema> = {
    eventsBytes: state.eventsBytes,
    inputsSha256: state.inputsSha256,
    seconds: state.seconds,
    peakMemoryBytes: state.peakMemoryBytes,
    roundSince: state.roundSince,
    isFinished: state.isFinished,
    earlyStopping: state.earlyStopping,
    watch: state.watch,
    results: state.results,
    decision: state.decision,
    sharedRound: shared?.round ?? null,
    unfollowedRound: state.unfollowedRound,
    serverEvaluation: state.serverEvaluation,
    progress: progress
      ? { party: progress.party, step: progress.snapshot.step, lossSum: progress.snapshot.lossSum }
      : null,
  };
  return encodeStoredFrame(header, tensors);
}

/**
 * @param deltas The files that the shared adapter may refer to.
 * @throws Failure run-invalid if the bytes are not a state that this version can read.
 */
export function decodeRunState(bytes: Uint8Array, deltas?: DeltaFiles): RunState {
  try {
    const { message, tensors } = decodeStoredFrame(bytes);
    const header = headerSchema.parse(migrateJournalHeader(message));
    const take = (prefix: string): NamedTensors =>
      new Map(
        [...(tensors ?? [])].flatMap(([name, tensor]) =>
          name.startsWith(`${prefix}/`) ? [[name.slice(prefix.length + 1), tensor] as const] : [],
        ),
      );
    const trainer = take('trainer');
    const array = (name: string): Float32Array => expectDefined(trainer.get(name), name).values;
    const { sharedRound: round, ...kept } = header;
    const adapter = deltas?.attach(take('adapter')) ?? take('adapter');
    return {
      ...kept,
      shared: round === null || adapter.size === 0 ? null : { round, adapter },
      folds: Array.from({ length: take('fold model').size }, (_, fold) => ({
        model: expectDefined(tensors?.get(`fold model/${fold}`), 'logits').values,
        words: expectDefined(tensors?.get(`fold words/${fold}`), 'logits').values,
        linear: tensors?.get(`fold linear/${fold}`)?.values,
        thresholds: tensors?.get(`fold thresholds/${fold}`)?.values,
      })),
      best: take('best').get('parameters')?.values ?? null,
      progress: header.progress && {
        party: header.progress.party,
        snapshot: {
          step: header.progress.step,
          lossSum: header.progress.lossSum,
          parameters: array('parameters'),
          firstMoment: array('firstMoment'),
          secondMoment: array('secondMoment'),
        },
      },
    };
  } catch (error) {
    throw failureFor('run-invalid', 'runStateUnreadable', {}, { cause: error });
  }
}
