// Writes the browser shell's HTTP responses and adds the security headers to each. The content security policy is the same as the Electron
// window's, except that the page may connect to its own origin to make API calls.

import { createHash } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import type { Reply } from '../../src-enclave/common/ipc/contract.ts';
import { contentPolicy, responseHeaders } from '../electron/security.ts';

const pagePolicy = contentPolicy.replace("connect-src 'none'", "connect-src 'self'");

const deniedFeatures = [
  'accelerometer',
  'autoplay',
  'camera',
  'display-capture',
  'encrypted-media',
  'fullscreen',
  'gamepad',
  'geolocation',
  'gyroscope',
  'hid',
  'idle-detection',
  'local-fonts',
  'magnetometer',
  'microphone',
  'midi',
  'payment',
  'picture-in-picture',
  'publickey-credentials-get',
  'screen-wake-lock',
  'serial',
  'storage-access',
  'usb',
  'window-management',
  'xr-spatial-tracking',
];

const commonHeaders: Readonly<Record<string, string>> = {
  ...responseHeaders,
  'content-security-policy': pagePolicy,
  'permissions-policy': deniedFeatures.map((feature) => `${feature}=()`).join(', '),
  'x-frame-options': 'DENY',
};

type Body = Uint8Array | string;

/** Sends a response, omitting the body for a HEAD request. Does nothing if the headers were already sent or the response was destroyed. */
export function answer(
  response: ServerResponse,
  status: number,
  headers: Readonly<Record<string, string>>,
  body: Body = '',
): void {
  if (response.headersSent || response.destroyed) return;
  const length = String(Buffer.byteLength(body));
  response.writeHead(status, {
    ...commonHeaders,
    'cache-control': 'no-store',
    ...headers,
    ...(status === 204 ? {} : { 'content-length': length }),
  });
  response.end(response.req.method === 'HEAD' ? undefined : body);
}

export function sendJson(response: ServerResponse, status: number, reply: Reply): void {
  answer(response, status, { 'content-type': 'application/json; charset=utf-8' }, JSON.stringify(reply));
}

/** Writes the headers of a server-sent event stream. The caller writes the events. */
export function openEventStream(response: ServerResponse): void {
  response.writeHead(200, {
    ...commonHeaders,
    'content-type': 'text/event-stream; charset=utf-8',
    'cache-control': 'no-store',
  });
}

/**
 * Writes the headers of a download. The caller writes the body. The name is given as an ASCII fallback and in UTF-8 (RFC 6266, appendix D),
 * where every character that is not an `attr-char` must be percent-encoded (RFC 8187, section 3.2.1).
 */
export function openAttachment(response: ServerResponse, name: string, sizeBytes: number | null): void {
  const fallback = name.replaceAll(/[^\w .-]/g, '_');
  const encoded = Buffer.from(name)
    .toString('latin1')
    .replaceAll(/[^\w.-]/g, (byte) => `%${Buffer.from(byte, 'latin1').toString('hex').toUpperCase()}`);
  response.writeHead(200, {
    ...commonHeaders,
    'content-type': 'application/octet-stream',
    'content-disposition': `attachment; filename="${fallback}"; filename*=UTF-8''${encoded}`,
    'cache-control': 'no-store',
    ...(sizeBytes === null ? {} : { 'content-length': sizeBytes }),
  });
}

const style = `:root{color-scheme:light dark;font:16px/1.5 system-ui,sans-serif}main{max-width:34rem;margin:18vh auto 0;padding:0 1.5rem}h1{font-size:1.25rem}`;
const styleHash = createHash('sha256').update(style).digest('base64');
const plainPolicy = `default-src 'none'; style-src 'sha256-${styleHash}'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`;

export type PlainPage = { readonly title: string; readonly sentences: readonly string[] };

/** Sends a static HTML page to a visitor who was refused. The page never echoes any part of the request. */
export function sendPage(response: ServerResponse, status: number, { title, sentences }: PlainPage): void {
  const paragraphs = sentences.map((sentence) => `<p>${sentence}</p>`).join('\n');
  answer(
    response,
    status,
    { 'content-type': 'text/html; charset=utf-8', 'content-security-policy': plainPolicy },
    `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Cloister</title><style>${style}</style></head>
<body>
<main>
<h1>${title}</h1>
${paragraphs}
</main>
</body>
</html>
`,
  );
}
