// Lists the ways in which earlier releases may have decoded a passphrase file, so that what they encrypted still opens. A few words cannot
// tell code pages apart, so this also lets a file from another computer open it.

import { decode } from 'iconv-lite';

/** The Windows ANSI and OEM code pages, and the other encodings that releases up to 0.5.0 guessed. */
const encodings = [
  ...[1252, 850, 437, 1250, 852, 1251, 866, 1253, 737, 1254, 857, 1255, 1256, 1257, 874, 932, 936, 949, 950].map(
    (page) => `cp${page}`,
  ),
  'macintosh',
  'latin1',
];

/** @param isUnicode True if the file is valid Unicode. The first releases read even that as UTF-8, and kept its byte order mark. */
export function otherDecodings(bytes: Buffer, isUnicode: boolean): readonly string[] {
  const legacy = isUnicode ? [] : encodings.map((encoding) => decode(bytes, encoding));
  return [bytes.toString('utf8'), ...legacy.filter((text) => !text.includes('\uFFFD'))];
}
