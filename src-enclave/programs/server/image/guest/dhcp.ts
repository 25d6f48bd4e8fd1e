// Obtains and renews a DHCP lease (RFC 2131, section 4.4). Every request is a broadcast, so a renewal takes the form that the RFC calls
// rebinding. Google's DHCP server has the address of its metadata service, and this way no packet is ever addressed to it.

import { randomBytes } from 'node:crypto';
import { readReply, writeRequest, type Lease, type Reply, type Request, type Settings } from './dhcp-message.ts';

export type Link = {
  readonly mac: Buffer;
  /** Broadcasts a packet, and yields the packets that arrive within the time. */
  readonly exchange: (packet: Buffer, timeoutMs: number) => AsyncIterable<Buffer>;
  /** Returns the time of a monotonic clock. */
  readonly nowMs: () => number;
  readonly sleep: (ms: number) => Promise<void>;
};

/** `sinceMs` is when the lease was requested, from which its times count. */
type Held = Lease & { readonly sinceMs: number };

const timeoutsMs = [2000, 4000, 8000];
const [restartMs, retryRenewalMs] = [2000, 60_000];

async function ask(link: Link, request: Request, isAwaited: (reply: Reply) => boolean): Promise<Reply | null> {
  for (const timeoutMs of timeoutsMs)
    for await (const packet of link.exchange(writeRequest(request), timeoutMs)) {
      const reply = readReply(packet, request);
      if (reply !== null && isAwaited(reply)) return reply;
    }
  return null;
}

const hostPart = ({ settings }: Lease): string | undefined => settings.address.split('/')[0];

/** True if the reply grants the address of this lease or offer, or if its own server refuses it. */
const decides = (reply: Reply, lease: Lease): boolean =>
  reply.kind === 'nak' ? reply.server === lease.server : reply.kind === 'ack' && hostPart(reply) === hostPart(lease);

async function acquire(link: Link): Promise<Held | null> {
  const common = { id: randomBytes(4), mac: link.mac };
  const offer = await ask(link, { ...common, kind: 'discover' }, ({ kind }) => kind === 'offer');
  if (offer?.kind !== 'offer') return null;
  const sinceMs = link.nowMs();
  const isAwaited = (reply: Reply): boolean => reply.server === offer.server && decides(reply, offer);
  const answer = await ask(link, { ...common, kind: 'request', offer }, isAwaited);
  return answer?.kind === 'ack' ? { ...answer, sinceMs } : null;
}

/** Waits until the lease is due and extends it. Returns null if it is refused or expires. */
async function renew(link: Link, lease: Held): Promise<Held | null> {
  const msUntil = (seconds: number): number => Math.max(0, lease.sinceMs + 1000 * seconds - link.nowMs());
  await link.sleep(msUntil(lease.renewSeconds));
  while (msUntil(lease.leaseSeconds) > 0) {
    const sinceMs = link.nowMs();
    const request = { kind: 'request', id: randomBytes(4), mac: link.mac, lease } as const;
    const answer = await ask(link, request, (reply) => decides(reply, lease));
    if (answer !== null) return answer.kind === 'ack' ? { ...answer, sinceMs } : null;
    await link.sleep(Math.min(retryRenewalMs, msUntil(lease.leaseSeconds)));
  }
  return null;
}

/** Yields the settings of each new or renewed lease, and null whenever the machine has no lease. It never ends. */
export async function* leasedSettings(link: Link): AsyncGenerator<Settings | null, never> {
  for (;;) {
    for (let lease = await acquire(link); lease !== null; lease = await renew(link, lease)) yield lease.settings;
    yield null;
    await link.sleep(restartMs);
  }
}
