// Lists the trusted certificate authorities: those bundled with the program, those in NODE_EXTRA_CA_CERTS and, where available, those that
// the hospital's IT added to the system store. Every TLS connection to a study's server uses this list, so that the check-up matches the
// real connection.

import * as tls from 'node:tls';

export function knownAuthorities(): { readonly ca?: string[] } {
  // Older runtimes of the desktop app do not have this API.
  if (typeof tls.getCACertificates !== 'function') return {};
  return { ca: [...new Set([...tls.getCACertificates('default'), ...tls.getCACertificates('system')])] };
}
