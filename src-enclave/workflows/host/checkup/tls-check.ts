// Checks whether the server's certificate is accepted and whether TLS is being inspected on the way. An inspecting proxy is not a reason to
// stop, because Cloister's own channel to the attested server is encrypted independently of TLS.

import { accessSync, constants } from 'node:fs';
import { type Check, makeCheck, type Finding, noServerNamed, networkCheckTexts } from './check.ts';
import type { Visit } from './server-visit.ts';
import type { TlsFacts } from './tls-facts.ts';

const { texts, finding } = networkCheckTexts('tls');

const nameCodes = new Set(['ERR_TLS_CERT_ALTNAME_INVALID', 'HOSTNAME_MISMATCH']);

/** Works out why the certificate authority is unknown. Node only prints a warning if the NODE_EXTRA_CA_CERTS file is unreadable. */
function whyUnknown(): 'unknown-authority' | 'authority-unreadable' | 'authority-other' {
  const path = process.env['NODE_EXTRA_CA_CERTS'];
  if (!path) return 'unknown-authority';
  try {
    accessSync(path, constants.R_OK);
    return 'authority-other';
  } catch {
    return 'authority-unreadable';
  }
}

function refused(host: string, code: string, { signer, isPublic, validUntil }: TlsFacts): Finding {
  const args = { host, signer, code };
  if (code === 'CERT_HAS_EXPIRED')
    return finding('failed', 'expired', args, { found: `The certificate expired on ${validUntil}.` });
  if (code === 'CERT_NOT_YET_VALID') return finding('failed', 'not-yet-valid', args);
  if (nameCodes.has(code)) return finding('failed', 'other-name', args);
  if (isPublic) return finding('failed', 'refused-public', args);
  const fix =
    'For the command line, please provide the root certificate as a PEM file and set NODE_EXTRA_CA_CERTS to its path. TLS inspection can stay enabled.';
  return finding('failed', whyUnknown(), args, { found: `(${code})`, fix });
}

function tlsFinding({ host, protocol }: URL, visit: Visit | null): Finding {
  if (protocol === 'http:') return finding('not-checked', 'plain', { host });
  const tls = visit?.tls ?? null;
  if (tls === null) return finding('not-checked', 'no-connection', { host });
  if (tls.refusal !== null) return refused(host, tls.refusal, tls);
  const args = { host, signer: tls.signer };
  return tls.isPublic ? finding('ok', 'public', args) : finding('caution', 'private', args);
}

export async function checkTls(server: URL | null, visit: Visit | null): Promise<Check<'tls'>> {
  return await makeCheck(texts, () => (server === null ? noServerNamed() : tlsFinding(server, visit)));
}
