// Runs the rounds of the app's simulations. Those that show the study's protocol get `links` events besides the run's own, which are emitted
// twice a second while something changes, and stored after each round. The code of the server and the hospitals is loaded only when a
// simulation needs it, so that it does not delay the app's start.

import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import { noLinks, type Tampering } from '../../../common/schemas/results/run-links.ts';
import type { RunRounds, SimulationParts } from '../../../workflows/simulation/simulation-parts.ts';
import type { MemoryPlacement } from '../../simulation/memory-placement.ts';

const reportEveryMs = 500;

export type ProtocolRounds = {
  readonly runRounds: RunRounds;
  readonly approveTerms: NonNullable<SimulationParts['approveTerms']>;
  /** @throws Failure option-invalid if the run's server is not running. */
  readonly tamper: (asked: { readonly id: string; readonly tampering: Tampering | null }) => void;
};

/** Returns the result of `work`, or null if it takes longer than the given time. */
async function within<T>(work: Promise<T>, milliseconds: number): Promise<T | null> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<null>((resolve) => {
    timer = setTimeout(resolve, Math.max(0, milliseconds), null);
  });
  return await Promise.race([work, late]).finally(() => clearTimeout(timer));
}

async function* withLinks(
  events: ReturnType<RunRounds>,
  placement: MemoryPlacement,
  record: (event: RunEvent) => Promise<void>,
): ReturnType<RunRounds> {
  let shown = noLinks;
  let dueMs = 0;
  try {
    for (let pending = events.next(); ;) {
      const next = await within(pending, dueMs - performance.now());
      // The folder is written only while `events` is suspended, so that two writes never overlap.
      const isStored = next !== null && (next.done === true || next.value.kind === 'round');
      if (isStored || performance.now() >= dueMs) {
        const links = await placement.links();
        if (isStored) await record({ kind: 'links', links: { ...links, isServing: false, tampering: null } });
        if (!isDeepStrictEqual(links, shown)) yield { kind: 'links', links };
        [shown, dueMs] = [links, performance.now() + reportEveryMs];
      }
      if (next === null) continue;
      if (next.done === true) return;
      yield next.value;
      pending = events.next();
    }
  } finally {
    // A generator ends only after its pending event, which would never come while the hospitals refuse the server.
    placement.tamper(null);
    await events.return();
  }
}

/** Runs the rounds of a simulation whose connections are not shown, such as a part of a comparison. */
export const roundsWithoutLinks: RunRounds = async function* (...run) {
  const { roundsInMemory } = await import('../../simulation/memory-placement.ts');
  yield* roundsInMemory(...run);
};

export function createProtocolRounds(): ProtocolRounds {
  const placements = new Map<string, MemoryPlacement>();
  return {
    approveTerms: async function* (context, options) {
      const { studyOfRun } = await import('../../../workflows/simulation/study-rounds.ts');
      const { LinkWatch } = await import('../../simulation/link-watch.ts');
      const watch = new LinkWatch(noLinks);
      watch.begin(await studyOfRun(context, options));
      yield* context.emit({ kind: 'links', links: await watch.read() });
    },
    runRounds: async function* (context, options, followRound) {
      const { MemoryPlacement: Placement } = await import('../../simulation/memory-placement.ts');
      const stored = (await context.folder.events()).findLast((event) => event.kind === 'links');
      const placement = new Placement(context, { links: stored?.links, hasServerEngine: true });
      const id = basename(context.folder.path);
      placements.set(id, placement);
      try {
        yield* withLinks(placement.rounds(options, followRound), placement, (event) => context.record(event));
      } finally {
        placements.delete(id);
      }
    },
    tamper: ({ id, tampering }) => {
      const placement = placements.get(id);
      if (placement?.isServing !== true) throw failureFor('option-invalid', 'noSimulatedServer');
      placement.tamper(tampering);
    },
  };
}
