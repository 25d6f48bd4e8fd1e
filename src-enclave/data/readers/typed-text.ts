// Small files that a person typed or a shell wrote: keys, answers, passphrases. Windows PowerShell writes UTF-16 for `>`, UTF-8 with
// a byte order mark for `-Encoding utf8`, UTF-32 when asked, and the ANSI code page for Set-Content; cmd.exe writes the OEM code page
// (PowerShell's about_Character_Encoding).

import { decode } from 'iconv-lite';

import { decodeHead } from './encoding.ts';
import { guessEncoding } from './guess-encoding.ts';

/** ANSI and OEM code pages of Windows, as iconv-lite calls them. */
const codePages = [
  1252, 850, 437, 1250, 852, 1251, 866, 1253, 737, 1254, 857, 1255, 1256, 1257, 874, 932, 936, 949, 950,
];

/** What the bytes may say, the likeliest first: several only for a code page, which a few words do not tell. */
export function readingsOf(bytes: Buffer): readonly [string, ...string[]] {
  const mark = bytes.subarray(0, 4).toString('hex');
  if (mark === 'fffe0000' || mark === '0000feff') return [decode(bytes, 'utf-32')];
  const { encoding } = guessEncoding(bytes);
  const likeliest = decodeHead(bytes, encoding);
  // One letter of a code page at the very end passes for a cut one of UTF-8.
  if (encoding.startsWith('utf-') && !(encoding === 'utf-8' && likeliest.includes('\uFFFD'))) return [likeliest];
  const all = new Set([likeliest, ...codePages.map((page) => decode(bytes, `cp${page}`))]);
  const [first = likeliest, ...others] = [...all].filter((text) => !text.includes('\uFFFD'));
  return [first, ...others];
}

export const typedText = (bytes: Buffer): string => readingsOf(bytes)[0];
