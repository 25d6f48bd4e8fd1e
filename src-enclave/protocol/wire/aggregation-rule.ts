// How the contributions of a round become the next shared adapter, and what hospitals do for it while they train: a part of
// the terms of a study and of the plan of a run. Data only; the arithmetic is in `aggregation`.

import { z } from 'zod';
import { refuse } from '../options/option-values.ts';

/** Rules that weigh by examples: what a hospital sends counts as much as it has rows. */
const meanRules = ['mean', 'lora-product'] as const;
/** Byzantine-robust rules: they leave values or whole contributions out. */
const robustRules = ['median', 'trimmed-mean', 'krum', 'multi-krum', 'bulyan'] as const;
const serverKinds = ['fedavgm', 'fedadagrad', 'fedyogi', 'fedadam'] as const;

export const aggregationRuleSchema = z.strictObject({
  rule: z.enum([...meanRules, ...robustRules]),
  /** How many of the hospitals may be hostile. For trimmed-mean, krum, multi-krum and bulyan. */
  hostile: z.int().min(1).max(2500).optional(),
  /** A hospital moves the shared adapter at most so many times as far as is usual for as many rows. Absent: as far as it will. */
  clip: z.number().min(1).max(1e6).optional(),
  /** A hospital counts for at most so many rows, whatever it says that it has. Absent: for all of them. */
  mostRows: z.int().min(1).max(1e12).optional(),
  /** An optimiser takes the combined change for a gradient. Absent: the combination is the next adapter. */
  server: z.strictObject({ kind: z.enum(serverKinds), rate: z.number().positive().max(100) }).optional(),
  /** FedProx: how strongly hospitals are held near the shared adapter. */
  proximal: z.number().positive().max(1e4).optional(),
  /** Which factor of LoRA hospitals train: B alone (FFA-LoRA), or B and A in turn (RoLoRA). Absent: both. */
  factors: z.enum(['b', 'in-turn']).optional(),
  /** Hospitals adjust their losses by their mix of labels, and tell it. */
  adjustsLosses: z.literal(true).optional(),
  /** Secure aggregation: the server learns the sum of what hospitals have, and no part of it. */
  secure: z.literal(true).optional(),
});
export type AggregationRule = z.infer<typeof aggregationRuleSchema>;

/** `fedavg`: the plain mean, as studies and runs have it that were begun before there was a choice. */
export const aggregationSchema = z.union([z.literal('fedavg'), aggregationRuleSchema]);
export type Aggregation = z.infer<typeof aggregationSchema>;

/** The server learns sums only. */
export const isSecure = (aggregation: Aggregation): aggregation is AggregationRule & { readonly secure: true } =>
  aggregation !== 'fedavg' && aggregation.secure === true;

/** Honest hospitals stay within 1.2 times what is usual, and within twice where their batches are of other sizes. */
const defaultClip = 2;

/** What is so many times beyond the clip comes from no honest training, and does not count at all. */
export const hopeless = 2.5;

export const defaultAggregation: AggregationRule = { rule: 'mean', clip: defaultClip };

function fewestContributions({ rule, hostile = 1 }: Pick<AggregationRule, 'rule' | 'hostile'>): number {
  switch (rule) {
    case 'mean':
    case 'lora-product':
      return 1;
    case 'median':
      return 3;
    case 'trimmed-mean':
      return 2 * hostile + 1;
    case 'krum':
    case 'multi-krum':
      return 2 * hostile + 3;
    case 'bulyan':
      return 4 * hostile + 3;
  }
}

/** In a sum that hides its parts. */
export const fewestInSum = 3;

type AggregationSetting = {
  readonly contributions: number;
  readonly adapter: string;
  readonly hasDora: boolean;
  readonly hasLabels: boolean;
  readonly isInSteps: boolean;
  readonly isSplit: boolean;
};

/** Why it does not go with the rest, as a sentence without a subject; null where it does. */
export function aggregationProblem(aggregation: Aggregation, setting: AggregationSetting): string | null {
  if (aggregation === 'fedavg') return null;
  const { rule, factors, adjustsLosses, secure } = aggregation;
  const isOfLora = rule === 'lora-product' || factors !== undefined;
  if (setting.isSplit) return 'needs hospitals that train: here the server does';
  const { secure: _secure, ...unmasked } = aggregation;
  if (setting.isInSteps && needsRounds(unmasked))
    return 'needs rounds: in steps, the gradients of all hospitals are averaged';
  if (isOfLora && (setting.adapter !== 'lora' || setting.hasDora)) return 'has a method that is for plain LoRA';
  if (rule === 'lora-product' && factors !== undefined)
    return 'must not have lora-product beside ffa-lora or rolora: each of them makes averages exact';
  if (adjustsLosses === true && !setting.hasLabels) return 'can be adjusted only where answers are labels';
  if (secure === true) {
    if (rule !== 'mean' || adjustsLosses === true)
      return `cannot be secure with ${rule === 'mean' ? 'adjusted' : rule}: it compares what single hospitals send, and the server sees the sum alone`;
    if (setting.contributions < fewestInSum)
      return `needs at least ${fewestInSum} hospitals in every ${setting.isInSteps ? 'step' : 'round'} to be secure: of two, each can take its own part off the sum`;
  }
  const fewest = fewestContributions(aggregation);
  return setting.contributions < fewest
    ? `needs at least ${fewest} hospitals in every round for ${rule}, to tolerate ${aggregation.hostile ?? 1} that may be hostile`
    : null;
}

