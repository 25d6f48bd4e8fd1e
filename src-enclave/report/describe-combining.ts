// How the adapters of a round become one, in plain words.

import type { Aggregation, AggregationRule } from '../protocol/wire/aggregation-rule.ts';
import { formatCount, plural } from './format.ts';

function ruleOf({ rule, hostile = 1 }: AggregationRule): string {
  switch (rule) {
    case 'mean':
      return 'by weighted average (FedAvg)';
    case 'lora-product':
      return 'by weighted average of what the adapters do, brought back to their rank';
    case 'median':
      return 'by the median of each value';
    case 'trimmed-mean':
      return `by the average of each value without the ${plural(hostile, 'largest and the smallest', 'largest and smallest')}`;
    case 'krum':
      return 'by taking the adapter that is most like the others (Krum)';
    case 'multi-krum':
      return 'by weighted average of the adapters that are most like the others (Multi-Krum)';
    case 'bulyan':
      return 'by the values nearest to the median, of adapters that are like each other (Bulyan)';
  }
}

const serverNames = { fedavgm: 'FedAvgM', fedadagrad: 'FedAdagrad', fedyogi: 'FedYogi', fedadam: 'FedAdam' } as const;

/** Empty where a hospital counts for all rows that it says it has. */
export const describeMostRows = ({ mostRows }: Pick<AggregationRule, 'mostRows'>): readonly string[] =>
  mostRows === undefined ? [] : [`a hospital counts for ${formatCount(mostRows)} rows at most`];

/** Without a full stop. */
export function describeCombining(aggregation: Aggregation): string {
  if (aggregation === 'fedavg') return 'by weighted average (FedAvg)';
  const { clip, server, proximal, factors, adjustsLosses, secure } = aggregation;
  return [
    ruleOf(aggregation),
    ...(secure === true
      ? ['the server learns the sum of what hospitals have, and no part of it (secure aggregation)']
      : []),
    ...(server === undefined ? [] : [`from which a server optimiser takes its step (${serverNames[server.kind]})`]),
    ...(clip === undefined
      ? []
      : [
          secure === true
            ? `a hospital that moved it more than ${formatCount(clip)} times as far as usual cuts its own part back`
            : `what moves it more than ${formatCount(clip)} times as far as usual is cut back or does not count, and the office is told whose it was`,
        ]),
    ...describeMostRows(aggregation),
    ...(proximal === undefined ? [] : ['hospitals are held near the shared adapter while they train (FedProx)']),
    ...(factors === undefined
      ? []
      : [
          factors === 'b'
            ? 'hospitals train one of LoRA’s two factors (FFA-LoRA)'
            : 'hospitals train LoRA’s two factors in turn (RoLoRA)',
        ]),
    ...(adjustsLosses === true ? ['losses are adjusted by how common each label is at a hospital and at all'] : []),
  ].join('; ');
}
