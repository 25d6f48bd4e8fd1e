// Serialises the progress of one round's training, with all state that affects its next step.

import { z } from 'zod';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { decodeStoredFrame, encodeStoredFrame } from '../../common/wire/tensor-frame.ts';
import type { TrainerSnapshot } from './trainer.ts';
import { safeguardFields, type SafeguardState } from './safeguards.ts';

const hash = z.string().regex(/^[0-9a-f]{64}$/);
const roundSchema = z.object({
  round: z.int().positive(),
  /** The hashes of the adapter that the round starts from, and of everything that it is trained on. */
  base: hash,
  inputs: hash,
  /** In split training: the step after which the sum of losses began. Without it, the sum began at the first step. */
  lossSince: z.int().nonnegative().optional(),
  /** If present, each array has `length` values in files of `pieceLength`, and the entry holds their digests (server-checkpoint.ts). */
  pieces: z.object({ length: z.int().positive(), pieceLength: z.int().positive() }).optional(),
});
type TrainedRound = z.infer<typeof roundSchema>;
const headerSchema = roundSchema.extend({ step: z.int().positive(), lossSum: z.number(), ...safeguardFields });

export type TrainingPosition = TrainedRound & {
  readonly snapshot: TrainerSnapshot;
  readonly safeguards: SafeguardState;
};

const flat = (values: Float32Array) => ({ shape: [values.length], values });

export function writeTrainingPosition(
  round: TrainedRound,
  snapshot: TrainerSnapshot,
  { best, ...safeguards }: Partial<SafeguardState> = {},
): readonly Uint8Array[] {
  const { step, lossSum, parameters, firstMoment, secondMoment } = snapshot;
  const tensors = new Map([
    ['parameters', flat(parameters)],
    ['first', flat(firstMoment)],
    ['second', flat(secondMoment)],
  ]);
  if (best) tensors.set('best', flat(best));
  return encodeStoredFrame({ ...round, step, lossSum, ...safeguards }, tensors);
}

/** @throws Failure run-invalid. */
export function readTrainingPosition(bytes: Uint8Array): TrainingPosition {
  try {
    const { message, tensors } = decodeStoredFrame(bytes);
    const { step, lossSum, watch, earlyStopping, ...round } = headerSchema.parse(message);
    const values = (name: string): Float32Array => expectDefined(tensors?.get(name), name).values;
    const [parameters, firstMoment, secondMoment] = [values('parameters'), values('first'), values('second')];
    const safeguards = { watch, earlyStopping, best: tensors?.get('best')?.values ?? null };
    return { ...round, safeguards, snapshot: { step, lossSum, parameters, firstMoment, secondMoment } };
  } catch (error) {
    throw failureFor('run-invalid', 'trainingJournalUnreadable', {}, { cause: error });
  }
}
