// Estimates how many bytes of a pad book a study uses in each direction, per round or per step, and describes a lack of pads.

import { z } from 'zod';
import { stepBytes } from '../../wire/step-compression.ts';
import { decodeTerms, type DecodedTerms } from './decode-terms.ts';
import type { StudyTerms } from './stored-terms.ts';

export type PadUse = { readonly bytes: number; readonly each: 'round' | 'step' };

/** The code of the `offline` event of a hospital that waits for a pad book. */
export const padWantedCode = 'pad-wanted';

/** What the server lacks for a hospital. Books are `small` if together they hold less than its expected traffic. */
export const padShortageSchema = z.object({
  kind: z.enum(['missing', 'empty', 'small']),
  leftBytes: z.number(),
  /** The suggested size of a book. */
  neededBytes: z.number(),
});
export type PadShortage = z.infer<typeof padShortageSchema>;

/** Why a hospital waits for a pad book, and the size that it should ask for. */
export const padWantedSchema = padShortageSchema.omit({ leftBytes: true });
export type PadWanted = z.infer<typeof padWantedSchema>;

/** Returns the overhead on top of the tensor values: the message with its tensor names, and the keys of its authentication tags. */
const overheadBytes = (terms: Pick<StudyTerms, 'adapterBytes'>): number => 1000 + Math.ceil(terms.adapterBytes / 50);

/** Returns the bytes of the values that a hospital sends and receives in one synchronous step. */
export const stepBytesOf = ({ adapterBytes, steps, isSecure, privacy, hospitals }: DecodedTerms) =>
  stepBytes({
    adapterBytes,
    savings: steps?.savings,
    isSecure,
    hasNoise: Boolean(privacy),
    hospitals: hospitals.length,
  });

export function padUseOf(stored: StudyTerms): PadUse {
  const terms = decodeTerms(stored);
  if (terms.mode === 'steps') return { bytes: stepBytesOf(terms).up + overheadBytes(terms), each: 'step' };
  return { bytes: terms.adapterBytes + overheadBytes(terms), each: 'round' };
}

type Owner = { readonly termsHash: string; readonly hospital: string };

/** True if a pad book was issued to this hospital for these terms. */
export const belongsTo = ({ owner }: { readonly owner?: Owner | undefined }, { termsHash, hospital }: Owner): boolean =>
  owner?.termsHash === termsHash && owner.hospital === hospital;
