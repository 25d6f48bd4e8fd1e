// Reads the flags that a study on Flower takes instead of an attestation policy: the app that its server runs, and the certificate
// authority that signs the server's TLS certificate.

import { sha256Hex } from '../base/digest.ts';
import { Failure } from '../base/failure.ts';
import type { InvitationBody, StudyTerms } from '../protocol/study/study.ts';
import type { GivenFlags } from './asked.ts';
import { readOr } from './given-flags.ts';

function fileOf(given: GivenFlags, name: string): Buffer {
  const path = String(given[name]);
  return readOr(path, `--${name} names a file that cannot be read: ${path}.`);
}

/** Identifies the Flower app by the SHA-256 hash of its bundle, as built by `flwr build`. */
export function flowerFlag(given: GivenFlags): Pick<StudyTerms, 'flower'> {
  if (given['flower'] === undefined) return {};
  const bundle = fileOf(given, 'flower');
  // A bundle is a zip archive.
  if (bundle.subarray(0, 2).toString('latin1') !== 'PK')
    throw new Failure('option-invalid', '--flower must be an app bundle (.fab), as flwr build makes it.');
  return { flower: { app: sha256Hex(bundle) } };
}

/** @throws Failure option-invalid. */
export function superLinkFlags(
  given: GivenFlags,
  server: string,
): Pick<InvitationBody, 'server' | 'policy' | 'authority'> {
  if (!/^https?:\/\/[^/\s@]+\/?$/.test(server))
    throw new Failure(
      'option-invalid',
      '--server must be the address of the SuperLink, such as https://flower.example.org:8000.',
    );
  const isHere = /^(?:127\.0\.0\.1|localhost|\[::1\])$/.test(new URL(server).hostname);
  if (server.startsWith('http:') && !isHere)
    throw new Failure(
      'option-invalid',
      'A SuperLink elsewhere needs TLS: whoever carries the messages would read every adapter. Start it with --ssl-certfile and --ssl-keyfile, and give its https:// address.',
    );
  const authority = given['authority'] === undefined ? {} : { authority: fileOf(given, 'authority').toString('utf8') };
  return { server, policy: '{}', ...authority };
}
