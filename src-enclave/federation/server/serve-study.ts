// Implements `cloister serve`: starts the server of one study from its files and opens its sockets.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { productVersion } from '../../common/base/assets.ts';
import { systemClock } from '../../common/base/clock.ts';
import { asFailure, Failure } from '../../common/base/failure.ts';
import { takeFolder } from '../../common/base/folder-lock.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { approvesSoftware } from '../../security/attestation/context.ts';
import { encodeEvidence } from '../../security/channel/evidence-message.ts';
import { expectPrimitives } from '../../security/channel/self-test.ts';
import { serverSigner } from '../../security/channel/server-identity.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { noPolicy } from '../../common/schemas/study/unattested.ts';
import type { ServerLayersWork } from './server-layers.ts';
import { type ProviderOptions } from './evidence/provider.ts';
import { listen, type Address } from './listen.ts';
import type { ServerLog } from './server-log.ts';
import { readNamedFile, type StudyFiles } from './study-files.ts';
import { policyFacts } from './study-policy.ts';
import { StudyServer } from './study-server.ts';
import type { StudyServerOptions } from './study-server-options.ts';
import { statusFileName, statusFileText } from '../../common/ipc/status-file.ts';
import { openProvider } from './evidence/open-provider.ts';
import { everyoneIn } from '../../common/schemas/study/count-terms.ts';

const statusEveryMs = 2000;

type ServeOptions = {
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
  readonly pads: string | null;
  readonly log: ServerLog;
  readonly openServerLayers: (terms: StudyTerms, state: string) => Promise<OpenServerLayers>;
};

export type OpenServerLayers = ServerLayersWork & { readonly close: () => Promise<void> };

export type Serving = {
  readonly terms: StudyTerms;
  readonly address: Address;
  readonly metricsAddress: Address | null;
  readonly server: StudyServer;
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
}: ServeOptions): Promise<StudyServerOptions['makeEvidence']> {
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

/** Logs the hospitals that need a pad book. @throws Failure pad-unusable if no hospital could ever connect. */
async function checkPads(server: StudyServer, { files, pads, log }: ServeOptions): Promise<void> {
  if (server.isFinished) return;
  if (files.terms.waitsForPads && pads === null) throw failureFor('pad-unusable', 'padsNeededToServe');
  for (const [hospital, { kind }] of await server.padShortages()) log('pad-book-needed', { hospital, reason: kind });
}

/** @throws Failure for any problem that the operator can fix. */
export async function serveStudy(options: ServeOptions): Promise<Serving> {
  expectPrimitives();
  const { files, policyBytes, state, log } = options;
  const { terms, initialAdapter, studySecret, officeKey } = files;
  const tls = options.tls && {
    cert: readNamedFile(options.tls.cert, 'a TLS certificate'),
    key: readNamedFile(options.tls.key, 'the TLS certificate’s private key'),
  };
  const makeEvidence = await evidenceMaker(options);
  try {
    mkdirSync(state, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw asFailure(error, `creating ${state}`, 'restart the server');
  }
  const lock = await takeFolder(state, 'Another server is using this state folder. Stop that server first.', 15_000);
  let serverLayers: OpenServerLayers | null = null;
  try {
    serverLayers = terms.recipe.federation.mode !== 'split' ? null : await options.openServerLayers(terms, state);
    const server = StudyServer.open({
      terms,
      initialAdapter,
      policyBytes,
      studySecret,
      officeKey,
      folder: state,
      padsFolder: options.pads,
      makeEvidence,
      clock: systemClock,
      log,
      serverLayers,
    });
    await checkPads(server, options).catch((error: unknown) => {
      server.close();
      throw error;
    });
    const listening = await listen({
      server,
      address: options.address,
      metricsAddress: options.metricsAddress,
      tls,
      version: productVersion(),
      maxConnections: 2 * everyoneIn(terms).length + 64,
      log,
    }).catch((error: unknown) => {
      server.close();
      throw error;
    });
    const { policy } = server.view();
    if (policy !== null && Date.parse(policy.validUntil) < Date.now())
      log('policy-expired', { version: policy.version, validUntil: policy.validUntil });
    const writeStatus = (): void => {
      void server.recheckDisk();
      server.announceWaiting();
      const { isFinished } = server;
      const status = { role: 'server', sentence: server.status(), isFinished, hospitals: hospitalsOf(server) } as const;
      const text = statusFileText(process.pid, new Date(), status);
      writeFileAtomically(join(state, statusFileName), text).catch(() => {});
    };
    writeStatus();
    const timer = setInterval(writeStatus, statusEveryMs);
    return {
      terms,
      address: listening.address,
      metricsAddress: listening.metricsAddress,
      server,
      close: async () => {
        clearInterval(timer);
        await listening.close();
        server.close();
        await serverLayers?.close();
        lock.release();
      },
    };
  } catch (error) {
    await serverLayers?.close();
    lock.release();
    throw error;
  }
}

function hospitalsOf(server: StudyServer) {
  const rows = server.reportedRowCounts();
  return server.hospitals().map(({ lastHeardMs, ...hospital }) => ({
    ...hospital,
    rows: rows.get(hospital.hospital),
    lastHeard: lastHeardMs === null ? null : new Date(lastHeardMs).toISOString(),
  }));
}
