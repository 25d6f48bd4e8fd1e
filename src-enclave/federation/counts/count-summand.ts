// Computes a hospital's input to the secure aggregation of one kind of counts (a topic), and decides whether the counts may also be sent
// unmasked under the hospital's name. Every request is checked against the terms, and the hospital's state is written to disk before it
// responds.

import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { sha256Hex, sha256OfJson } from '../../common/base/digest.ts';
import { expectDefined } from '../../common/base/expect.ts';
import type { Journal } from '../../common/base/journal.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import { secretDraws } from '../../security/privacy/noise.ts';
import { isolatesBySubtraction, minContributors, sumRule } from '../../common/schemas/study/contributors.ts';
import { countsAlone, type CountTopic } from '../../common/schemas/study/count-terms.ts';
import type { InvitationBody } from '../../common/schemas/study/study.ts';
import type { CountMessage } from '../../common/wire/count-messages.ts';
import type { SumAnswer } from '../../common/wire/secure-sum.ts';
import { maskedCopy } from '../../security/secagg/masks.ts';
import { membersBehind, respond, sumMemorySchema, UnsafeQuestion } from '../../security/secagg/sum-hospital.ts';
import { withoutSmallCounts } from './row-counts.ts';
import { countedIn, withMissingPartsRandomised } from './test-counts.ts';

export type CountSummand = {
  readonly invitation: Pick<InvitationBody, 'terms' | 'hospital' | 'peersSecret' | 'membership'>;
  readonly topic: CountTopic;
  /** The hash of the model that was tested. It must be the same at all hospitals. */
  readonly model: string;
  /** True if the hospital allows the study office to see its individual results. */
  readonly allowsIndividualResults: boolean;
  /** The journal for this topic. */
  readonly journal: Pick<Journal, 'read' | 'write'>;
  /** Returns false if another study's sum could be subtracted from a sum of these members. */
  readonly mayBeExact?: (members: readonly string[]) => Promise<boolean>;
};

/** `named` lists the hospitals that allow per-hospital results, as the server stated it when this hospital first contributed its counts. */
const memorySchema = sumMemorySchema.extend({ named: z.array(z.string()).optional() });

async function readMemory({ journal }: CountSummand): Promise<z.infer<typeof memorySchema> | null> {
  const entry = await journal.read();
  return entry && memorySchema.parse(parseJsonBytes(entry.bytes));
}

/**
 * Returns the 32-bit integers that the hospital contributes to secure aggregation. @param secret Seeds the random rounding. It is the same
 * in every attempt, so that repeated requests cannot average the rounding away.
 */
function summandOf({ invitation: { terms }, topic }: CountSummand, counts: Uint32Array, secret: string): Uint32Array {
  if (topic !== 'feasibility') return withMissingPartsRandomised(countedIn(terms), counts, randomBytes);
  const { uniform } = secretDraws(Buffer.from(secret, 'base64'), 'rounding of counts');
  return withoutSmallCounts(counts, uniform);
}

/** Returns the response to a secure aggregation request, with the masked counts if it asks for them. @throws UnsafeQuestion. */
export async function answerSumQuestion(
  { attempt, question, named }: Extract<CountMessage, { kind: 'question' }>,
  counts: Uint32Array,
  summand: CountSummand,
): Promise<{ readonly answer: SumAnswer; readonly words: Uint32Array | null }> {
  const { invitation, topic, model, allowsIndividualResults, journal } = summand;
  const { terms, hospital, peersSecret } = invitation;
  if (peersSecret === undefined)
    throw new UnsafeQuestion('asked for counts, but the invitation has no secret for aggregating them securely');
  const known = await readMemory(summand);
  if (named?.includes(hospital) && !allowsIndividualResults)
    throw new UnsafeQuestion('wrongly claimed that this hospital agreed to share results under its own name');
  if (known?.named && sha256OfJson(known.named) !== sha256OfJson(named ?? []))
    throw new UnsafeQuestion('changed the list of hospitals that agreed to share results under their own names');
  const summing = {
    ...sumRule(terms, topic),
    id: hospital,
    study: `${termsHash(terms)} ${topic}`,
    peersSecret: Buffer.from(peersSecret, 'base64'),
    membership: (terms.unattested ?? terms.ownKeys) && expectDefined(invitation.membership, 'membership'),
    summand: () => summandOf(summand, counts, expectDefined(known, 'memory').root),
    // Binds the `named` list into the protocol: the sum can be unmasked only if all its hospitals were sent the same list. A listed
    // hospital that does not allow individual results has refused above.
    start: named === undefined ? model : sha256OfJson([model, named]),
    digest: sha256Hex(counts.join(' ')),
  };
  const response = respond(summing, { round: 1, attempt, question }, known, randomBytes);
  const members = membersBehind(question, response);
  if (members !== null && (await summand.mayBeExact?.(members)) === false)
    throw new UnsafeQuestion('asked for a sum that could be subtracted from that of another study');
  const { memory, answer, part } = response;
  await journal.write([
    Buffer.from(JSON.stringify({ ...memory, named: part === null ? known?.named : (named ?? []) })),
  ]);
  return { answer, words: part && (await maskedCopy(part)) };
}

/**
 * Returns whether the hospital's counts may be sent unmasked under its name. They may not if subtracting the per-hospital results from the
 * pooled ones would reveal the total of too small a group of hospitals.
 */
export async function mayLeaveByName(summand: CountSummand): Promise<boolean> {
  const { invitation, topic } = summand;
  const { terms, hospital } = invitation;
  if (countsAlone(terms, topic, hospital)) return true;
  const { opened = [], named = [] } = (await readMemory(summand)) ?? {};
  const isSafe = (members: readonly string[]): boolean => {
    const shown = members.filter((member) => named.includes(member));
    return shown.includes(hospital) && !isolatesBySubtraction(members, shown, minContributors(terms, topic));
  };
  return opened.length > 0 && opened.every(isSafe);
}
