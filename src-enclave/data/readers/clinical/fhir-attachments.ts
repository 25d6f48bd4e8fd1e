// Extracts the text of a FHIR attachment, which may be inline, in a Binary resource of the export, or in a file in the chosen folder.
// Nothing is fetched over the network, and no reference can reach outside that folder.

import { realpath } from 'node:fs/promises';
import { join } from 'node:path';

import { hasCode } from '../../../common/base/failure.ts';
import type { BinaryStore } from './binary-store.ts';
import type { DocumentReader } from '../documents/document-reader.ts';
import { textOfDocument } from '../documents/document-text.ts';
import type { ExtractedText } from '../documents/page.ts';
import { idInReference } from './fhir-references.ts';
import type { Attachment } from './fhir-resource.ts';
import { maximumLineBytes } from '../limits.ts';
import { asSourceFailure, formatBytes, outsideFolder } from '../source-failure.ts';
import { isInside, openSourceFile, readRange } from '../source-file.ts';

type AttachmentText =
  | ({ readonly kind: 'text' } & ExtractedText)
  /** The attachment is empty or is not text, such as an image or a scan. */
  | { readonly kind: 'other' }
  /** The attachment is stored outside the export. */
  | { readonly kind: 'outside' }
  | { readonly kind: 'wrong'; readonly message: string };

export type AttachmentPlaces = {
  /** The real path of the chosen folder. Null if only a file was chosen. */
  readonly root: string | null;
  readonly binaries: BinaryStore;
  readonly documents: DocumentReader;
};

/** The supported content types, ordered from plain text to formats made for display. */
const formats = [
  /^text\/plain/,
  /^$/,
  /^(?:text\/html|application\/xhtml)/,
  /^(?:text|application)\/(?:[a-z0-9.-]+\+)?xml/,
  /^(?:text|application)\/(?:x-)?(?:rtf|richtext)/,
  /officedocument|opendocument/,
  /^application\/pdf/,
  // Servers also use these types for RTF and CDA.
  /^application\/(?:msword|octet-stream)|^text\//,
];

/** Returns the rank of the attachment's content type in `formats`. Lower means closer to plain text. */
export function plainness({ contentType }: Attachment): number {
  const place = formats.findIndex((format) => format.test(contentType));
  return place === -1 ? formats.length : place;
}

/**
 * Returns the text of an attachment. `line` is used in error messages.
 * @throws Failure data-invalid if the reference points outside the folder.
 */
export async function textOfAttachment(
  attachment: Attachment,
  places: AttachmentPlaces,
  line: number,
): Promise<AttachmentText> {
  if (attachment.data !== null) return await decodeAttachment(attachment.contentType, attachment.data, places);
  const { url } = attachment;
  if (url === '') return { kind: 'other' };
  const binary = places.binaries.get(idInReference(url, 'Binary'));
  if (binary !== null)
    return await decodeAttachment(binary.contentType || attachment.contentType, binary.data ?? '', places);
  if (/^(?:https?|ftp|urn|data|mailto|s3|gs|cid):/i.test(url) || idInReference(url, 'Binary') !== '')
    return { kind: 'outside' };
  const path = safePath(url);
  if (path === null) throw outsideFolder(line);
  if (places.root === null) return { kind: 'outside' };
  return await readAttachedFile(places.root, path, attachment.contentType, places, line);
}

// Returns the URL as a safe relative path, or null. Absolute paths, "..", and Windows drives and backslashes are refused on every platform.
function safePath(url: string): string | null {
  let path: string;
  try {
    path = decodeURIComponent(url);
  } catch {
    return null;
  }
  const parts = path.split('/');
  const isPlain = !/[\\\0:]/.test(path) && !path.startsWith('/') && !path.startsWith('~') && !parts.includes('..');
  return isPlain ? parts.filter((part) => part !== '' && part !== '.').join('/') : null;
}

async function readAttachedFile(
  root: string,
  path: string,
  contentType: string,
  { documents }: AttachmentPlaces,
  line: number,
): Promise<AttachmentText> {
  const type = contentType || (/\.x?html?$/i.test(path) ? 'text/html' : 'text/plain');
  if (plainness({ contentType: type, data: null, url: '' }) === formats.length) return { kind: 'other' };
  try {
    const real = await realpath(join(root, path));
    if (!isInside(root, real)) throw outsideFolder(line);
    const file = await openSourceFile(real);
    if (file.sizeBytes > maximumLineBytes)
      return {
        kind: 'wrong',
        message: `the attached file is larger than ${formatBytes(maximumLineBytes)}. Shorten or split it.`,
      };
    return await toText(await readRange(file, 0, file.sizeBytes), type, documents);
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'ENOTDIR', 'ENAMETOOLONG', 'ELOOP'))
      return {
        kind: 'wrong',
        message: 'the attached file is missing. Copy the attachments into the folder of the export.',
      };
    throw asSourceFailure(error, 'an attachment');
  }
}

async function decodeAttachment(
  contentType: string,
  data: string,
  { documents }: AttachmentPlaces,
): Promise<AttachmentText> {
  if (plainness({ contentType, data, url: '' }) === formats.length || data.trim() === '') return { kind: 'other' };
  if (!/^[A-Za-z0-9+/\s]*=?\s*=?\s*$/.test(data))
    return { kind: 'wrong', message: 'the attachment is not valid base64.' };
  return await toText(Buffer.from(data, 'base64'), contentType, documents);
}

async function toText(bytes: Buffer, type: string, documents: DocumentReader): Promise<AttachmentText> {
  const found = await textOfDocument({ name: 'the attachment', bytes, type }, (request) => documents.read(request));
  if ('wrong' in found) return { kind: 'wrong', message: found.wrong.replace(/^it /, 'the attachment ') };
  return found.text.trim() === '' ? { kind: 'other' } : { kind: 'text', ...found };
}
