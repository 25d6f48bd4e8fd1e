// One hospital of a sum that nobody sees the parts of (Bonawitz et al., 2017; Bell et al., 2020), as a pure function: what it remembers and a
// question go in, what it must remember and its answer come out. The caller writes down the memory before it sends the answer.
// A server that asks the same has the same answer, to the bit; one that asks twice in different ways has none, since two answers could
// give away what one hides.

import { createCipheriv } from 'node:crypto';
import { z } from 'zod';
import { canonicalJson } from '../base/digest.ts';
import { expectDefined } from '../base/expect.ts';
import { sumQuestionSchema, type SumAnswer, type SumQuestion } from '../protocol/wire/secure-sum.ts';
import type { OpenPart } from './masks.ts';
import { byCodeUnit, fewestHolders, thresholdOf } from './neighbours.ts';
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

export const sumMemorySchema = z.strictObject({
  round: z.int().positive(),
  /** 32 bytes that all secrets of the round follow from. */
  root: z.base64(),
  /** Of what it adds. */
  digest: z.string(),
  /** The newest. */
  attempt: z.int().positive(),
  answered: z.array(sumQuestionSchema),
  /** Whose sums it has helped to open in this round. */
  opened: z.array(z.array(z.string())),
});
export type SumMemory = z.infer<typeof sumMemorySchema>;

/** A question that an honest server does not ask. The message is a sentence without a subject: “the server …”. */
export class UnsafeQuestion extends Error {
  override readonly name = 'UnsafeQuestion';
}

export type SummingHospital = {
  readonly id: string;
  readonly study: string;
  /** What all hospitals have, and the server has not; empty where nobody could come between them. */
  readonly peersSecret: Uint8Array;
  /** How many must be in a sum that it takes part in. */
  readonly fewest: number;
  /** What it adds, for so many hospitals. */
  readonly summand: (question: Extract<SumQuestion, { kind: 'masked' }>) => Uint32Array;
  /** Of everything that `summand` depends on. */
  readonly digest: string;
};

type Asked = { readonly round: number; readonly attempt: number; readonly question: SumQuestion };
export type Response = {
  readonly memory: SumMemory;
  readonly answer: SumAnswer;
  /** To be hidden, and sent with the answer. */
  readonly part: OpenPart | null;
};

export const contextOf = (study: string, { round, attempt }: Pick<Asked, 'round' | 'attempt'>): string =>
  `${study} ${round} ${attempt}`;

/**
 * @param known What it remembers; null: nothing.
 * @param draw So many random bytes, once a round.
 * @throws UnsafeQuestion, and nothing may be answered.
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
  // What it has now is not what it had: two sums would show the difference.
  if (ofRound.digest !== digest && ofRound.opened.length > 0)
    return { memory: ofRound, answer: { kind: 'forgotten' }, part: null };
  const memory = attempt > ofRound.attempt || ofRound.digest !== digest ? { ...ofRound, ...fresh } : ofRound;
  const before = memory.answered.find(({ kind }) => kind === question.kind);
  if (before !== undefined && attempt === memory.attempt && canonicalJson(before) !== canonicalJson(question))
    throw new UnsafeQuestion('asks for the same sum in two ways');
  const hasAnswered = (kind: SumQuestion['kind']): boolean => memory.answered.some((asked) => asked.kind === kind);
  const needed = { keys: null, shares: 'keys', masked: 'shares', open: 'masked' } as const;
  const earlier = needed[question.kind];
  if (attempt < memory.attempt || (earlier !== null && !hasAnswered(earlier)))
    return { memory, answer: { kind: 'forgotten' }, part: null };
  const context = contextOf(hospital.study, { round, attempt });
  const root = derive(Buffer.from(memory.root, 'base64'), digest);
  const { answer, part = null } = answerOf(hospital, question, memory, secretsOf(root, context), context);
  const opened =
    question.kind === 'open' && before === undefined ? [...memory.opened, question.counted] : memory.opened;
  const answered = before === undefined ? [...memory.answered, question] : memory.answered;
  return { memory: { ...memory, answered, opened }, answer, part };
}

function answerOf(
  hospital: SummingHospital,
  question: SumQuestion,
  memory: SumMemory,
  secrets: SumSecrets,
  context: string,
): { readonly answer: SumAnswer; readonly part?: OpenPart } {
  switch (question.kind) {
    case 'keys':
      return { answer: { kind: 'keys', keys: publicKeysOf(secrets, { ...hospital, context }) } };
    case 'shares':
      return { answer: { kind: 'shares', boxes: boxesFor(hospital, question, secrets, context) } };
    case 'masked':
      return {
        answer: { kind: 'masked' },
        part: partOf(hospital, question, questionOf(memory, 'shares'), secrets, context),
      };
    case 'open':
      return { answer: { kind: 'open', shares: sharesFor(hospital, question, memory, secrets, context) } };
  }
}

type Of<Kind extends SumQuestion['kind']> = Extract<SumQuestion, { kind: Kind }>;

function questionOf<Kind extends SumQuestion['kind']>({ answered }: SumMemory, kind: Kind): Of<Kind> {
  const isOfKind = (question: SumQuestion): question is Of<Kind> => question.kind === kind;
  return expectDefined(answered.find(isOfKind), kind);
}

function boxesFor(
  hospital: SummingHospital,
  { threshold, neighbours }: Of<'shares'>,
  secrets: SumSecrets,
  context: string,
): Extract<SumAnswer, { kind: 'shares' }>['boxes'] {
  const { id, fewest } = hospital;
  const own = neighbours.find((neighbour) => neighbour.id === id);
  if (own === undefined || canonicalJson(own.keys) !== canonicalJson(publicKeysOf(secrets, { ...hospital, context })))
    throw new UnsafeQuestion('names other keys than this hospital has');
  if (!neighbours.every((neighbour) => areGenuine(neighbour.keys, { ...hospital, id: neighbour.id, context })))
    throw new UnsafeQuestion('names keys that no hospital of this study has made');
  const keys = neighbours.flatMap(({ keys: { seal, mask } }) => [seal, mask]);
  if (new Set(neighbours.map((neighbour) => neighbour.id)).size < neighbours.length || new Set(keys).size < keys.length)
    throw new UnsafeQuestion('names a hospital twice');
  if (neighbours.length < fewestHolders(fewest))
    throw new UnsafeQuestion(`wants the sum of fewer than ${fewest} hospitals`);
  if (threshold < thresholdOf(neighbours.length) || threshold > neighbours.length)
    throw new UnsafeQuestion('wants to open sums with too few shares');
  const sharing = { threshold, shares: neighbours.length };
  const sealKey = privateKeyOf(secrets.seal);
  const ofSeed = sharesOf(secrets, 'own', sharing);
  const ofKey = sharesOf(secrets, 'mask', sharing);
  return neighbours.flatMap(({ id: to, keys: { seal } }, index) => {
    if (to === id) return [];
    const plain = Buffer.concat([expectDefined(ofSeed[index], 'share'), expectDefined(ofKey[index], 'share')]);
    return [{ to, box: sealBox(sealKey, seal, { from: id, to, context }, plain) }];
  });
}

/** Random to all others, and the same each time. */
function sharesOf(secrets: SumSecrets, which: 'own' | 'mask', sharing: Omit<Sharing, 'draw'>): Uint8Array[] {
  const stream = createCipheriv('aes-256-ctr', derive(secrets.draws, which), new Uint8Array(16));
  const draw = (bytes: number): Uint8Array => stream.update(new Uint8Array(bytes));
  return shareSecret(secrets[which], { ...sharing, draw });
}

