// Recognises HL7 version 2 messages and raw emails within a text. Their fields and encodings hide names and numbers from the identifier
// check, so such a text is refused. A letter that only has lines such as "From:" and "To:" is not a raw email.

const hl7 = [
  // A header segment declares the delimiters, usually |^~\& (HL7 v2.5, 2.15.9).
  /(?:MSH|FHS|BHS)(?:[^\w\s]\^~|\|[^\w\s|-]{3,5}\|)/,
  // An archive may keep only the segments with the observations or the patient.
  /OBX\|\d*\|(?:TX|FT|ST|NM|SN|CE|CWE|ED|RP)\||PID\|\d*\|[^|\r\n]{0,99}\|[^|\r\n]{0,199}\|[^|\r\n]{0,99}\|[^|\r\n^]{1,99}\^/,
  /urn:hl7-org:v2xml|<MSH\.[12]>/,
];

const email = [
  // Mail programs do not display these fields (RFC 2045, and RFC 5322, 3.6).
  /\b(?:MIME-Version: *1\.0|Content-Transfer-Encoding: *(?:quoted-printable|base64|[78]bit|binary))/i,
  /\b(?:Content-Type: *(?:text|multipart|message)\/|(?:Message-ID|Return-Path): *<[^\s<>@]{1,200}@)/i,
  // An encoded word in a header (RFC 2047).
  /=\?[\w-]{1,30}\?[BQ]\?[^\s?]{1,200}\?=/i,
  // A body in quoted-printable (RFC 2045, 6.7) has UTF-8 sequences, or line breaks within words.
  /=(?:C[2-9A-F]|[DE][\dA-F])=[89AB][\dA-F]/,
  // The line's length is checked last, because checking it at every character would slow down all reading.
  /=(?=\r?\n[a-z])(?<=[^\r\n]{68}[a-z]=)/,
];

/** Returns the format of the raw message that the text contains, or null if it has none. */
export function rawMessageIn(text: string): 'hl7' | 'mails' | null {
  if (hl7.some((pattern) => pattern.test(text))) return 'hl7';
  return email.some((pattern) => pattern.test(text)) ? 'mails' : null;
}
