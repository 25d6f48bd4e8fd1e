// Fills in what earlier releases did not store in a coordinator's state. Their studies still open and end, and their simulations continue.

import { z } from 'zod';
import { unsteered } from '../federation/coordinators/coordinator-snapshot.ts';

const names = z.array(z.string());
const linearSchema = z.looseObject({}).optional();

/** The parts that the filled-in values depend on. The caller validates the rest. */
const storedSchema = z.looseObject({
  participants: names,
  left: names.default([]),
  /** Release 0.5.0 was the last to store this instead of `earlyEnd`, if too few hospitals remained. */
  isCutShort: z.literal(true).optional(),
  hasValidationSums: z.literal(true).optional(),
  linearStage: linearSchema,
  stepping: z
    .looseObject({
      linear: linearSchema,
      pool: z.looseObject({ members: z.array(z.looseObject({ participant: z.string() })) }).optional(),
    })
    .optional(),
});

/** @throws ZodError if `given` is no coordinator's state. */
export function migrateCoordinatorState(given: unknown): unknown {
  const { isCutShort, linearStage, stepping, ...stored } = storedSchema.parse(given);
  const fitted = !stored.hasValidationSums && { fittedWith: stored.participants };
  return {
    standouts: [],
    labels: { of: {}, all: null },
    steering: unsteered,
    ...(isCutShort && { earlyEnd: { cause: 'departure', left: stored.left } }),
    ...stored,
    ...(linearStage && { linearStage: { ...fitted, ...linearStage } }),
    ...(stepping && {
      stepping: {
        headSteps: 0,
        firstNorm: 0,
        normSum: 0,
        ...stepping,
        ...(stepping.linear && { linear: { ...fitted, ...stepping.linear } }),
        ...(stepping.pool && {
          pool: { rowsOf: stepping.pool.members.map(({ participant }) => participant), ...stepping.pool },
        }),
      },
    }),
  };
}
