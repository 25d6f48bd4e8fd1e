// Detects e-mail and web addresses (with linkify-it), IP addresses, and possible photographs of a person: embedded images and image file
// names.

import { LinkifyIt } from 'linkify-it';

import { matchAtNumbers, matchesOf, type Detector } from '../subject.ts';

const links = new LinkifyIt({ fuzzyLink: false, fuzzyEmail: true, fuzzyIP: false });
const looseUrl =
  /(?<![\p{L}\d@./-])(?:www\.[\p{L}\d-]+(?:\.[\p{L}\d-]+)+|(?:[a-z\d-]{2,}\.){1,4}(?:com|org|net|edu|gov|info|io|eu|uk|de|fr|cn|ch|at|be|ca|us|nhs)(?:\/[^\s<>"'，。；）)]*)?)(?:\/[^\s<>"'，。；）)]*)?(?![\p{Ll}@])/gu;

/** Latin letters and digits, including the accented letters that RFC 6531 allows in e-mail addresses. */
const latin = String.raw`\p{Script=Latin}\d`;
const plainMail = new RegExp(
  String.raw`(?<![${latin}._%+-])[${latin}][${latin}._%+'-]{0,63}@[${latin}][${latin}-]{0,62}(?:\.[${latin}-]{2,63}){1,6}`,
  'gu',
);

export const findAddresses: Detector = ({ addresses }, add) => {
  for (const { text, start: offset } of addresses) {
    const put = (name: 'email' | 'url', start: number, end: number, confidence: number): void =>
      add({ class: name, start: offset + start, end: offset + end, confidence, detector: detectorOf[name] });
    // linkify-it needs a space or one of its own delimiters before an address, so it would miss one after "邮箱：".
    if (text.includes('@'))
      for (const { 0: found, index } of matchesOf(plainMail, text)) put('email', index, index + found.length, 0.98);
    if (text.includes('@') || text.includes('//'))
      for (const { schema, url, index, lastIndex } of links.match(text) ?? [])
        put(
          schema !== '' && schema !== 'mailto:' ? 'url' : url.startsWith('mailto:') ? 'email' : 'url',
          index,
          lastIndex,
          0.97,
        );
    for (const { 0: found, index } of matchesOf(looseUrl, text))
      put('url', index, index + found.replace(/[.,;:!?]+$/u, '').length, found.startsWith('www.') ? 0.95 : 0.7);
  }
};
const detectorOf = { email: 'e-mail address', url: 'web address' } as const;

const byte = '(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)';
const ipv4 = new RegExp(`(?<![\\d.])${byte}(?:\\.${byte}){3}(?::\\d{2,5}|/\\d{1,2})?(?![\\d]|\\.\\d)`, 'yu');
const ipv6 =
  /(?<![\p{L}\d:.])(?:(?:[0-9a-fA-F]{1,4}:){2,7}(?:[0-9a-fA-F]{1,4}|:)(?::?[0-9a-fA-F]{1,4}){0,6}(?:\/\d{1,3})?|(?:[0-9a-fA-F]{1,4}:)+(?::[0-9a-fA-F]{1,4}){1,6})(?![\p{L}\d:])/gu;

export const findIpAddresses: Detector = (subject, add) => {
  const { text } = subject;
  matchAtNumbers(subject, 4, ipv4, ({ 0: found }, start) => {
    if (/(?:version|section|v\.?|§)\s?$/iu.test(text.slice(Math.max(0, start - 10), start))) return;
    add({ class: 'ip-address', start, end: start + found.length, confidence: 0.9, detector: 'IPv4 address' });
  });
  for (const address of subject.addresses) {
    if (!address.text.includes(':')) continue;
    for (const { 0: found, index } of matchesOf(ipv6, address.text)) {
      const groups = found.replace(/\/\d+$/u, '').split(':');
      if (!(groups.length === 8 || found.includes('::')) || groups.filter((group) => group !== '').length < 3) continue;
      const start = address.start + index;
      add({ class: 'ip-address', start, end: start + found.length, confidence: 0.9, detector: 'IPv6 address' });
    }
  }
};

const embedded = /data:image\/[a-z+.-]{2,20};base64,[A-Za-z0-9+/=]{8,}/gu;
const imageFile =
  /(?<![\p{L}\d])[\p{L}\d_][\p{L}\d_\-/\\.]{0,80}\.(?:jpe?g|png|gif|bmp|tiff?|heic|webp|JPE?G|PNG|HEIC)(?![\p{L}\d])/gu;
const imageEnding = /\.(?:jpe?g|png|gif|bmp|tiff?|heic|webp)/iu;

export const findPictures: Detector = ({ addresses }, add) => {
  const put = (offset: number, found: string, confidence: number, detector: string): void =>
    add({ class: 'face-photo', start: offset, end: offset + found.length, confidence, detector });
  for (const { text, start } of addresses) {
    if (text.includes('data:image'))
      for (const { 0: found, index } of matchesOf(embedded, text)) put(start + index, found, 0.97, 'embedded image');
    if (imageEnding.test(text))
      for (const { 0: found, index } of matchesOf(imageFile, text)) put(start + index, found, 0.75, 'image file');
  }
};
