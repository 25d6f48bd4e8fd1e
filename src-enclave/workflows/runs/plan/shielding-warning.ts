// Warns before training if shielding will be slower than training without an accelerator (docs/explanations/shielding.md#cost).

import type { MaskMode } from '../../../common/schemas/results/run-events.ts';

/** Up to this width, the isolated process alone needs as much CPU time as plain training (docs/reference/benchmarks.md). */
const maxNarrowWidth = 576;

/** `named` lists the addresses that the user gave. If it is empty, the accelerators are started on this computer. */
type Shielding = { readonly masks: MaskMode; readonly named: readonly string[] };

function slowdownOf({ masks, named }: Shielding, width: number | null): string | null {
  const slower = 'Shielded training will be slower than training without an accelerator';
  if (masks === 'book')
    return `${slower}, because this computer multiplies the one-time pads itself. Only --masks two-accelerators with two fast computers and a large model can save time.`;
  if (width !== null && width <= maxNarrowWidth)
    return `${slower}, because the one-time pads cost as much as the accelerators save with a model this small.`;
  if (named.length === 0)
    return `${slower}, because both accelerators share this computer. Name two faster computers with --accelerator.`;
  return width === null
    ? `${slower}, unless the model is large and both accelerators and their network are fast.`
    : null;
}

/** @param width The model's hidden size, or null if the model has not been opened. */
export function shieldingWarnings(shielding: Shielding | null, width: number | null) {
  const message = shielding && slowdownOf(shielding, width);
  return message === null ? [] : [{ code: 'shielding-slower', message }];
}
