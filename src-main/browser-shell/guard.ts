// Pure checks that the browser shell applies to each request's method, URL and headers before doing anything else with it. They reject
// requests that another website could make the browser send: a foreign Host (DNS rebinding), a foreign Origin or a cross-site fetch.

import type { IncomingHttpHeaders } from 'node:http';

type RequestHead = {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly rawHeaders: readonly string[];
};

export type Refusal = {
  readonly status: 400 | 403 | 405 | 421;
  /** The explanation shown to the user, who may have arrived by following a link. */
  readonly sentence: string;
};

const methods = new Set(['GET', 'HEAD', 'POST', 'PUT']);
const allowedSites = new Set(['same-origin', 'none']);

function countOf(rawHeaders: readonly string[], name: string): number {
  return rawHeaders.filter((header, index) => index % 2 === 0 && header.toLowerCase() === name).length;
}

/** Returns the path of a request URL, still percent-encoded, without the query or fragment. */
export function pathOf(url: string): string {
  const end = url.search(/[?#]/);
  return end === -1 ? url : url.slice(0, end);
}

/** Returns why the request must be rejected, or null if it passes. Authentication happens afterwards. */
export function refusalOf({ method, url, headers, rawHeaders }: RequestHead, port: number): Refusal | null {
  const { host, origin } = headers;
  const isOurHost = host === `127.0.0.1:${port}` || host === `localhost:${port}`;
  if (!isOurHost || countOf(rawHeaders, 'host') !== 1)
    return { status: 421, sentence: 'Cloister is available only at the address that it printed in the terminal.' };
  if (!methods.has(method)) return { status: 405, sentence: 'Cloister does not support this HTTP method.' };
  if (!url.startsWith('/')) return { status: 400, sentence: 'The requested address is invalid.' };
  const site = headers['sec-fetch-site'];
  if (site !== undefined && !(typeof site === 'string' && allowedSites.has(site)))
    return {
      status: 403,
      sentence: 'Cloister cannot be opened from another page. Copy the address into the address bar.',
    };
  // Browsers omit the Origin header only on reads, so it is required for writes, and for `/events` unless the fetch is marked same-origin.
  const needsOrigin = (method !== 'GET' && method !== 'HEAD') || (pathOf(url) === '/events' && site !== 'same-origin');
  if (origin === undefined ? needsOrigin : origin !== `http://${host}`)
    return { status: 403, sentence: 'Cloister accepts requests only from its own page.' };
  return null;
}
