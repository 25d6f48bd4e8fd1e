// Determines who signed a TLS connection's certificate, and whether it chains to one of the public roots bundled with Node. If it does not,
// the signer is the hospital's or the study's own certificate authority, which is also what a TLS-inspecting proxy looks like.

import { X509Certificate } from 'node:crypto';
import { rootCertificates, type TLSSocket } from 'node:tls';

export type TlsFacts = {
  /** OpenSSL's or Node's code for why the certificate was rejected. Null if it was accepted. */
  readonly refusal: string | null;
  /** True if the certificate chains to a root that is bundled with Node. */
  readonly isPublic: boolean;
  /** The organisation, or failing that the common name, of the topmost authority in the chain. */
  readonly signer: string;
  readonly validUntil: string;
};

const maxChainLength = 10;
const maxNameLength = 80;

let roots: ReadonlyMap<string, readonly X509Certificate[]> | null = null;

/** Returns Node's bundled roots by subject. They are parsed on first use, because parsing over a hundred certificates takes a moment. */
function bundledRoots(): ReadonlyMap<string, readonly X509Certificate[]> {
  roots ??= Map.groupBy(
    rootCertificates.map((pem) => new X509Certificate(pem)),
    ({ subject }) => subject,
  );
  return roots;
}

function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  try {
    return certificate.verify(issuer.publicKey);
  } catch {
    // The issuer's key is of a type that cannot have made this signature.
    return false;
  }
}

function isBundled(certificate: X509Certificate): boolean {
  const named = bundledRoots().get(certificate.issuer) ?? [];
  return named.some((root) => isSignedBy(certificate, root));
}

/** Returns the chain upwards from the server's certificate, for as long as each one is really signed by the next. */
function chainOf(leaf: X509Certificate): readonly X509Certificate[] {
  const chain = [leaf];
  for (let last = leaf; chain.length < maxChainLength;) {
    const issuer = last.issuerCertificate;
    if (issuer === undefined || issuer.fingerprint256 === last.fingerprint256 || !isSignedBy(last, issuer)) break;
    chain.push(issuer);
    last = issuer;
  }
  return chain;
}

/** Extracts the organisation (`O=`), or failing that the common name (`CN=`), from a distinguished name as Node prints it. */
function organisationOf(lines: string): string {
  const [, found] = /^O=(.+)$/m.exec(lines) ?? /^CN=(.+)$/m.exec(lines) ?? [];
  // The name is untrusted, so remove control and format characters, which could manipulate a terminal or reverse the text.
  const name = found?.replaceAll(/[\p{Cc}\p{Cf}]+/gu, ' ').slice(0, maxNameLength) ?? '';
  return name.trim() === '' ? 'an unnamed certificate authority' : name;
}

export function factsOfCertificate(leaf: X509Certificate, refusal: string | null): TlsFacts {
  const chain = chainOf(leaf);
  const last = chain.at(-1) ?? leaf;
  return {
    refusal,
    // Any certificate in the chain counts, because a root may be cross-signed by an older root.
    isPublic: chain.some(isBundled),
    signer: organisationOf(last.issuer),
    validUntil: leaf.validTo,
  };
}

/** Returns null if the peer presented no certificate. */
export function tlsFactsOf(socket: TLSSocket): TlsFacts | null {
  const leaf = socket.getPeerX509Certificate();
  if (leaf === undefined) return null;
  // Node's types declare an Error here, but the actual value is the error code.
  const reason: unknown = socket.authorizationError;
  const refusal = socket.authorized ? null : typeof reason === 'string' ? reason : 'unknown';
  return factsOfCertificate(leaf, refusal);
}
