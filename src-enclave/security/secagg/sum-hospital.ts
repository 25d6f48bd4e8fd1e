// A hospital's side of secure aggregation (Bonawitz et al., 2017; Bell et al., 2020), as a pure function from its state and a request to
// its new state and a response. The caller must persist the state before it sends the response. A repeated request gets a bit-identical
// response, and a conflicting one is refused, because two different responses could reveal the hospital's input.

import { createCipheriv } from 'node:crypto';
import { z } from 'zod';
import { canonicalJson } from '../../common/base/digest.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { isSignedByMember, signAsMember } from '../channel/membership.ts';
import {
  allowsMembers,
  isolatesBySubtraction,
  needsAllMembers,
  type SumRule,
} from '../../common/schemas/study/contributors.ts';
import { minHospitalsInSum } from '../../common/wire/aggregation-rule.ts';
import type { Membership } from '../../common/wire/masked-steps.ts';
import { sumQuestionSchema, type PublicKeys, type SumAnswer, type SumQuestion } from '../../common/wire/secure-sum.ts';
import type { UnmaskedInput } from './masks.ts';
import { byCodeUnit, holdersOf, isConnected, ringOf, thresholdOf } from './neighbours.ts';
import {
  areGenuine,
  derive,
  openBox,
  pairSeed,
  privateKeyOf,
  publicKeysOf,
  sealBox,
  secretsOf,
  type SumSecrets,
} from './sum-keys.ts';
import { shareSecret, type Sharing } from './shamir.ts';
import { verifyAggregateMac, statementOf, statementMac } from './sum-view.ts';

export const sumMemorySchema = z.strictObject({
  round: z.int().positive(),
  /** The 32-byte seed from which all secrets of the round are derived. */
  root: z.base64(),
  /** A digest of the local data behind the hospital's summand. It shows whether that data has changed within the round. */
  digest: z.string(),
  /** The most recent attempt. */
  attempt: z.int().positive(),
  /**
   * The requests answered in this attempt. Entries from a release without the consistency check (sum-view.ts) are dropped, because that
   * release derived different secrets (`contextOf`).
   */
  answered: z.array(sumQuestionSchema).catch([]),
  /** The members of each sum that this hospital has helped to unmask in this round. */
  opened: z.array(z.array(z.string())),
  /** The digest of the scaling and clipping parameters with which the hospital encoded its input to the sums in `opened`. */
  numbers: z.string().optional(),
});
export type SumMemory = z.infer<typeof sumMemorySchema>;

/**
 * Returns the state with a new seed, from which no earlier mask can be derived. If the hospital has already helped to unmask a sum of this
 * round, `respond` then takes part in no further one.
 */
export function withoutSecrets(memory: SumMemory, draw: (bytes: number) => Uint8Array): SumMemory {
  return { ...memory, root: Buffer.from(draw(32)).toString('base64'), digest: '', answered: [] };
}

/** Thrown for a request that an honest server would not make. The message completes the sentence “The server …”. */
export class UnsafeQuestion extends Error {
  override readonly name = 'UnsafeQuestion';
}

export type SummingHospital = SumRule & {
  readonly id: string;
  readonly study: string;
  /** A secret that all hospitals share and the server does not have. It is empty if the hospitals run in the same process as the server. */
  readonly peersSecret: Uint8Array;
  /** Given with an unattested server or the hospitals' own keys. The operator may be a hospital and know `peersSecret`, so keys are also signed. */
  readonly membership?: Membership | undefined;
  /** Returns the hospital's input, encoded for the number of parties and the parameters that the server stated. */
  readonly summand: (told: SumParameters) => Uint32Array;
  /** The hash of the adapter that the round started from. It must be the same at all hospitals. */
  readonly start: string;
  /** A digest of all local data that `summand` depends on. */
  readonly digest: string;
};

export type SumParameters = Pick<Of<'masked'>, 'mostRows' | 'usual'> & { readonly parties: number };

type Asked = { readonly round: number; readonly attempt: number; readonly question: SumQuestion };
export type Response = {
  readonly memory: SumMemory;
  readonly answer: SumAnswer;
  /** The input to mask and send with the response. Null unless the request asked for it. */
  readonly part: UnmaskedInput | null;
};

export const contextOf = (study: string, { round, attempt }: Pick<Asked, 'round' | 'attempt'>): string =>
  `agreed ${study} ${round} ${attempt}`;

/**
 * Responds to one request from the server.
 * @param known The hospital's stored state, or null if there is none.
 * @param draw Returns the given number of random bytes. It is called once per round.
 * @throws UnsafeQuestion, in which case nothing may be sent.
 */
