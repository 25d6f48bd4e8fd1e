// A text as it is shown and learned from where nobody has decided otherwise: everything that is found in it is masked. And as a
// model is asked with it: masked as the texts of its training were.

import type { Masking } from '../../protocol/datasets/masking.ts';
import { findIdentifiers } from './find-identifiers.ts';
import { defaultMaskPolicy, maskWithEdits, type Masked } from './mask-text.ts';

export function defaultMasked(text: string): string {
  return maskedAs({ style: 'words' }, text);
}

/** @param masking Of an adapter (`sidecar.masking`) or a run (`plan.data.masking`); without one the text stays as it is. */
export function maskedAs(masking: Masking | null | undefined, text: string): string {
  return masking === null || masking === undefined ? text : editedAs(masking, text).text;
}

export function editedAs(masking: Masking, text: string): Masked {
  return maskWithEdits(text, findIdentifiers(text), { ...defaultMaskPolicy, ...masking.actions }, masking.style);
}

/** Removes everything that the identifier check finds, and leaves no placeholder or year in its place. */
export function withoutIdentifiers(text: string): string {
  const findings = findIdentifiers(text);
  const starts = [0, ...findings.map(({ end }) => end)];
  return starts.map((start, at) => text.slice(start, findings[at]?.start)).join(' ');
}
