// A fake server for fault simulations. It follows the protocol but presents attestation evidence that hospitals must reject.

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { ListenOptions } from 'node:net';
import { WebSocketServer } from 'ws';
import { runHandshake } from '../../security/channel/attested-connection.ts';
import { policyIdOf, ServerHandshake } from '../../security/channel/handshake.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { socketPipe } from '../../federation/server/socket-pipe.ts';
import { falseEvidence, type FalseKind } from './false-evidence.ts';

/** @param policy The text of the policy that the server uses. @param place Where to listen. The default is a free loopback port. */
export async function falseServer(
  kind: FalseKind,
  policy: string,
  place: ListenOptions = { host: '127.0.0.1', port: 0 },
): Promise<{ readonly url: string; readonly close: () => Promise<void> }> {
  const policyId = policyIdOf(Buffer.from(kind === 'wrong-policy' ? `${policy} ` : policy));
  const http = createServer();
  const sockets = new WebSocketServer({ server: http, perMessageDeflate: false });
  sockets.on('connection', (socket) => {
    const handshake = new ServerHandshake<null>({
      policyId,
      makeEvidence: async (reportData) => falseEvidence(kind, reportData),
      verifyPeer: async () => null,
      enrolmentSecret: null,
    });
    runHandshake(socketPipe(socket), handshake, AbortSignal.timeout(30_000)).then(
      () => socket.close(),
      (error: unknown) => socket.close(4000, error instanceof ChannelError ? error.code : ''),
    );
  });
  await once(http.listen(place), 'listening');
  const address = http.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  return {
    url: `ws://127.0.0.1:${port}`,
    close: async () => {
      for (const socket of sockets.clients) socket.terminate();
      await new Promise<void>((resolve) => {
        http.close(() => resolve());
      });
    },
  };
}
