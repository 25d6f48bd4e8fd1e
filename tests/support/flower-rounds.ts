// The SuperLink in memory behind a port of this computer, with an app for one hospital: each round's result is what that one sent.

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { z } from 'zod';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { readRequestContent } from '../../src-enclave/federation/flower/records.ts';
import { SuperLinkInMemory } from './super-link.ts';

/** Begins as a zip archive does. */
export const flowerBundle = Buffer.from('PK');

export type FlowerRounds = {
  readonly address: string;
  /** Goes on until the last round, or the end of the test. */
  readonly run: (termsHash: string, initial: NamedTensors, rounds: number) => void;
  /** The app asks nothing between SIGSTOP and SIGCONT. */
  readonly signal: (signal: NodeJS.Signals) => void;
};

/** Opens a SuperLink for one node, until the end of the test. */
export async function openSuperLink(
  nodeId?: number,
): Promise<{ readonly link: SuperLinkInMemory; readonly address: string }> {
  const link = new SuperLinkInMemory(createHash('sha256').update(flowerBundle).digest('hex'), flowerBundle, nodeId);
  const server = createServer((request, response) => {
    const headers = z.record(z.string(), z.string()).parse(request.headers);
    void buffer(request)
      .then(async (sent) => await link.post(request.url ?? '', headers, new Uint8Array(sent), 'counts'))
      .then(
        ({ status, body }) => response.writeHead(status).end(body),
        () => response.destroy(),
      );
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { link, address: `http://127.0.0.1:${z.object({ port: z.int() }).parse(server.address()).port}` };
}

export async function openFlowerRounds(): Promise<FlowerRounds> {
  const { link, address } = await openSuperLink();
  const state = { isOver: false, isHeld: false };
  onTestFinished(() => void (state.isOver = true));
  const until = async (isSo: () => boolean): Promise<void> => {
    while (!state.isOver && !isSo()) await pause(20);
  };
  const answered = async (...question: Parameters<SuperLinkInMemory['ask']>) => {
    await until(() => link.nodeId !== '' && !state.isHeld);
    const id = link.ask(...question);
    await until(() => link.answerTo(id) !== null);
    return link.answerTo(id);
  };
  const run = async (termsHash: string, initial: NamedTensors, rounds: number): Promise<void> => {
    let adapter = initial;
    for (let round = 1; round <= rounds; round++) {
      const config = { 'cloister-terms': termsHash, 'server-round': round };
      const trained = await answered('train', adapter, config);
      if (trained === null) return;
      adapter = readRequestContent(trained.contents, trained.id).arrays ?? adapter;
      await answered('evaluate', adapter, { ...config, 'cloister-hospitals': 1 });
    }
  };
  return {
    address,
    run: (...given) => void run(...given),
    signal: (signal) => void (state.isHeld = signal === 'SIGSTOP'),
  };
}
