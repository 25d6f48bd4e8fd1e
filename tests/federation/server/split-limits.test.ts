// A split study takes no message that is larger than a part of hidden states can be: eight at once lie in the server's memory.

import { expect, it } from 'vitest';
import type { ServerLayersWork } from '../../../src-enclave/federation/server/server-layers.ts';
import { sealRecords } from '../../../src-enclave/security/storage/sealed-records.ts';
import { maxPartBytes } from '../../../src-enclave/ml/training/activations/cut-parts.ts';
import { openGate } from '../../support/federation/open-gate.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { invitationFor, openedToyServer, refusedBy, toyTerms, type ToyJoin } from './toy-study.ts';

const limits = { width: 1024, maxTokens: 8, vocabulary: 10, classes: 2 };
const never = (): never => {
  throw new TypeError('nothing arrives');
};
const work: ServerLayersWork = { train: never, model: never, limits };

it('refuses a transfer that exceeds the maximum size of a part', async () => {
  const terms = toyTerms({ recipe: { split: { cut: 2, format: 'fp32', noise: 0 } } });
  const server = openedToyServer(temporaryFolder(), { terms, serverLayers: work });
  const takePart: NonNullable<ToyJoin['change']>['takePart'] = async function* (transport) {
    yield* [];
    await transport.send(sealRecords(new Uint8Array(32), null, [new Uint8Array(maxPartBytes(limits))]));
    return new Map();
  };
  const invitation = invitationFor('ash', { terms });
  // An honest hospital's gate would block this part before it reached the server.
  const gate = openGate(invitation);
  gate.guard = (transport) => transport;
  const refused = await refusedBy(server, { invitation, change: { takePart, gate } });
  expect(refused).toMatchObject({ code: 'transfer-too-large' });
});
