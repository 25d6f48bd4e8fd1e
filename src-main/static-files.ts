// Serves static files from one folder by mapping a URL path to a file and its MIME type. Both shells use it for dist/renderer. It reads
// only inside `root`, does not follow links that lead outside, and never lists folders.

import { readFile, realpath } from 'node:fs/promises';
import { extname, join, sep } from 'node:path';

type StaticAnswer = {
  readonly status: 200 | 404;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array<ArrayBuffer>;
};

const mimeTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.gif': 'image/gif',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.jpg': 'image/jpeg',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webp': 'image/webp',
  '.woff': 'font/woff',
  '.woff2': 'font/woff2',
};

/** Returns the MIME type for a file name, or null if the app does not serve that type. */
function mimeType(fileName: string): string | null {
  return mimeTypes[extname(fileName).toLowerCase()] ?? null;
}

/** Allows only letters, digits and `.-_~@+`, with no leading dot, so that no file system gives a segment special meaning. */
const safeSegment = /^[\w~@+-][\w.~@+-]*$/;

/**
 * Decodes a URL path once and splits it into segments. Returns null for an unsafe path, such as one with traversal, backslashes, drive
 * letters, control characters or double encoding.
 */
function safeSegments(urlPath: string): readonly string[] | null {
  if (!urlPath.startsWith('/') || urlPath.length > 1000) return null;
  let decoded: string;
  try {
    decoded = decodeURIComponent(urlPath.slice(1));
  } catch {
    return null;
  }
  const segments = decoded === '' ? ['index.html'] : decoded.split('/');
  return segments.every((segment) => safeSegment.test(segment)) ? segments : null;
}

const notFound: StaticAnswer = { status: 404, headers: {}, body: new Uint8Array() };

/** Matches the content-hashed names that the bundler generates. Such files never change. */
const hashedName = /-[\w-]{8}\.\w+$/;

/**
 * @param root The folder being served.
 * @param urlPath The URL's path as received, still percent-encoded and without the query. `/` maps to index.html.
 */
export async function readStaticFile(root: string, urlPath: string): Promise<StaticAnswer> {
  const segments = safeSegments(urlPath);
  if (segments === null) return notFound;
  const type = mimeType(segments.at(-1) ?? '');
  if (type === null) return notFound;
  try {
    const [realRoot, path] = await Promise.all([realpath(root), realpath(join(root, ...segments))]);
    if (!path.startsWith(realRoot + sep)) return notFound;
    const body = new Uint8Array(await readFile(path));
    const isHashed = segments[0] === 'assets' && hashedName.test(segments.at(-1) ?? '');
    return {
      status: 200,
      headers: {
        'content-type': type,
        'cache-control': isHashed ? 'public, max-age=31536000, immutable' : 'no-cache',
      },
      body,
    };
  } catch {
    return notFound;
  }
}
