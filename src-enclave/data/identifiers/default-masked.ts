// A text as it is shown and learned from where nobody has decided otherwise: everything that is found in it is masked. And as a
// model is asked with it: masked as the texts of its training were.

import type { Masking } from '../../protocol/datasets/masking.ts';
import { findIdentifiers } from './find-identifiers.ts';
import { defaultMaskPolicy, maskText } from './mask-text.ts';

export function defaultMasked(text: string): string {
  return maskedAs({ style: 'words' }, text);
}

/** @param masking Of an adapter (`sidecar.masking`) or a run (`plan.data.masking`); without one the text stays as it is. */
export function maskedAs(masking: Masking | null | undefined, text: string): string {
  if (masking === null || masking === undefined) return text;
  return maskText(text, findIdentifiers(text), { ...defaultMaskPolicy, ...masking.actions }, masking.style);
}
