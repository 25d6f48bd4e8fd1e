// Opens one connection to a consortium's desk, for a hospital or the study office.

import type { KeyObject } from 'node:crypto';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { ConsortiumServer } from '../../common/schemas/study/known-members.ts';
import { decodeTensorFrame, encodeTensorFrame, largestResultBytes } from '../../common/wire/tensor-frame.ts';
import { routeToDesk } from '../../security/channel/route.ts';
import { singleUseTransport } from '../../security/channel/transfers.ts';
import type { Connect } from './hospital-connection.ts';
import type { CheckedTerms } from './server-check.ts';
import { visitServer } from './visit-server.ts';

export type DeskLink = {
  /** Sends a request, and returns the response without having validated it. */
  readonly ask: (message: object, tensors?: NamedTensors) => Promise<unknown>;
  readonly close: () => void;
};

type Visit = {
  readonly party: 'office' | 'hospital';
  readonly key: KeyObject;
  readonly server: ConsortiumServer;
  /** Present for a study whose mode makes further demands on the server. */
  readonly recipe?: CheckedTerms['recipe'];
};

/** @throws As `visitServer`. */
export async function openDeskLink(visit: Visit, connect: Connect, signal: AbortSignal): Promise<DeskLink> {
  const { party, key, recipe } = visit;
  const { address, policy, serverKey, isSimulated } = visit.server;
  const terms = { isSimulated, recipe, unattested: serverKey === undefined ? undefined : { serverKey } };
  const atDesk = { address, policy, terms, route: routeToDesk, key, claim: { party }, enrolmentSecret: null };
  const { pipe, session, connection } = await visitServer(atDesk, connect, signal);
  const transport = singleUseTransport(connection, session.exporter, largestResultBytes);
  return {
    ask: async (message, tensors) => {
      const frame = encodeTensorFrame(message, tensors ?? null, false, largestResultBytes);
      await transport.send(frame, tensors === undefined ? 'handshake' : 'adapters');
      return decodeTensorFrame(await transport.receive(signal), largestResultBytes).message;
    },
    close: () => {
      transport.close();
      pipe.close();
    },
  };
}
