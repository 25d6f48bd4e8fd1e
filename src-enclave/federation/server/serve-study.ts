// Implements `cloister serve`: starts a consortium's server from the files of its first study, and opens its sockets.

import { productVersion } from '../../common/base/assets.ts';
import { Failure } from '../../common/base/failure.ts';
import { approvesSoftware } from '../../security/attestation/context.ts';
import { encodeEvidence } from '../../security/channel/evidence-message.ts';
import { expectPrimitives } from '../../security/channel/self-test.ts';
import { serverSigner } from '../../security/channel/server-identity.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { noPolicy } from '../../common/schemas/study/unattested.ts';
import { ConsortiumServer } from './consortium-server.ts';
import type { ProviderOptions } from './evidence/provider.ts';
import { listen, type Address } from './listen.ts';
import type { StudyHosting } from './open-study.ts';
import { readNamedFile, type StudyFiles } from './study-files.ts';
import { policyFacts } from './study-policy.ts';
import type { StudyServer } from './study-server.ts';
import { openProvider } from './evidence/open-provider.ts';

const statusEveryMs = 2000;

type ServeOptions = Pick<StudyHosting, 'pads' | 'log' | 'openServerLayers'> & {
  /** The contents of the server file or of the study's folder. */
  readonly files: StudyFiles;
  readonly policyBytes: Uint8Array;
  readonly state: string;
  /** The name of the evidence provider. Null for an unattested server. */
  readonly evidence: string | null;
  readonly provider: ProviderOptions;
  readonly address: Address;
  readonly metricsAddress: Address | null;
  readonly tls: { readonly cert: string; readonly key: string } | null;
};

export type Serving = {
  readonly terms: StudyTerms;
  readonly address: Address;
  readonly metricsAddress: Address | null;
  /** The server of the first study. */
  readonly server: StudyServer;
  readonly consortium: ConsortiumServer;
  /** Shuts down in order: it stops accepting connections, notifies all peers, and then closes the state on disk. */
  readonly close: () => Promise<void>;
};

/**
 * Derives the listening address from the URL in the invitations. It uses that port on all interfaces, or only on loopback if the URL
 * names loopback.
 */
export function listeningAddress(server: string): Address {
  const { hostname, port, protocol } = new URL(server);
  const isHere = /^(127(\.\d+){3}|localhost|\[::1\])$/.test(hostname);
  const usual = protocol === 'wss:' ? 443 : 80;
  return { host: isHere ? hostname.replaceAll(/[[\]]/g, '') : '0.0.0.0', port: port === '' ? usual : Number(port) };
}

/** Returns the function with which the server authenticates itself in each handshake. @throws Failure option-invalid. */
async function evidenceMaker({
  files,
  policyBytes,
  evidence,
  provider: providerOptions,
}: ServeOptions): Promise<StudyHosting['makeEvidence']> {
  const { terms, studySecret } = files;
  if (terms.unattested) {
    if (evidence === null && Buffer.from(noPolicy).equals(policyBytes)) return serverSigner(studySecret);
    throw new Failure('option-invalid', 'This study’s server is not attested. Remove --evidence and --policy.');
  }
  if (evidence === null) throw new Failure('option-invalid', '--evidence is required.');
  if (!terms.isSimulated && evidence === 'simulated')
    throw new Failure(
      'option-invalid',
      'This study requires hardware attestation, so --evidence simulated is not allowed.',
    );
  // A simulated study can rehearse with the image, if its policy lists that image.
  if (terms.isSimulated && evidence !== 'simulated' && !approvesSoftware(policyFacts(policyBytes).policy))
    throw new Failure(
      'option-invalid',
      'This study uses simulated attestation. Start its server with --evidence simulated.',
    );
  const provider = await openProvider(evidence, providerOptions);
  return async (reportData) => encodeEvidence(await provider.make(reportData));
}

/** @throws Failure for any problem that the operator can fix. */
export async function serveStudy(options: ServeOptions): Promise<Serving> {
  expectPrimitives();
  const { files, policyBytes, address, metricsAddress, log } = options;
  if (files.terms.consortium?.isSubmitted)
    throw new Failure(
      'option-invalid',
      'The study office submits this study to its consortium’s server. Start that server with the file of the first study.',
    );
  const tls = options.tls && {
    cert: readNamedFile(options.tls.cert, 'a TLS certificate'),
    key: readNamedFile(options.tls.key, 'the TLS certificate’s private key'),
  };
  const makeEvidence = await evidenceMaker(options);
  const server = await ConsortiumServer.open({ ...options, files: { ...files, policyBytes }, makeEvidence });
  const listening = await listen({ server, address, metricsAddress, tls, version: productVersion(), log }).catch(
    async (error: unknown) => {
      await server.close();
      throw error;
    },
  );
  server.tick();
  const timer = setInterval(() => server.tick(), statusEveryMs);
  return {
    terms: files.terms,
    address: listening.address,
    metricsAddress: listening.metricsAddress,
    server: server.first.server,
    consortium: server,
    close: async () => {
      clearInterval(timer);
      await listening.close();
      await server.close();
    },
  };
}