export function respond(
  hospital: SummingHospital,
  { round, attempt, question }: Asked,
  known: SumMemory | null,
  draw: (bytes: number) => Uint8Array,
): Response {
  const { digest } = hospital;
  const fresh = { round, digest, attempt, answered: [] };
  const ofRound =
    known?.round === round ? known : { ...fresh, root: Buffer.from(draw(32)).toString('base64'), opened: [] };
  // The input has changed since a sum was unmasked. A second sum would reveal the difference.
  if (ofRound.digest !== digest && ofRound.opened.length > 0)
    return { memory: ofRound, answer: { kind: 'forgotten' }, part: null };
  const memory = attempt > ofRound.attempt || ofRound.digest !== digest ? { ...ofRound, ...fresh } : ofRound;
  // The response does not depend on which hospitals have agreed, so those fields are ignored when requests are compared.
  const asked = question.kind === 'open' ? { ...question, agreed: [], proof: noProof } : question;
  const before = memory.answered.find(({ kind }) => kind === question.kind);
  if (before !== undefined && attempt === memory.attempt && canonicalJson(before) !== canonicalJson(asked))
    throw new UnsafeQuestion('sent two conflicting requests for the same sum');
  const hasAnswered = (kind: SumQuestion['kind']): boolean => memory.answered.some((one) => one.kind === kind);
  const needed = { keys: null, shares: 'keys', masked: 'shares', agree: 'masked', open: 'masked' } as const;
  const earlier = needed[question.kind];
  if (attempt < memory.attempt || (earlier !== null && !hasAnswered(earlier)))
    return { memory, answer: { kind: 'forgotten' }, part: null };
  const context = contextOf(hospital.study, { round, attempt });
  const root = derive(Buffer.from(memory.root, 'base64'), digest);
  const { answer, part = null } = answerOf(hospital, question, memory, secretsOf(root, context), context);
  if (before !== undefined) return { memory, answer, part };
  const opening =
    question.kind === 'open'
      ? { opened: [...memory.opened, question.counted], numbers: numbersOf(questionOf(memory, 'masked')) }
      : {};
  return { memory: { ...memory, answered: [...memory.answered, asked], ...opening }, answer, part };
}

/**
 * Returns the members of the sum that a response adds to or helps to unmask, or null if it does neither. The server can still leave out
 * hospitals after their masked inputs, so the members are known for certain only when the hospitals agree on them.
 */
export function membersBehind(question: SumQuestion, { memory, answer }: Response): readonly string[] | null {
  if (answer.kind === 'forgotten' || question.kind === 'keys' || question.kind === 'shares') return null;
  if (question.kind !== 'masked') return question.counted;
  return questionOf(memory, 'shares').ring.filter((id) => !question.absent.includes(id));
}

const noProof = Buffer.alloc(32).toString('base64');

const numbersOf = ({ mostRows, usual }: Of<'masked'>): string => statementOf(mostRows, usual);

/** Returns a digest of everything that the server has stated and that must be the same for all hospitals in a sum. */
const viewOf = ({ start }: SummingHospital, { ring }: Of<'shares'>, masked: Of<'masked'>, context: string): string =>
  statementOf(context, start, ring, masked.absent, numbersOf(masked));

/** Binds the encrypted shares to the ring, so that only hospitals that were sent the same ring can decrypt them. */
const boxContextOf = ({ ring }: Of<'shares'>, context: string): string => statementOf(context, ring);

function answerOf(
  hospital: SummingHospital,
  question: SumQuestion,
  memory: SumMemory,
  secrets: SumSecrets,
  context: string,
): { readonly answer: SumAnswer; readonly part?: UnmaskedInput } {
  switch (question.kind) {
    case 'keys':
      return { answer: { kind: 'keys', keys: ownKeys(hospital, secrets, context) } };
    case 'shares':
      return { answer: { kind: 'shares', boxes: boxesFor(hospital, question, secrets, context) } };
    case 'masked': {
      const shares = questionOf(memory, 'shares');
      // Two sums that were scaled or clipped differently could differ in only one hospital's input, which would reveal it.
      if (memory.numbers !== undefined && memory.numbers !== numbersOf(question))
        throw new UnsafeQuestion('asked for a second sum with different scaling or clipping from the first');
      const proof = statementMac(hospital.peersSecret, hospital.id, viewOf(hospital, shares, question, context));
      return { answer: { kind: 'masked', proof }, part: partOf(hospital, question, shares, secrets, context) };
    }
    case 'agree': {
      const { view, sum } = expectSafeSum(hospital, question.counted, memory, context);
      if (!verifyAggregateMac(hospital.peersSecret, question.counted, view, question.proof))
        throw new UnsafeQuestion('included hospitals that sent nothing or that received a different request');
      return { answer: { kind: 'agree', proof: statementMac(hospital.peersSecret, hospital.id, sum) } };
    }
    case 'open': {
      const { counted, agreed, proof } = question;
      const { sum } = expectSafeSum(hospital, counted, memory, context);
      const isMajority = agreed.length >= thresholdOf(questionOf(memory, 'shares').ring.length);
      if (!isMajority || !isAmong(agreed, counted) || !verifyAggregateMac(hospital.peersSecret, agreed, sum, proof))
        throw new UnsafeQuestion('asked to unmask a sum that the hospitals have not confirmed');
      return { answer: { kind: 'open', shares: sharesFor(hospital, counted, memory, secrets, context) } };
    }
  }
}

