// Decodes small files that a person typed or a shell wrote, such as keys, answers and passphrases. Windows PowerShell writes UTF-16 for
// `>`, UTF-8 with a byte order mark for `-Encoding utf8`, UTF-32 on request, and the ANSI code page for Set-Content; cmd.exe writes the OEM
// code page (PowerShell's about_Character_Encoding).

import { isUtf8 } from 'node:buffer';

import type { Encoding } from '../../common/schemas/datasets/source-kinds.ts';

export type TypedText = {
  readonly text: string;
  /** The legacy code page that was guessed. Absent for Unicode. */
  readonly codePage?: Encoding;
};

export async function decodeTyped(bytes: Buffer): Promise<TypedText> {
  if (isUtf8(bytes) && !bytes.includes(0)) return { text: new TextDecoder().decode(bytes) };
  // The detector is slow to load.
  const { decodeUndeclared } = await import('./encoding.ts');
  return decodeUndeclared(bytes);
}

export const typedText = async (bytes: Buffer): Promise<string> => (await decodeTyped(bytes)).text;
