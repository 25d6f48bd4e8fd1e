// The message with which a connection chooses among a server's studies, or asks for the consortium's desk. Without it, a connection reaches
// the study that the server was started with. It is not authenticated: a handshake with the wrong study fails, as that has another secret.

import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { termsHash } from './invitation.ts';
import { withFirst, type Transport } from './transport.ts';

/** These first bytes differ from those of the handshake and of policy-renewal.ts. */
const [studyType, deskType] = [7, 8];
const hashBytes = 32;

export type Route = { readonly to: 'first' | 'desk' } | { readonly to: 'study'; readonly termsHash: string };

export async function routeToStudy(pipe: Transport, terms: StudyTerms): Promise<void> {
  if (!terms.consortium?.isSubmitted) return;
  await pipe.send(Buffer.concat([Uint8Array.of(studyType), Buffer.from(termsHash(terms), 'hex')]), 'handshake');
}

export async function routeToDesk(pipe: Transport): Promise<void> {
  await pipe.send(Uint8Array.of(deskType), 'handshake');
}

/** Returns where a new connection leads, and the transport with its remaining messages. */
export async function readRoute(pipe: Transport, signal: AbortSignal): Promise<readonly [Route, Transport]> {
  const first = await pipe.receive(signal);
  if (first.length === 1 && first[0] === deskType) return [{ to: 'desk' }, pipe];
  if (first.length !== 1 + hashBytes || first[0] !== studyType) return [{ to: 'first' }, withFirst(first, pipe)];
  return [{ to: 'study', termsHash: Buffer.from(first.subarray(1)).toString('hex') }, pipe];
}
