// A hospital's part in a split study, with a server that the test plays.

import { expect, it } from 'vitest';
import {
  decodeSplitMessage,
  encodeSplitMessage,
  noStatesKey,
} from '../../../src-enclave/common/wire/split-messages.ts';
import { DeltaFiles } from '../../../src-enclave/federation/shared/sparse-deltas.ts';
import { takeSplitPart } from '../../../src-enclave/programs/hospital/split-part.ts';
import { memoryTransport } from '../../../src-enclave/security/channel/transport.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { toyFolder } from './toy-states.ts';

it.each([
  ['while its hidden states are computed', false],
  ['while the server is silent', true],
])('takes the hidden states back after a withdrawal %s', async (_, isOffered) => {
  const { client, server } = memoryTransport();
  const key = new Uint8Array(32).fill(1);
  let isUsable = isOffered;
  const part = takeSplitPart({
    hospital: 'ash',
    keepsModel: false,
    transport: client,
    termsHash: 'a'.repeat(64),
    expectedShapes: new Map(),
    deltas: new DeltaFiles(temporaryFolder()),
    rounds: 1,
    examples: 6,
    key,
    expectUsable: async () => {
      if (!isUsable) throw new Error('withdrawn');
    },
    prepare: async function* () {
      yield* [];
      return await Promise.resolve(toyFolder(1, key).folder);
    },
  });
  const firstEvent = part.next();
  const received = async () => decodeSplitMessage(await server.receive()).message;
  const offers = isOffered ? [await received()] : [];
  isUsable = false;
  offers.push(await received(), await received());
  expect(offers.map((offer) => offer.kind === 'offer' && offer.key === noStatesKey)).toEqual(
    isOffered ? [false, true, true] : [true, true],
  );
  const answer = encodeSplitMessage({ kind: 'want', parts: [0] });
  await Promise.all([server.send(answer), server.send(answer)]);
  expect((await firstEvent).value).toMatchObject({ message: expect.stringContaining('has deleted') });
  await expect(part.next()).rejects.toThrow('withdrawn');
});
