// Parses and validates the accelerator addresses that the user gives for a shielded run.

import { z } from 'zod';
import { isNetworkAccelerator, parseAcceleratorAddress, type AcceleratorAddress } from '../base/accelerator-address.ts';
import { refuse } from './option-values.ts';
import type { MaskMode } from '../schemas/results/run-plan.ts';

export const acceleratorsSchema = z.string().transform((text, context): readonly string[] => {
  const addresses = text.split(',').map((address) => address.trim());
  if (addresses.every(isNetworkAccelerator)) return addresses;
  if (addresses.some((address) => address.includes('#') && !isNetworkAccelerator(address)))
    return refuse(context, 'must be HOST:PORT#FINGERPRINT, with all 64 characters of the fingerprint');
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
  // One accelerator gets the one-time pads and the other the padded values. Anyone who observes or runs both can recover the values.
  const [first, second] = accelerator.map(parseAcceleratorAddress);
  if (first === undefined || second === undefined) return null;
  if (first.fingerprint !== null && first.fingerprint === second.fingerprint)
    return 'names the same fingerprint twice. Use two independent accelerators, each with its own key';
  if (isThisComputer(first) || isThisComputer(second)) return null;
  return first.fingerprint === null || second.fingerprint === null
    ? 'can include only one remote address, unless both connections are encrypted. Start each accelerator with --key, and use the addresses that they print'
    : null;
}

function isThisComputer({ remote }: AcceleratorAddress): boolean {
  const host = remote?.host ?? '';
  return host === 'localhost' || host === '::1' || /^127(\.\d{1,3}){3}$/.test(host);
}
