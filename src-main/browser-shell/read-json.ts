// Reads the JSON body of an API call, up to a size limit. The contract validates the content afterwards.

import type { IncomingMessage } from 'node:http';

export const maxCallBytes = 1024 * 1024;

type ReadJson =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly status: 400 | 413 | 415 };

/** Accepts only `application/json`. Allowing a content type that an HTML form can send would let other sites post requests (CSRF). */
function isJsonType(type: string | undefined): boolean {
  return /^application\/json\s*(;\s*charset="?utf-8"?\s*)?$/i.test(type ?? '');
}

/**
 * Reads and parses the request body. An empty body and `null` both mean that the call has no input.
 * @throws Error if the connection breaks.
 */
export async function readJson(request: IncomingMessage, maxBytes: number = maxCallBytes): Promise<ReadJson> {
  const { headers } = request;
  if (!isJsonType(headers['content-type']) || headers['content-encoding'] !== undefined)
    return { ok: false, status: 415 };
  if (Number(headers['content-length'] ?? 0) > maxBytes) return { ok: false, status: 413 };
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  let isTooLarge = false;
  await new Promise<void>((resolve, reject) => {
    request.on('data', (chunk: Uint8Array) => {
      bytes += chunk.length;
      if (bytes > maxBytes) isTooLarge = true;
      else chunks.push(chunk);
      // The rest of the body is read and discarded, so that the client can still receive the error response.
      if (isTooLarge) resolve();
    });
    request.on('end', resolve);
    request.on('error', reject);
    request.on('close', () => reject(new Error('the connection closed before the request body was complete')));
  });
  if (isTooLarge) return { ok: false, status: 413 };
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks));
    const value: unknown = text === '' ? undefined : JSON.parse(text);
    return { ok: true, value: value ?? undefined };
  } catch {
    return { ok: false, status: 400 };
  }
}