type Of<Kind extends SumQuestion['kind']> = Extract<SumQuestion, { kind: Kind }>;

function questionOf<Kind extends SumQuestion['kind']>({ answered }: SumMemory, kind: Kind): Of<Kind> {
  const isOfKind = (question: SumQuestion): question is Of<Kind> => question.kind === kind;
  return expectDefined(answered.find(isOfKind), kind);
}

const keysStatement = ({ seal, mask, own }: PublicKeys, context: string): string =>
  JSON.stringify(['sum keys', context, seal, mask, own]);

function ownKeys(hospital: SummingHospital, secrets: SumSecrets, context: string): PublicKeys {
  const keys = publicKeysOf(secrets, { ...hospital, context });
  const { membership } = hospital;
  return membership ? { ...keys, signature: signAsMember(membership, keysStatement(keys, context)) } : keys;
}

function isAuthentic(
  { peersSecret, membership }: SummingHospital,
  { id, keys }: Of<'shares'>['neighbours'][number],
  context: string,
): boolean {
  if (!areGenuine(keys, { id, context, peersSecret })) return false;
  if (membership === undefined) return true;
  return keys.signature !== undefined && isSignedByMember(membership, id, keysStatement(keys, context), keys.signature);
}

function boxesFor(
  hospital: SummingHospital,
  question: Of<'shares'>,
  secrets: SumSecrets,
  context: string,
): Extract<SumAnswer, { kind: 'shares' }>['boxes'] {
  const { id, fewest } = hospital;
  const { ring, neighbours } = question;
  const own = neighbours.find((neighbour) => neighbour.id === id);
  if (own === undefined || canonicalJson(own.keys) !== canonicalJson(ownKeys(hospital, secrets, context)))
    throw new UnsafeQuestion('listed the wrong keys for this hospital');
  if (!neighbours.every((neighbour) => isAuthentic(hospital, neighbour, context)))
    throw new UnsafeQuestion('listed keys that do not belong to any hospital in this study');
  const keys = neighbours.flatMap(({ keys: { seal, mask } }) => [seal, mask]);
  if (new Set(ring).size < ring.length || new Set(keys).size < keys.length)
    throw new UnsafeQuestion('listed a hospital twice');
  if (ring.length < fewest) throw tooFew(fewest);
  if (!allowsMembers(hospital, ring)) throw new UnsafeQuestion('listed a hospital that is not in the terms');
  const due = [ringOf(ring, context), holdersOf(ring, ring.indexOf(id))];
  if (canonicalJson(due) !== canonicalJson([ring, neighbours.map((neighbour) => neighbour.id)]))
    throw new UnsafeQuestion('assigned this hospital different partners than the secure aggregation protocol requires');
  const sharing = { threshold: thresholdOf(neighbours.length), shares: neighbours.length };
  const way = { from: id, context: boxContextOf(question, context) };
  const sealKey = privateKeyOf(secrets.seal);
  const ofSeed = sharesOf(secrets, 'own', sharing);
  const ofKey = sharesOf(secrets, 'mask', sharing);
  return neighbours.flatMap(({ id: to, keys: { seal } }, index) => {
    if (to === id) return [];
    const plain = Buffer.concat([expectDefined(ofSeed[index], 'share'), expectDefined(ofKey[index], 'share')]);
    return [{ to, box: sealBox(sealKey, seal, { ...way, to }, plain) }];
  });
}

/** Splits one of the hospital's secrets into shares. They look random to everyone else, but are the same on every call. */
function sharesOf(secrets: SumSecrets, which: 'own' | 'mask', sharing: Omit<Sharing, 'draw'>): Uint8Array[] {
  const stream = createCipheriv('aes-256-ctr', derive(secrets.draws, which), new Uint8Array(16));
  const draw = (bytes: number): Uint8Array => stream.update(new Uint8Array(bytes));
  return shareSecret(secrets[which], { ...sharing, draw });
}

const tooFew = (fewest: number): UnsafeQuestion =>
  new UnsafeQuestion(`asked for a sum over fewer than ${fewest} hospitals`);

/** Returns true if `ids` has no duplicates and is a subset of `all`. */
function isAmong(ids: readonly string[], all: readonly string[]): boolean {
  const left = new Set(all);
  return ids.every((id) => left.delete(id));
}

