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
  const isAlone = validates ? countsAlone(terms, 'validation', hospital) : terms.hospitals.length < 2;
  if (!terms.ownKeys || isAlone) return null;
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

/** The real names of the hospitals by which a study differs from those that this hospital knows. */
const memberChangesSchema = z.object({
  added: z.array(z.string()),
  changed: z.array(z.string()),
  missing: z.array(z.string()),
});
export type MemberChanges = z.infer<typeof memberChangesSchema>;

export const membersViewSchema = z.object({
  code: membersCodeSchema,
  /** The hospitals that the code covers. One with several keys has joined from several folders, or is being impersonated. */
  members: z.array(z.object({ hospital: z.string(), keys: z.int().positive() })),
  /** The hospitals that the terms name and that have sent no key yet. */
  awaited: z.array(z.string()),
  /**
   * `known`: every member has the identity that was confirmed in an earlier study. `awaiting`: that holds so far, but one has sent no key.
   * `asked`: the hospital adds to no sum until the code is confirmed. `unconfirmed`: it continues, and trusts the study office.
   */
  state: z.enum(['confirmed', 'known', 'awaiting', 'asked', 'unconfirmed']),
  /** Present if the code is asked for because the members differ from the known ones. */
  changes: memberChangesSchema.optional(),
  /** True if the hospital waits, and may trust the office instead. It may not if it has confirmed another code, or if a key is suspect. */
  canTrust: z.literal(true).optional(),
});
export type MembersView = z.infer<typeof membersViewSchema>;

/** True if the hospital has verified the members, in this study or an earlier one. */
export const areVerified = ({ state }: MembersView): boolean => state === 'confirmed' || state === 'known';

/** True if the code needs confirmation although all members are known, because only the absence of others is in question. */
export const onlyLacksMembers = ({ state, changes }: MembersView): boolean =>
  state === 'awaiting' || (changes?.added.length === 0 && changes.changed.length === 0);

/** Names each hospital that is new, changed or missing. */
export const changeSentences = (changes: MemberChanges): Sentence[] =>
  (['added', 'changed', 'missing'] as const).flatMap((kind) =>
    changes[kind].map((hospital) => sentence(`members.changes.${kind}`, { hospital })),
  );

/** Explains the members' code, for the terminal and the app. */
export function membersSentences(view: MembersView, terms: Pick<StudyTerms, 'names'>): Sentence[] {
  const { members, awaited, state, changes } = view;
  const nameOf = (hospital: string): string => hospitalNameIn(terms, hospital);
  return [
    sentence('members.covers', { hospitals: members.map(({ hospital }) => nameOf(hospital)) }),
    ...(awaited.length > 0 ? [sentence('members.awaited', { hospitals: awaited.map(nameOf) })] : []),
    ...members.flatMap(({ hospital, keys }) =>
      keys > 1 ? sentence('members.changed', { hospital: nameOf(hospital), keys }) : [],
    ),
    ...(changes ? [sentence('members.differ', { changes: changeSentences(changes) })] : []),
    sentence(`members.${state}`),
    ...(areVerified(view) ? [] : [sentence(onlyLacksMembers(view) ? 'members.acceptAbsence' : 'members.compare')]),
  ];
}
