// Where a run stands, as the one object that is journalled: a run that continues from it ends with the same bits.

import { z } from 'zod';
import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import type { NamedTensor, NamedTensors } from '../../base/named-tensors.ts';
import { coordinatorStateSchema, type CoordinatorSnapshot } from '../../federation/coordinator-snapshot.ts';
import { decisionSchema, type Decision } from '../../protocol/results/decision.ts';
import { epochScoreSchema, metricsSchema } from '../../protocol/results/metrics.ts';
import { decodeTensorFrame, encodeTensorFrame } from '../../protocol/wire/tensor-frame.ts';
import { initialSelection, type SelectionState } from '../../training/checkpoint-selection.ts';
import { initialWatch, type WatchState } from '../../training/collapse-detection.ts';
import type { TrainerSnapshot } from '../../training/trainer.ts';

/** A training that is under way: `party` says whose, e.g. `federated 2 hospital-3`. */
export type Progress = { readonly party: string; readonly snapshot: TrainerSnapshot };

const resultsSchema = z.object({
  federated: metricsSchema.nullable(),
  localOnly: z.array(metricsSchema),
  centralised: metricsSchema.nullable(),
});
type RunResults = z.infer<typeof resultsSchema>;

export type RunState = {
  eventsBytes: number;
  /** Fingerprint of what is trained on, as in PreparedRun: a changed split would otherwise be taken for the same run. */
  readonly inputsSha256: string;
  seconds: number;
  peakMemoryBytes: number;
  /** How many of its seconds had passed when the open round began; null before the first. */
  roundSince: number | null;
  results: RunResults;
  /** What the run's model was tested with, and is saved with. */
  decision: Decision | null;
  /** What hospitals share after so many rounds; null before it was measured for the first time. */
  shared: { readonly round: number; readonly adapter: NamedTensors } | null;
  /** Null before its first round has led to anything, and where it is in another process. */
  coordinator: CoordinatorSnapshot | null;
  /** The round that was combined and whose shared adapter has not been evaluated yet. */
  unfollowedRound: number | null;
  progress: Progress | null;
  /** How validation went over the epochs of `train`, and the parameters that did best: null before the first. */
  earlyStopping: SelectionState;
  best: Float32Array | null;
  /** Of `train`: how often it began again, and the sum of losses where it was last looked at whether it learns. */
  watch: WatchState;
  /** Of cross-validation: for each fold that is done, the logits [rows, classes] of the model and of counting words. */
  folds: { readonly model: Float32Array; readonly words: Float32Array }[];
  /** The result has been written: there is nothing left to do. */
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
    coordinator: null,
    unfollowedRound: null,
    progress: null,
    earlyStopping: initialSelection,
    best: null,
    watch: initialWatch,
    folds: [],
    isFinished: false,
  };
}

const headerSchema = z.object({
  eventsBytes: z.int().nonnegative(),
  inputsSha256: z.string(),
  seconds: z.number(),
  peakMemoryBytes: z.number().default(0),
  roundSince: z.number().nullable().default(null),
  isFinished: z.boolean(),
  watch: z
    .object({
      restarts: z.int().nonnegative(),
      lossSum: z.number(),
      firstNorm: z.number().default(0),
      normSum: z.number().default(0),
    })
    .default(initialWatch),
  earlyStopping: z.object({
    kept: epochScoreSchema.nullable().default(null),
    evaluationsSinceBest: z.int(),
    shouldStop: z.boolean(),
  }),
  results: resultsSchema,
  decision: decisionSchema.nullable().default(null),
  /** Runs of earlier versions do not say: it follows from their coordinator. */
  sharedRound: z.int().nonnegative().nullable().optional(),
  coordinator: coordinatorStateSchema.nullable(),
  unfollowedRound: z.int().nullable().default(null),
  progress: z.object({ party: z.string(), step: z.int(), lossSum: z.number() }).nullable(),
});

const flat = (values: Float32Array): NamedTensor => ({ shape: [values.length], values });

/** The bytes of a state. They share no memory with it. */
export function encodeRunState(state: RunState): Uint8Array {
  const { shared, coordinator, progress } = state;
  const tensors = new Map<string, NamedTensor>();
  const put = (prefix: string, named: NamedTensors): void => {
    for (const [name, tensor] of named) tensors.set(`${prefix}/${name}`, tensor);
  };
  // The coordinator's is the same.
  if (shared) put('adapter', shared.adapter);
  if (coordinator) {
    for (const [participant, contribution] of coordinator.contributions)
      put(`contribution/${participant}`, contribution);
    put('memory', coordinator.memory ?? new Map());
  }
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
  for (const [fold, { model, words }] of state.folds.entries())
    tensors.set(`fold model/${fold}`, flat(model)).set(`fold words/${fold}`, flat(words));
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
    coordinator: coordinator?.state ?? null,
    unfollowedRound: state.unfollowedRound,
    progress: progress
      ? { party: progress.party, step: progress.snapshot.step, lossSum: progress.snapshot.lossSum }
      : null,
  };
  return encodeTensorFrame(header, tensors);
}

/** @throws Failure run-invalid when the bytes are not a state of this version. */
export function decodeRunState(bytes: Uint8Array): RunState {
  try {
    const { message, tensors } = decodeTensorFrame(bytes);
    const header = headerSchema.parse(message);
    const take = (prefix: string): NamedTensors =>
      new Map(
        [...(tensors ?? [])].flatMap(([name, tensor]) =>
          name.startsWith(`${prefix}/`) ? [[name.slice(prefix.length + 1), tensor] as const] : [],
        ),
      );
    const trainer = take('trainer');
    const array = (name: string): Float32Array => expectDefined(trainer.get(name), name).values;
    const { sharedRound, ...kept } = header;
    const adapter = take('adapter');
    const round = sharedRound === undefined ? (header.coordinator?.round ?? 1) - 1 : sharedRound;
    return {
      ...kept,
      shared: round === null || adapter.size === 0 ? null : { round, adapter },
      folds: Array.from({ length: take('fold model').size }, (_, fold) => ({
        model: expectDefined(tensors?.get(`fold model/${fold}`), 'logits').values,
        words: expectDefined(tensors?.get(`fold words/${fold}`), 'logits').values,
      })),
      best: take('best').get('parameters')?.values ?? null,
      coordinator: header.coordinator && {
        state: header.coordinator,
        adapter,
        memory: take('memory'),
        contributions: new Map(
          header.coordinator.receipts.map(({ participant }) => [participant, take(`contribution/${participant}`)]),
        ),
      },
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
    throw new Failure(
      'run-invalid',
      'The state of this run cannot be read by this version. Start the run again in a new folder.',
      { cause: error },
    );
  }
}