function partOf(
  hospital: SummingHospital,
  masked: Of<'masked'>,
  shares: Of<'shares'>,
  secrets: SumSecrets,
  context: string,
): UnmaskedInput {
  const [{ boxes, absent, mostRows, usual }, { neighbours, ring }] = [masked, shares];
  const partners = boxes.map(({ from }) => from);
  const known = new Map(neighbours.map(({ id, keys }) => [id, keys.mask]));
  const due = [...known.keys()].filter((id) => id !== hospital.id && !absent.includes(id));
  if (!isAmong(absent, ring) || absent.includes(hospital.id) || partners.length < due.length || !isAmong(partners, due))
    throw new UnsafeQuestion('sent an inconsistent list of the hospitals in the sum');
  const parties = ring.length - absent.length;
  if (parties < hospital.fewest || partners.length + 1 < thresholdOf(neighbours.length)) throw tooFew(hospital.fewest);
  const maskKey = privateKeyOf(secrets.mask);
  // An operator who knows `peersSecret` can forge the consistency check. If the sum needs all hospitals, pairwise masks are never recovered,
  // so they can depend on the whole view, and the sum is random unless everybody received the same.
  const needsAll = hospital.membership !== undefined && needsAllMembers(hospital);
  const maskContext = needsAll ? viewOf(hospital, shares, masked, context) : context;
  const withPartners = partners.map((id) => ({
    seed: pairSeed(maskKey, expectDefined(known.get(id), id), maskContext),
    sign: signOf(hospital.id, id),
  }));
  const own = { seed: derive(secrets.own, `mask of one ${context}`), sign: 1 } as const;
  return { words: hospital.summand({ parties, mostRows, usual }), masks: [own, ...withPartners] };
}

/** Returns the sign of a pairwise mask. One hospital of the pair adds it and the other subtracts it. */
export const signOf = (own: string, other: string): 1 | -1 => (byCodeUnit(own, other) < 0 ? 1 : -1);

/**
 * Throws UnsafeQuestion unless the sum over `counted` is safe to unmask. Returns the statements that its hospitals authenticate: `view`
 * with their masked inputs, and `sum` when they agree on its members.
 */
function expectSafeSum(
  hospital: SummingHospital,
  counted: readonly string[],
  memory: SumMemory,
  context: string,
): { readonly view: string; readonly sum: string } {
  const [shares, masked] = [questionOf(memory, 'shares'), questionOf(memory, 'masked')];
  if (!counted.includes(hospital.id) || !isAmong([...counted, ...masked.absent], shares.ring))
    throw new UnsafeQuestion('sent an inconsistent list of the hospitals in the sum');
  if (counted.length < hospital.fewest || !isConnected(shares.ring, new Set(counted))) throw tooFew(hospital.fewest);
  const others = memory.opened.filter((before) => before.length !== counted.length || !isAmong(before, counted));
  // A third hospital can join a study whose sums need only two. The sums of all three pairs would reveal every input.
  const gap = Math.max(hospital.fewest, minHospitalsInSum);
  if (others.length > 1 || others.some((before) => isolatesBySubtraction(before, counted, gap)))
    throw new UnsafeQuestion(`asked for sums that differ by fewer than ${gap} hospitals`);
  const view = viewOf(hospital, shares, masked, context);
  return { view, sum: statementOf(view, counted) };
}

function sharesFor(
  { id }: SummingHospital,
  counted: readonly string[],
  memory: SumMemory,
  secrets: SumSecrets,
  context: string,
): Extract<SumAnswer, { kind: 'open' }>['shares'] {
  const { boxes } = questionOf(memory, 'masked');
  const shares = questionOf(memory, 'shares');
  const { neighbours } = shares;
  const way = { to: id, context: boxContextOf(shares, context) };
  const place = neighbours.findIndex((neighbour) => neighbour.id === id);
  const own = sharesOf(secrets, 'own', { threshold: thresholdOf(neighbours.length), shares: neighbours.length })[place];
  const keys = new Map(neighbours.map((neighbour) => [neighbour.id, neighbour.keys.seal]));
  const sealKey = privateKeyOf(secrets.seal);
  const ofOthers = boxes.flatMap(({ from, box }) => {
    const plain = openBox(sealKey, expectDefined(keys.get(from), from), { ...way, from }, box);
    if (plain === null) return [];
    const half = plain.length / 2;
    return [{ of: from, share: counted.includes(from) ? plain.subarray(0, half) : plain.subarray(half) }];
  });
  return [{ of: id, share: expectDefined(own, 'own share') }, ...ofOthers].map(({ of, share }) => ({
    of,
    share: Buffer.from(share).toString('base64'),
  }));
}