/** Whether it means rounds where nobody chose. Of these, `secure` alone goes with steps as well. */
export function needsRounds({ rule, clip: _clip, mostRows: _mostRows, ...rest }: AggregationRule): boolean {
  return rule !== 'mean' || Object.keys(rest).length > 0;
}

/** What the number after a name says, and what it is where none is given. */
const named = {
  mean: null,
  fedavg: null,
  median: null,
  'lora-product': null,
  unclipped: null,
  secure: null,
  adjusted: null,
  'ffa-lora': null,
  rolora: null,
  'trimmed-mean': 1,
  krum: 1,
  'multi-krum': 1,
  bulyan: 1,
  fedavgm: 0.5,
  fedadagrad: 0.03,
  fedyogi: 0.01,
  fedadam: 0.01,
  fedprox: 0.01,
  'most-rows': 1000,
} as const;
type Name = keyof typeof named;

const isName = (text: string): text is Name => Object.hasOwn(named, text);
const isOneOf = <T extends string>(values: readonly T[], text: string): text is T =>
  (values as readonly string[]).includes(text);

function partOf(name: Name, number: number): Partial<AggregationRule> {
  if (name === 'fedavg') return { rule: 'mean' };
  if (isOneOf(meanRules, name) || name === 'median') return { rule: name };
  if (isOneOf(robustRules, name)) return { rule: name, hostile: number };
  if (isOneOf(serverKinds, name)) return { server: { kind: name, rate: number } };
  switch (name) {
    case 'fedprox':
      return { proximal: number };
    case 'ffa-lora':
      return { factors: 'b' };
    case 'rolora':
      return { factors: 'in-turn' };
    case 'adjusted':
      return { adjustsLosses: true };
    case 'most-rows':
      return { mostRows: number };
    case 'secure':
      return { secure: true };
    case 'unclipped':
      return {};
  }
}

/** As a person writes it, without what everybody has who chooses nothing. */
export function aggregationNames(aggregation: Aggregation): string {
  if (aggregation === 'fedavg') return 'mean';
  const { rule, hostile, clip, mostRows, server, proximal, factors, adjustsLosses, secure } = aggregation;
  return [
    hostile === undefined ? rule : `${rule}:${hostile}`,
    ...(clip === undefined ? ['unclipped'] : []),
    ...(mostRows === undefined ? [] : [`most-rows:${mostRows}`]),
    ...(server === undefined ? [] : [`${server.kind}:${server.rate}`]),
    ...(proximal === undefined ? [] : [`fedprox:${proximal}`]),
    ...(factors === undefined ? [] : [factors === 'b' ? 'ffa-lora' : 'rolora']),
    ...(adjustsLosses === true ? ['adjusted'] : []),
    ...(secure === true ? ['secure'] : []),
  ].join(', ');
}

/**
 * What a person writes: names with commas between them, each with a number after a colon where it takes one, such as
 * `median,fedadam:0.01`. Issues are sentences without a subject, as those of options are.
 */
export const aggregationText = z.string().transform((text, context): AggregationRule => {
  let [parsed, isClipped]: [Partial<AggregationRule>, boolean] = [{}, true];
  for (const word of text.split(',')) {
    const [name = '', numberText, ...rest] = word.trim().split(':');
    if (!isName(name) || rest.length > 0)
      return refuse(context, `must be some of ${Object.keys(named).join(', ')}, with commas between them`);
    const usual = named[name];
    if (usual === null && numberText !== undefined)
      return refuse(context, `must be given without a number for ${name}`);
    const number = numberText === undefined ? (usual ?? 0) : Number(numberText || Number.NaN);
    const part = partOf(name, number);
    if (Object.keys(part).some((field) => Object.hasOwn(parsed, field)))
      return refuse(context, `must not have ${name} beside another of its kind`);
    parsed = { ...parsed, ...part };
    if (name === 'unclipped') isClipped = false;
  }
  const checked = aggregationRuleSchema.safeParse({
    ...(isClipped ? defaultAggregation : { rule: 'mean' }),
    ...parsed,
  });
  if (!checked.success)
    return refuse(context, 'must have a number that its method can use, such as krum:1 or fedadam:0.01');
  return checked.data;
});
