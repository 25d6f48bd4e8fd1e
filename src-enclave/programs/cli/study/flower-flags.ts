// Reads the flags that a study on Flower takes instead of an attestation policy: the app that its server runs, and the certificate
// authority that signs the server's TLS certificate.

import { sha256Hex } from '../../../common/base/digest.ts';
import { Failure } from '../../../common/base/failure.ts';
import type { InvitationBody, StudyTerms } from '../../../common/schemas/study/study.ts';
import { noPolicy } from '../../../common/schemas/study/unattested.ts';
import type { GivenFlags } from '../invocation.ts';
import { readOr } from '../read-flags.ts';

function fileOf(given: GivenFlags, name: string): Buffer {
  const path = String(given[name]);
  return readOr(path, `Cannot read ${path}. Check the path passed to --${name}.`);
}

/** Identifies the Flower app by the SHA-256 hash of its bundle, as built by `flwr build`. */
export function flowerFlag(given: GivenFlags): Pick<StudyTerms, 'flower'> {
  if (given['flower'] === undefined) return {};
  const bundle = fileOf(given, 'flower');
  // A bundle is a zip archive.
  if (bundle.subarray(0, 2).toString('latin1') !== 'PK')
    throw new Failure('option-invalid', '--flower must be a Flower app bundle (.fab) created by flwr build.');
  return { flower: { app: sha256Hex(bundle) } };
}

/** In rounds the app itself checks the nodes' proofs. A zip archive lists the names of its files uncompressed. */
export function flowerAppWarnings(given: GivenFlags, terms: StudyTerms): readonly string[] {
  if (terms.flower?.officeKey === undefined || terms.recipe.federation.mode === 'steps') return [];
  if (fileOf(given, 'flower').includes('cloister_flower/identity.py')) return [];
  return [
    'This Flower app lacks Cloister’s check of which hospital a node is, so any node of the SuperLink may receive the model. Build the app from the current integrations/flower, and create the study again.',
  ];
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
      'A remote SuperLink requires TLS, or anyone on the network path could read the adapters. Start it with --ssl-certfile and --ssl-keyfile, and pass its https:// address.',
    );
  const authority = given['authority'] === undefined ? {} : { authority: fileOf(given, 'authority').toString('utf8') };
  return { server, policy: noPolicy, ...authority };
}
