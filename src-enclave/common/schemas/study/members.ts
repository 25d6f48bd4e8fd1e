// Says which hospitals exchange keys with each other, and what a hospital is told about their keys. The hospitals that train form one
// group and the validators another, because no sum has both, and training must not wait for a validator.

import { z } from 'zod';
import { hospitalNameIn } from '../../i18n/hospital-names.ts';
import { sentence, type Sentence } from '../../i18n/message.ts';
import { minContributors, sumRule, type SumRule } from './contributors.ts';
import { countsAlone, namedFor } from './count-terms.ts';
import type { StudyTerms } from './study.ts';
import { sumCautions } from './sum-cautions.ts';

/** `fewest` is the size of the group's smallest possible sum. The secret is made as soon as that many hospitals have sent a key. */
export type KeyGroup = SumRule & { readonly name: 'training' | 'validation'; readonly named: readonly string[] };

/** Returns the hospital's group, or null if the study office issues the keys or the hospital is in no sum. */
export function keyGroupOf(terms: StudyTerms, hospital: string, validates = false): KeyGroup | null {
  if (!terms.ownKeys || (validates && countsAlone(terms, 'validation', hospital))) return null;
  if (validates) return { name: 'validation', named: namedFor(terms, 'validation'), ...sumRule(terms, 'validation') };
  const { fewest, only } = sumRule(terms, 'training');
  const ofCounts = terms.counts?.feasibility ? minContributors(terms, 'feasibility') : fewest;
  return { name: 'training', named: terms.hospitals, fewest: Math.min(fewest, ofCounts), only };
}

/** Returns the terms' caution that the study office issues the keys for this hospital's sums, or null if it does not. */
export function issuedKeysCaution(terms: StudyTerms, reader: Parameters<typeof sumCautions>[2]): Sentence | null {
  return sumCautions(terms, undefined, reader).find(({ code }) => code === 'contributors.office') ?? null;
}

export const membersCodeSchema = z.string().regex(/^\d{5}(?: \d{5}){11}$/);

/** The user's answer: the code that was compared with the other hospitals, or `trust` to rely on the study office instead. */
export const membersAnswerSchema = membersCodeSchema.or(z.literal('trust'));

export const membersViewSchema = z.object({
  code: membersCodeSchema,
  /** The hospitals that the code covers. One with several keys has joined from several folders, or is being impersonated. */
  members: z.array(z.object({ hospital: z.string(), keys: z.int().positive() })),
  /** The hospitals that the terms name and that have sent no key yet. */
  awaited: z.array(z.string()),
  /** `asked`: the hospital adds to no sum until the code is confirmed. `unconfirmed`: it continues, and trusts the study office. */
  state: z.enum(['confirmed', 'asked', 'unconfirmed']),
  /** True if the hospital waits, and may trust the office instead. It may not if it has confirmed another code, or if a key is suspect. */
  canTrust: z.literal(true).optional(),
});
export type MembersView = z.infer<typeof membersViewSchema>;

/** Explains the members' code, for the terminal and the app. */
export function membersSentences(
  { members, awaited, state }: MembersView,
  terms: Pick<StudyTerms, 'names'>,
): Sentence[] {
  const nameOf = (hospital: string): string => hospitalNameIn(terms, hospital);
  return [
    sentence('members.covers', { hospitals: members.map(({ hospital }) => nameOf(hospital)) }),
    ...(awaited.length > 0 ? [sentence('members.awaited', { hospitals: awaited.map(nameOf) })] : []),
    ...members.flatMap(({ hospital, keys }) =>
      keys > 1 ? sentence('members.changed', { hospital: nameOf(hospital), keys }) : [],
    ),
    sentence(`members.${state}`),
    ...(state === 'confirmed' ? [] : [sentence('members.compare')]),
  ];
}
