// Parses and validates the accelerator addresses that the user gives for a shielded run.

import { z } from 'zod';
import { parseHostPort } from '../base/host-port.ts';
import { refuse } from './option-values.ts';
import type { MaskMode } from '../schemas/results/run-events.ts';

export const acceleratorsSchema = z.string().transform((text, context): readonly string[] => {
  const addresses = text.split(',').map((address) => address.trim());
  if (addresses.every((address) => parseHostPort(address) !== null)) return addresses;
  return refuse(context, 'must be HOST:PORT, or two such addresses separated by a comma');
});

/** Returns what is wrong with `--accelerator`, or null. It needs a shielded run, and as many addresses as the `--masks` mode uses. */
export function acceleratorProblem(
  isShielded: boolean,
  { accelerator = [], masks }: { readonly accelerator?: readonly string[]; readonly masks?: MaskMode },
): string | null {
  if (accelerator.length === 0) return null;
  if (!isShielded) return 'needs shielded training: use train --shielded or simulate --method shielded';
  const needed = masks === 'book' ? 1 : 2;
  if (accelerator.length !== needed)
    return `needs ${needed === 1 ? 'one address' : 'two addresses'} with --masks ${masks}`;
  // One accelerator gets the one-time pads and the other the padded values, over unencrypted connections. Anyone who observes or runs both
  // can recover the values, so at most one of them may be remote.
  return accelerator.filter((address) => !isThisComputer(address)).length > 1
    ? 'can include only one remote address, because the connections are not encrypted. Reach the second accelerator through a local tunnel, such as ssh -L'
    : null;
}

function isThisComputer(address: string): boolean {
  const host = parseHostPort(address)?.host ?? '';
  return host === 'localhost' || host === '::1' || /^127(\.\d{1,3}){3}$/.test(host);
}
