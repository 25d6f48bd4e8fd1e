// The worker thread that parses office documents and PDFs. Its input is untrusted, so it has its own memory limit and may be terminated at
// any time. It holds no open files or connections.

import { extname } from 'node:path';
import { parentPort } from 'node:worker_threads';

import { Failure } from '../../../common/base/failure.ts';
import { maximumDocumentBytes } from './document-reader.ts';
import type { DocumentAnswer, DocumentRequest } from './document-reader.ts';
import type { ExtractedText } from './page.ts';
import { damagedDocument } from '../xml.ts';

/** The maximum nesting depth of embedded documents. */
const maxEmbeddingDepth = 3;

/** Extracts a document's text. Each format's reader is loaded when it is first needed. */
async function textOf(
  request: DocumentRequest,
  allowance = { bytes: maximumDocumentBytes },
  depth = 0,
): Promise<ExtractedText> {
  const { kind, name } = request;
  const bytes = Buffer.from(request.bytes.buffer, request.bytes.byteOffset, request.bytes.length);
  if (kind === 'pdf') return await (await import('./pdf-text.ts')).textOfPdf(name, bytes);
  if (kind === 'rtf') {
    const shown = (await import('./rtf-text.ts')).textOfRtf(bytes);
    if (shown.remarks.has('text-cut')) throw damagedDocument(name);
    return shown;
  }
  const { textOfOffice } = await import('./office-text.ts');
  return await textOfOffice(name, bytes, allowance, async (part, inserted) => {
    if (depth === maxEmbeddingDepth) return null;
    const { textOfDocument } = await import('./document-text.ts');
    const document = { name, bytes: inserted, type: extname(part).toLowerCase() };
    const found = await textOfDocument(document, (inner) => textOf(inner, allowance, depth + 1)).catch(() => null);
    return found === null || 'wrong' in found ? null : found;
  });
}

parentPort?.on('message', (request: DocumentRequest) => {
  textOf(request).then(
    (shown) => parentPort?.postMessage(shown satisfies DocumentAnswer),
    // Only a Failure's message is passed on, because other errors may quote the document's content.
    (error: unknown) => {
      const { message, sentence } = error instanceof Failure ? error : damagedDocument(request.name);
      parentPort?.postMessage({ wrong: message, sentence } satisfies DocumentAnswer);
    },
  );
});
