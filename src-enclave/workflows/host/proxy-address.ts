// Validates a proxy address from any source and determines the part that may be displayed. Credentials in the address are used but never
// shown.

export type ProxyAddress =
  | { readonly kind: 'usable'; readonly url: URL; readonly shown: string }
  | { readonly kind: 'unusable'; readonly reason: 'address' | 'protocol' };

/** Returns true if the credentials can be decoded. They are percent-encoded, so a bare % makes them invalid. */
function hasReadableLogin({ username, password }: URL): boolean {
  try {
    decodeURIComponent(`${username}${password}`);
    return true;
  } catch {
    return false;
  }
}

export function readProxyAddress(address: string): ProxyAddress {
  const url = URL.parse(address);
  if (url === null || url.hostname === '' || !hasReadableLogin(url)) return { kind: 'unusable', reason: 'address' };
  if (url.protocol !== 'http:' && url.protocol !== 'https:') return { kind: 'unusable', reason: 'protocol' };
  return { kind: 'usable', url, shown: url.origin };
}

/**
 * Returns the header value for Basic authentication (RFC 7617), the only scheme that Cloister supports. Null if the address has no
 * credentials.
 */
export function basicLogin({ username, password }: URL): string | null {
  if (username === '' && password === '') return null;
  return `Basic ${Buffer.from(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`).toString('base64')}`;
}

/** Returns the names of the authentication schemes that a proxy offers in a 407 response (RFC 9110, 11.7.1). */
export const schemesOf = (offers: readonly string[]): readonly string[] =>
  offers.flatMap((offer) => /^[\w-]{1,20}/.exec(offer) ?? []);
