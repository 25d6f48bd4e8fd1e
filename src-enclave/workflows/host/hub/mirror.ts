// Validates the address of a model hub, which is either the public hub or a hospital's mirror. Remote servers require https, and plain http
// is allowed only on the loopback address. The same rule applies to redirects.

import { failureFor } from '../../../common/i18n/failure-messages.ts';

export const PUBLIC_HUB = 'https://huggingface.co';

/**
 * Parses a hub's base URL. The returned URL's path ends with a slash.
 * @throws Failure option-invalid.
 */
export function parseMirror(text: string): URL {
  const trimmed = text.trim();
  const url = URL.canParse(trimmed) ? new URL(trimmed) : null;
  const isPlain = url !== null && url.username === '' && url.password === '' && url.search === '' && url.hash === '';
  if (!isPlain || !(url.protocol === 'https:' || (url.protocol === 'http:' && isLoopback(url))))
    throw failureFor('option-invalid', 'hubMirrorInvalid');
  if (!url.pathname.endsWith('/')) url.pathname += '/';
  return url;
}

/** Returns true if a request to the mirror may be redirected to this URL. */
export function isAllowedTarget(url: URL, mirror: URL): boolean {
  if (url.protocol === 'https:') return true;
  return url.protocol === 'http:' && isLoopback(url) && isLoopback(mirror);
}

/** Formats the hub's URL for display and for the manifest, without the trailing slash. */
export function describeMirror(mirror: URL): string {
  return `${mirror.origin}${mirror.pathname.replace(/\/$/, '')}`;
}

function isLoopback({ hostname }: URL): boolean {
  return hostname === 'localhost' || hostname === '[::1]' || /^127(\.\d{1,3}){3}$/.test(hostname);
}
