// Redacts a single text. By default every identifier that is found is redacted, with dates and ages generalised. A text for inference is
// redacted in the same way as the model's training data.

import { defaultMaskPolicy, type Masking } from '../../common/schemas/datasets/masking.ts';
import { findIdentifiers } from './find-identifiers.ts';
import { maskWithEdits, type Masked } from './redact-text.ts';
import type { OwnIdentifier } from '../readers/own-identifiers.ts';

export { findIdentifiers };

export function defaultMasked(text: string): string {
  return maskedAs({ style: 'words' }, text);
}

/**
 * Redacts a text with the given settings.
 * @param masking The redaction settings of an adapter (`sidecar.masking`) or a run (`plan.data.masking`). Without them the text is returned
 * unchanged.
 */
export function maskedAs(masking: Masking | null | undefined, text: string): string {
  return masking === null || masking === undefined ? text : editedAs(masking, text).text;
}

export function editedAs(masking: Masking, text: string, own: readonly OwnIdentifier[] = []): Masked {
  return maskWithEdits(
    text,
    findIdentifiers(text, { own }),
    { ...defaultMaskPolicy, ...masking.actions },
    masking.style,
  );
}

/** Removes everything that the identifier check finds, and leaves no placeholder or year in its place. */
export function withoutIdentifiers(text: string): string {
  const findings = findIdentifiers(text);
  const starts = [0, ...findings.map(({ end }) => end)];
  return starts.map((start, at) => text.slice(start, findings[at]?.start)).join(' ');
}
