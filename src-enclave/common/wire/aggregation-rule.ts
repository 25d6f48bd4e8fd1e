// The aggregation rule in a study's terms or a run's plan: how a round's contributions become the next shared adapter, and what the
// hospitals do for it during training. This file defines, validates and parses rules; the arithmetic is in src-enclave/ml/aggregation.

import { z } from 'zod';
import { refuse } from '../options/option-values.ts';

/** The averaging rules, which weight each hospital's contribution by its number of rows. */
const meanRules = ['mean', 'lora-product'] as const;
/** The Byzantine-robust rules, which discard individual values or whole contributions. */
const robustRules = ['median', 'trimmed-mean', 'krum', 'multi-krum', 'bulyan'] as const;
const serverKinds = ['fedavgm', 'fedadagrad', 'fedyogi', 'fedadam'] as const;

export const aggregationRuleSchema = z.strictObject({
  rule: z.enum([...meanRules, ...robustRules]),
  /** The number of malicious hospitals to tolerate. It applies to trimmed-mean, krum, multi-krum and bulyan. */
  hostile: z.int().min(1).max(2500).optional(),
  /** Clips a hospital's update to this multiple of the typical update norm for its number of rows. If absent, nothing is clipped. */
  clip: z.number().min(1).max(1e6).optional(),
  /** Caps a hospital's weight at this number of rows, whatever number it reports. If absent, there is no cap. */
  mostRows: z.int().min(1).max(1e12).optional(),
  /** A server optimiser that treats the aggregated update as a gradient. If absent, the aggregate itself is the next adapter. */
  server: z.strictObject({ kind: z.enum(serverKinds), rate: z.number().positive().max(100) }).optional(),
  /** The FedProx coefficient, which sets how strongly hospitals are pulled towards the shared adapter. */
  proximal: z.number().positive().max(1e4).optional(),
  /** The LoRA factor that hospitals train: only B (FFA-LoRA), or B and A alternately (RoLoRA). If absent, they train both. */
  factors: z.enum(['b', 'in-turn']).optional(),
  /** True if hospitals adjust their losses for their label distribution, which they must then disclose. */
  adjustsLosses: z.literal(true).optional(),
  /** True for secure aggregation: the server learns only the sum of the hospitals' contributions, and no individual one. */
  secure: z.literal(true).optional(),
});
export type AggregationRule = z.infer<typeof aggregationRuleSchema>;

/** An aggregation rule, or `fedavg` for the plain weighted mean that studies and runs used before the rule was configurable. */
export const aggregationSchema = z.union([z.literal('fedavg'), aggregationRuleSchema]);
export type Aggregation = z.infer<typeof aggregationSchema>;

/** True if the rule uses secure aggregation, so that the server learns only sums. */
export const isSecure = (aggregation: Aggregation): aggregation is AggregationRule & { readonly secure: true } =>
  aggregation !== 'fedavg' && aggregation.secure === true;

/** Honest hospitals stay within 1.2 times the typical update norm, or within twice that norm if their batch sizes differ. */
const defaultClip = 2;

/** An update that exceeds the clipping bound by more than this factor cannot come from honest training, and is discarded. */
export const discardFactor = 2.5;

export const defaultAggregation: AggregationRule = { rule: 'mean', clip: defaultClip };

