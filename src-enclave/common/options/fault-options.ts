// The faults that `--faults` can inject into a simulation, and the parser for that option.

import { z } from 'zod';
import { refuse } from './option-values.ts';

export const faultNames = [
  'kill-hospital',
  'kill-server',
  'cut',
  'delay',
  'sleep',
  'wrong-software',
  'other-connection',
  'altered-evidence',
  'simulated-for-hardware',
  'wrong-policy',
] as const;
export type FaultName = (typeof faultNames)[number];

export const faults = z.string().transform((text, context): readonly FaultName[] => {
  if (text === 'all') return faultNames;
  const names = text.split(',').map((part) => part.trim());
  const known = faultNames.filter((fault) => names.includes(fault));
  if (known.length === names.length) return known;
  return refuse(context, `must be all, or a comma-separated list of ${faultNames.join(', ')}`);
});
