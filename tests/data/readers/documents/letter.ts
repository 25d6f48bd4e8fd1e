// One letter through the door that all letters come in by, without a thread of its own for each.

import { DocumentReader } from '../../../../src-enclave/data/readers/documents/document-reader.ts';
import { textOfDocument } from '../../../../src-enclave/data/readers/documents/document-text.ts';
import type { ExtractedText } from '../../../../src-enclave/data/readers/documents/page.ts';
import { afterAll } from 'vitest';

/** The text, then what is remarked. */
export const told = ({ text, remarks }: ExtractedText): readonly string[] => [text, ...[...remarks].sort()];

export function letterReader(): (content: Buffer | string, type?: string) => Promise<readonly string[]> {
  const reader = new DocumentReader();
  afterAll(() => reader.close());
  return async (content, type = '') => {
    const found = await textOfDocument({ name: 'a', bytes: Buffer.from(content), type }, (request) =>
      reader.read(request),
    );
    if ('wrong' in found) throw new Error(found.wrong);
    return told(found);
  };
}
