// Decodes small files that a person typed or a shell wrote, such as keys, answers and passphrases. Windows PowerShell writes UTF-16 for
// `>`, UTF-8 with a byte order mark for `-Encoding utf8`, UTF-32 on request, and the ANSI code page for Set-Content; cmd.exe writes the OEM
// code page (PowerShell's about_Character_Encoding).

import { decode } from 'iconv-lite';

import { decodeHead } from './encoding.ts';
import { guessEncoding } from './guess-encoding.ts';

/** The numbers of the Windows ANSI and OEM code pages to try. */
const codePages = [
  1252, 850, 437, 1250, 852, 1251, 866, 1253, 737, 1254, 857, 1255, 1256, 1257, 874, 932, 936, 949, 950,
];

/**
 * Returns the possible decodings, the most likely first. There are several only for legacy code pages, which a few words cannot tell apart.
 */
export function readingsOf(bytes: Buffer): readonly [string, ...string[]] {
  const mark = bytes.subarray(0, 4).toString('hex');
  if (mark === 'fffe0000' || mark === '0000feff') return [decode(bytes, 'utf-32')];
  const { encoding } = guessEncoding(bytes);
  const likeliest = decodeHead(bytes, encoding);
  // A single code page character at the very end can be mistaken for truncated UTF-8.
  if (encoding.startsWith('utf-') && !(encoding === 'utf-8' && likeliest.includes('\uFFFD'))) return [likeliest];
  const all = new Set([likeliest, ...codePages.map((page) => decode(bytes, `cp${page}`))]);
  const [first = likeliest, ...others] = [...all].filter((text) => !text.includes('\uFFFD'));
  return [first, ...others];
}

export const typedText = (bytes: Buffer): string => readingsOf(bytes)[0];
