// The input for the vault's passphrase, used both for setting it and for unlocking.

import type { ReactElement } from 'react';
import { TextField, type TextFieldProps } from '../../components/text-field.tsx';

export const minPassphraseLength = 12;

export function PassphraseField(props: Omit<TextFieldProps, 'type' | 'maxLength'>): ReactElement {
  return <TextField {...props} type="password" maxLength={1024} />;
}