function partOf(
  hospital: SummingHospital,
  question: Of<'masked'>,
  { neighbours, threshold }: Of<'shares'>,
  secrets: SumSecrets,
  context: string,
): OpenPart {
  const { boxes, parties } = question;
  const partners = boxes.map(({ from }) => from);
  const known = new Map(neighbours.map(({ id, keys }) => [id, keys.mask]));
  if (new Set(partners).size < partners.length || partners.some((id) => id === hospital.id || !known.has(id)))
    throw new UnsafeQuestion('brings shares of hospitals that are not in the sum');
  if (parties < hospital.fewest || partners.length + 1 < threshold)
    throw new UnsafeQuestion(`wants the sum of fewer than ${hospital.fewest} hospitals`);
  const maskKey = privateKeyOf(secrets.mask);
  const withPartners = partners.map((id) => ({
    seed: pairSeed(maskKey, expectDefined(known.get(id), id), context),
    sign: signOf(hospital.id, id),
  }));
  const own = { seed: derive(secrets.own, `mask of one ${context}`), sign: 1 } as const;
  return { words: hospital.summand(question), masks: [own, ...withPartners] };
}

/** One of two adds what the other takes off. */
export const signOf = (own: string, other: string): 1 | -1 => (byCodeUnit(own, other) < 0 ? 1 : -1);

function sharesFor(
  { id, fewest }: SummingHospital,
  { counted, missing }: Of<'open'>,
  memory: SumMemory,
  secrets: SumSecrets,
  context: string,
): Extract<SumAnswer, { kind: 'open' }>['shares'] {
  const all = new Set([...counted, ...missing]);
  const { boxes } = questionOf(memory, 'masked');
  const { neighbours, threshold } = questionOf(memory, 'shares');
  if (all.size < counted.length + missing.length || !counted.includes(id) || boxes.some(({ from }) => !all.has(from)))
    throw new UnsafeQuestion('is not clear about who is in the sum');
  if (counted.length < fewest) throw new UnsafeQuestion(`wants the sum of fewer than ${fewest} hospitals`);
  const others = memory.opened.filter((before) => differenceOf(before, counted) > 0);
  if (others.length > 1 || others.some((before) => differenceOf(before, counted) < 2))
    throw new UnsafeQuestion('wants sums that differ by a single hospital');
  const place = neighbours.findIndex((neighbour) => neighbour.id === id);
  const own = sharesOf(secrets, 'own', { threshold, shares: neighbours.length })[place];
  const keys = new Map(neighbours.map((neighbour) => [neighbour.id, neighbour.keys.seal]));
  const sealKey = privateKeyOf(secrets.seal);
  const ofOthers = boxes.flatMap(({ from, box }) => {
    const plain = openBox(sealKey, expectDefined(keys.get(from), from), { from, to: id, context }, box);
    if (plain === null) return [];
    const half = plain.length / 2;
    return [{ of: from, share: counted.includes(from) ? plain.subarray(0, half) : plain.subarray(half) }];
  });
  return [{ of: id, share: expectDefined(own, 'own share') }, ...ofOthers].map(({ of, share }) => ({
    of,
    share: Buffer.from(share).toString('base64'),
  }));
}

/** How many are in one of two lists alone. */
function differenceOf(left: readonly string[], right: readonly string[]): number {
  const others = new Set(right);
  return left.length + right.length - 2 * left.filter((id) => others.has(id)).length;
}
