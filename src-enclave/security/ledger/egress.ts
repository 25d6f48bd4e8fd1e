// Records in the audit log what left this computer: bytes by category, as counted by the enclave and by the relay. Each disclosure gets its
// own entry before it is sent. A byte count covers only the time since the previous entry, so entries can be summed.

import { Failure } from '../../common/base/failure.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import type { AuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import type { StudyEgress } from '../../common/schemas/datasets/data-view.ts';
import type { LoggedDisclosure } from '../../common/schemas/study/disclosures.ts';
import { noBytes, sealedClasses, type SealedBytes } from '../../common/schemas/study/hospital-events.ts';
import type { AuditLog } from './audit-log.ts';
import { readEntries, type AuditEntry } from './read-chain.ts';

const page = 10_000;

const total = (bytes: SealedBytes): number => sealedClasses.reduce((sum, name) => sum + bytes[name], 0);

const subtractCounts = (now: SealedBytes, before: SealedBytes): SealedBytes => ({
  handshake: now.handshake - before.handshake,
  adapters: now.adapters - before.adapters,
  activations: now.activations - before.activations,
  counts: now.counts - before.counts,
  heartbeats: now.heartbeats - before.heartbeats,
});

/**
 * Returns the event for the traffic since the previous entry, or null if there was none.
 * @param now One process's cumulative counts. `before` holds its counts at the previous entry.
 */
export function egressEvent(study: string, now: CountedBytes, before: CountedBytes): AuditEvent | null {
  const received = now.received - before.received;
  const [enclave, relay] = [subtractCounts(now.enclave, before.enclave), subtractCounts(now.relay, before.relay)];
  if (total(enclave) === 0 && total(relay) === 0 && received === 0) return null;
  const isSame = sealedClasses.every((name) => enclave[name] === relay[name]);
  return {
    action: isSame ? 'egress.counted' : 'egress.mismatched',
    role: 'system',
    outcome: isSame ? 'done' : 'failed',
    study,
    counts: { ...enclave, enclaveTotal: total(enclave), relayTotal: total(relay), received },
  };
}

const sentAs = { clear: 'by-name', 'secure-sum': 'masked', sealed: 'sealed' } as const;

function disclosureEvent(study: string, disclosure: LoggedDisclosure): AuditEvent {
  const { kind, protection, readers, minContributors, coveredByEpsilon, round, topic, responses } = disclosure;
  if (responses !== undefined)
    return {
      action: 'responses.counted',
      role: 'system',
      outcome: 'done',
      study,
      ids: { kind },
      counts: { responses },
    };
  return {
    action: topic === undefined ? 'contribution.sent' : 'counts.sent',
    role: 'system',
    outcome: 'done',
    study,
    ids: {
      ...(topic && { topic }),
      sent: sentAs[protection],
      disclosure: kind,
      readers: readers.join('.'),
      epsilon: coveredByEpsilon ? 'covered' : 'not-covered',
    },
    counts: { ...(round > 0 && { round }), minContributors },
  };
}

/** A process's cumulative byte counts. `received` has no categories, because the relay that counts it cannot read the content. */
export type CountedBytes = {
  readonly enclave: SealedBytes;
  readonly relay: SealedBytes;
  readonly received: number;
  /** The disclosures that are about to be sent. */
  readonly disclosures?: readonly LoggedDisclosure[] | undefined;
};

/** Logs what one process of a study sends. */
export class EgressLog {
  readonly #study: string;
  readonly #log: Pick<AuditLog, 'append'>;
  readonly #inTurn = createSerialQueue();
  /** The counts that are already in the log. */
  #before: CountedBytes = { enclave: noBytes, relay: noBytes, received: 0 };

  constructor(study: string, log: Pick<AuditLog, 'append'>) {
    this.#study = study;
    this.#log = log;
  }

  /**
   * Logs the counts, which are cumulative since the process started, and resolves once they are on disk.
   * @throws The same failures as `append`. Nothing more may be sent after a failure.
   */
  async take(counted: CountedBytes): Promise<void> {
    await this.#inTurn(async () => {
      const event = egressEvent(this.#study, counted, this.#before);
      if (event !== null) await this.#log.append(event);
      this.#before = counted;
      for (const one of counted.disclosures ?? []) await this.#log.append(disclosureEvent(this.#study, one));
    });
  }
}

/** Sums the traffic by study, in the order in which the studies first sent something. */
function sumEgress(entries: Iterable<AuditEntry>): readonly StudyEgress[] {
  const studies = new Map<string, StudyEgress>();
  for (const { event, at } of entries) {
    if (event.kind !== 'event' || (event.action !== 'egress.counted' && event.action !== 'egress.mismatched')) continue;
    const { study = 'none', counts = {} } = event;
    const count = (name: string): number => counts[name] ?? 0;
    const before = studies.get(study);
    const sent = before?.sent;
    studies.set(study, {
      study,
      sent: {
        handshake: (sent?.handshake ?? 0) + count('handshake'),
        adapters: (sent?.adapters ?? 0) + count('adapters'),
        activations: (sent?.activations ?? 0) + count('activations'),
        counts: (sent?.counts ?? 0) + count('counts'),
        heartbeats: (sent?.heartbeats ?? 0) + count('heartbeats'),
      },
      enclaveTotal: (before?.enclaveTotal ?? 0) + count('enclaveTotal'),
      relayTotal: (before?.relayTotal ?? 0) + count('relayTotal'),
      received:
        before?.received === null || counts['received'] === undefined
          ? null
          : (before?.received ?? 0) + count('received'),
      firstAt: before?.firstAt ?? at,
      lastAt: at,
      mismatches: (before?.mismatches ?? 0) + (event.action === 'egress.mismatched' ? 1 : 0),
    });
  }
  return [...studies.values()];
}

/**
 * Returns each study's traffic, from the audit log in this folder.
 * @throws Failure run-invalid, state-newer, no-permission.
 */
export async function egressOf(folder: string): Promise<readonly StudyEgress[]> {
  return sumEgress(await allEntries(folder));
}

async function allEntries(folder: string): Promise<readonly AuditEntry[]> {
  const all: AuditEntry[] = [];
  for (;;) {
    const entries = await readEntries(folder, { from: (all.at(-1)?.index ?? 0) + 1, limit: page }).catch(
      (error: unknown) => {
        // There is no log yet, so nothing was sent.
        if (error instanceof Failure && error.code === 'run-missing') return [];
        throw error;
      },
    );
    all.push(...entries);
    if (entries.length < page) return all;
  }
}