function minContributions({ rule, hostile = 1 }: Pick<AggregationRule, 'rule' | 'hostile'>): number {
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

/** True for a Byzantine-robust rule. */
export const isRobust = (aggregation: Aggregation): boolean =>
  aggregation !== 'fedavg' && minContributions(aggregation) > 1;

/** The smallest sum that hides a hospital from the others. With two, each can subtract its own contribution and learn the other's. */
export const minHospitalsInSum = 3;

/** Returns the smallest secure sum that a study may have. Two hospitals learn each other's update from any average, but the server need not. */
export const minSecureSum = (hospitals: number, server: { unattested?: unknown; flower?: unknown }): number =>
  hospitals < minHospitalsInSum && !server.unattested && !server.flower ? 2 : minHospitalsInSum;

type AggregationSetting = {
  readonly contributions: number;
  readonly minSecureSum: number;
  readonly adapter: string;
  readonly hasDora: boolean;
  readonly hasLabels: boolean;
  readonly isInSteps: boolean;
  readonly isSplit: boolean;
};

/** Returns why the rule conflicts with the other settings, as a message without a subject, or null if it does not. */
export function aggregationProblem(aggregation: Aggregation, setting: AggregationSetting): string | null {
  if (aggregation === 'fedavg') return null;
  const { rule, factors, adjustsLosses, secure } = aggregation;
  const isOfLora = rule === 'lora-product' || factors !== undefined;
  if (setting.isSplit) return 'is not available in split training, where only the server trains';
  const { secure: _secure, ...unmasked } = aggregation;
  if (setting.isInSteps && needsRounds(unmasked))
    return 'needs training in rounds: synchronous training always averages the hospitals’ gradients';
  if (isOfLora && (setting.adapter !== 'lora' || setting.hasDora))
    return 'includes a method that needs LoRA without DoRA';
  if (rule === 'lora-product' && factors !== undefined)
    return 'cannot combine lora-product with ffa-lora or rolora: each of them already makes the average exact';
  if (adjustsLosses === true && !setting.hasLabels) return 'can include adjusted only for tasks with one label per row';
  if (secure === true) {
    if (rule !== 'mean' || adjustsLosses === true)
      return `cannot combine secure with ${rule === 'mean' ? 'adjusted' : rule}, which needs each hospital’s values: with secure aggregation, the server sees only the total`;
    if (setting.contributions < setting.minSecureSum)
      return `needs at least ${setting.minSecureSum} hospitals in every ${setting.isInSteps ? 'step' : 'round'} for secure aggregation, because a smaller sum could reveal a hospital’s update`;
  }
  const fewest = minContributions(aggregation);
  return setting.contributions < fewest
    ? `needs at least ${fewest} hospitals in every round for ${rule}, so that it can tolerate ${aggregation.hostile ?? 1} of them being malicious`
    : null;
}

/**
 * True if the rule selects training in rounds when the user chose no mode. Among such rules, only `secure` on its own also works in
 * synchronous training.
 */
export function needsRounds({ rule, clip: _clip, mostRows: _mostRows, ...rest }: AggregationRule): boolean {
  return rule !== 'mean' || Object.keys(rest).length > 0;
}

/** The names that `--aggregate` accepts, each with the default for the number after its colon. Null means that it takes no number. */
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

/** Formats a rule in the syntax of `--aggregate`, leaving out the default clipping. */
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
 * Parses `--aggregate`: comma-separated names, each with an optional number after a colon if it takes one, such as `median,fedadam:0.01`.
 * Error messages have no subject, like those of other options.
 */
export const aggregationText = z.string().transform((text, context): AggregationRule => {
  let [parsed, isClipped]: [Partial<AggregationRule>, boolean] = [{}, true];
  for (const word of text.split(',')) {
    const [name = '', numberText, ...rest] = word.trim().split(':');
    if (!isName(name) || rest.length > 0)
      return refuse(context, `must be a comma-separated list of ${Object.keys(named).join(', ')}`);
    const usual = named[name];
    if (usual === null && numberText !== undefined)
      return refuse(context, `must be given without a number for ${name}`);
    const number = numberText === undefined ? (usual ?? 0) : Number(numberText || Number.NaN);
    const part = partOf(name, number);
    if (Object.keys(part).some((field) => Object.hasOwn(parsed, field)))
      return refuse(context, `cannot combine ${name} with another method of the same kind`);
    parsed = { ...parsed, ...part };
    if (name === 'unclipped') isClipped = false;
  }
  const checked = aggregationRuleSchema.safeParse({
    ...(isClipped ? defaultAggregation : { rule: 'mean' }),
    ...parsed,
  });
  if (!checked.success)
    return refuse(
      context,
      'has a parameter that is invalid for its method. Valid examples are krum:1 and fedadam:0.01',
    );
  return checked.data;
});
