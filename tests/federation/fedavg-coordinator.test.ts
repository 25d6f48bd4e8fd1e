import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { sha256Hex } from '../../src-enclave/common/base/digest.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import { coordinatorStateSchema } from '../../src-enclave/federation/coordinators/coordinator-snapshot.ts';
import { FedAvgCoordinator } from '../../src-enclave/federation/coordinators/fedavg-coordinator.ts';
import { encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import {
  contribute,
  deliver,
  essence,
  fakeClock,
  join,
  planHash,
  sentTo,
  startMs,
  toyAdapter,
  toyCoordinator,
} from './toy-federation.ts';

const bits = (tensors: NamedTensors | null): string => adapterHash(expectDefined(tensors, 'tensors'));

/** A run of two rounds in which round 1 is open, everyone has joined and nobody has contributed. */
function opened(options: Parameters<typeof toyCoordinator>[0] = {}): FedAvgCoordinator {
  const coordinator = toyCoordinator(options);
  for (const id of coordinator.snapshot().state.participants) deliver(coordinator, id, join(id));
  return coordinator;
}

describe('a round', () => {
  it('is announced with the adapter to each hospital that joins, and starts when the first one joins', () => {
    const coordinator = toyCoordinator();
    const first = deliver(coordinator, 'b', join('b'));
    expect(first.events).toEqual([{ kind: 'round-started', round: 1, rounds: 2, deadline: null }]);
    expect(first.frames.map(({ to }) => to)).toEqual(['b']);
    const [announce] = sentTo(first, 'b');
    expect(announce?.message).toMatchObject({ kind: 'announce', round: 1, adapterHash: bits(toyAdapter()) });
    expect(bits(announce?.tensors ?? null)).toBe(bits(toyAdapter()));
    expect(deliver(coordinator, 'a', join('a')).events).toEqual([]);
  });

  it('ends when all have contributed: publishes, announces the next without repeating the adapter, and finishes', () => {
    const coordinator = opened();
    deliver(coordinator, 'a', contribute('a', 1, toyAdapter(1), { examples: 1, loss: 1 }));
    deliver(coordinator, 'b', contribute('b', 1, toyAdapter(2), { examples: 1, loss: 2 }));
    const end = deliver(coordinator, 'c', contribute('c', 1, toyAdapter(6), { examples: 2, loss: 3 }));
    expect(end.events.map(({ kind }) => kind)).toEqual(['contribution-accepted', 'round-completed', 'round-started']);
    expect(end.events[1]).toMatchObject({ round: 1, hospitals: 3, examples: 4, loss: 2.25 });
    const [publish, announce] = sentTo(end, 'b');
    expect(publish?.message).toMatchObject({ kind: 'publish', round: 1, hospitals: 3, examples: 4, loss: 2.25 });
    expect(publish?.tensors?.get('b')?.values[0]).toBe(3.75);
    expect(announce).toMatchObject({ message: { kind: 'announce', round: 2 }, tensors: null });
    for (const id of ['a', 'b']) deliver(coordinator, id, contribute(id, 2, toyAdapter()));
    const last = deliver(coordinator, 'c', contribute('c', 2, toyAdapter()));
    expect(sentTo(last, 'a').map(({ message }) => message.kind)).toEqual(['publish', 'finished']);
    expect(sentTo(deliver(coordinator, 'a', join('a')), 'a').map(({ message }) => message.kind)).toEqual([
      'publish',
      'finished',
    ]);
  });

  it('gives a bit-identical result whatever the order of arrival and of tensor names', () => {
    const value = fc.float({ noNaN: true, noDefaultInfinity: true, min: Math.fround(-1e6), max: Math.fround(1e6) });
    const contributions = fc.array(
      fc.record({
        values: fc.array(value, { minLength: 5, maxLength: 5 }),
        examples: fc.integer({ min: 1, max: 999 }),
      }),
      { minLength: 3, maxLength: 6 },
    );
    fc.assert(
      fc.property(contributions, fc.integer(), (list, seed) => {
        const ids = list.map((_, index) => `hospital-${index}`);
        const outcome = (order: readonly number[], isReversed: boolean): unknown => {
          const coordinator = opened({ participants: ids, rounds: 1, quorum: 1 });
          for (const index of order) {
            const { values, examples } = expectDefined(list[index], 'contribution');
            const own = toyAdapter(...values);
            const tensors = isReversed ? new Map([...own].reverse()) : own;
            const id = `hospital-${index}`;
            deliver(coordinator, id, contribute(id, 1, tensors, { examples, loss: Math.abs(values[0] ?? 0) }));
          }
          const { adapter, state } = coordinator.snapshot();
          return [state.round, state.previous?.loss, [...adapter.keys()], bits(adapter)];
        };
        const order = list.map((_, index) => index);
        expect(outcome(createRandom(seed).shuffle(order), true)).toEqual(outcome(order, false));
      }),
      { numRuns: 50 },
    );
  });

  it('gives one participant its own values back, bit for bit', () => {
    const coordinator = opened({ participants: ['only'], rounds: 1, quorum: 1 });
    const own = toyAdapter(-0, 1e-45, 3.4e38, 0.1, -0);
    deliver(coordinator, 'only', contribute('only', 1, own));
    expect(bits(coordinator.snapshot().adapter)).toBe(bits(own));
  });

  it('counts the bytes that each hospital sends and receives', () => {
    const coordinator = toyCoordinator({ participants: ['a', 'b'], rounds: 1 });
    const sent = { a: 0, b: 0 };
    const received = { a: 0, b: 0 };
    const events = (['a', 'b'] as const).flatMap((id) =>
      [join(id), contribute(id, 1, toyAdapter())].flatMap((frame) => {
        received[id] += frame.length;
        const step = deliver(coordinator, id, frame);
        for (const out of step.frames) sent[out.to === 'a' ? 'a' : 'b'] += out.frame.length;
        return step.events;
      }),
    );
    expect(events.find(({ kind }) => kind === 'round-completed')).toMatchObject({
      exchange: (['a', 'b'] as const).map((id) => ({ participant: id, bytesUp: received[id], bytesDown: sent[id] })),
    });
    expect(events.find(({ kind }) => kind === 'contribution-accepted')).toMatchObject({ bytesUp: received.a });
  });
});

describe('a repeated contribution', () => {
  it('counts once, in the open round and after its end', () => {
    const coordinator = opened();
    const frame = contribute('a', 1, toyAdapter(1));
    deliver(coordinator, 'a', frame);
    const before = essence(coordinator);
    expect(deliver(coordinator, 'a', frame)).toEqual({ frames: [], events: [] });
    expect(essence(coordinator)).toEqual(before);
    for (const id of ['b', 'c']) deliver(coordinator, id, contribute(id, 1, toyAdapter()));
    expect(deliver(coordinator, 'a', frame)).toEqual({ frames: [], events: [] });
  });
});

describe('a refused message', () => {
  const renamed = new Map([...toyAdapter()].map(([name, tensor]) => [`${name}x`, tensor]));
  const reshaped = new Map([...toyAdapter()].map(([name, { values }]) => [name, { shape: [values.length], values }]));
  const fewer = new Map([...toyAdapter()].slice(1));
  const other = sha256Hex('another plan');

  it.each<[string, string, string, Uint8Array]>([
    ['from a stranger', 'unknown-participant', 'mallory', join('mallory')],
    ['in the name of another', 'unknown-participant', 'b', contribute('c', 1, toyAdapter())],
    [
      'for another plan (join)',
      'wrong-plan',
      'b',
      encodeFrame({ kind: 'join', participant: 'b', planHash: other }, null),
    ],
    ['for another plan', 'wrong-plan', 'b', contribute('b', 1, toyAdapter(), { planHash: other })],
    ['for a round to come', 'wrong-round', 'b', contribute('b', 2, toyAdapter())],
    ['different from the one counted', 'duplicate', 'a', contribute('a', 1, toyAdapter(8))],
    ['different in its examples only', 'duplicate', 'a', contribute('a', 1, toyAdapter(1), { examples: 11 })],
    ['with other names', 'malformed', 'b', contribute('b', 1, renamed)],
    ['with other sizes', 'malformed', 'b', contribute('b', 1, reshaped)],
    ['with too few tensors', 'malformed', 'b', contribute('b', 1, fewer)],
    ['that is no frame', 'malformed', 'b', Uint8Array.from([1, 2, 3])],
    ['that only a coordinator sends', 'malformed', 'b', encodeFrame({ kind: 'finished', rounds: 1 }, null)],
  ])('changes nothing: %s', (_name, code, from, frame) => {
    const coordinator = opened();
    deliver(coordinator, 'a', contribute('a', 1, toyAdapter(1)));
    const before = essence(coordinator);
    const step = deliver(coordinator, from, frame);
    expect(sentTo(step, from)).toMatchObject([{ message: { kind: 'refuse', round: expect.any(Number), code } }]);
    expect(step.frames).toHaveLength(1);
    expect(step.events).toMatchObject([{ kind: 'message-refused', participant: from, code }]);
    expect(essence(coordinator)).toEqual(before);
  });

  it('has the code "late" if it arrives after the last round has ended', () => {
    const coordinator = opened({ rounds: 1 });
    for (const id of ['a', 'b', 'c']) deliver(coordinator, id, contribute(id, 1, toyAdapter()));
    const before = essence(coordinator);
    expect(sentTo(deliver(coordinator, 'a', contribute('a', 1, toyAdapter(5))), 'a')).toMatchObject([
      { message: { code: 'late', round: 1, reason: 'The update arrived too late, so round 1 continued without it.' } },
    ]);
    expect(essence(coordinator)).toEqual(before);
  });

  it('has the code "wrong-round" if it is a contribution that arrives before anyone has joined', () => {
    const step = deliver(toyCoordinator(), 'a', contribute('a', 1, toyAdapter()));
    expect(sentTo(step, 'a')).toMatchObject([{ message: { code: 'wrong-round' } }]);
  });
});

describe('quorum and deadline', () => {
  const hour = 3_600_000;

  it('end the round without those who are missing, and refuse them as late', () => {
    const clock = fakeClock();
    const coordinator = opened({ clock, deadlineMs: hour });
    deliver(coordinator, 'c', contribute('c', 1, toyAdapter(2), { examples: 1 }));
    deliver(coordinator, 'a', contribute('a', 1, toyAdapter(4), { examples: 1 }));
    clock.advance(hour - 1);
    expect(coordinator.tick()).toEqual({ frames: [], events: [] });
    clock.advance(1);
    // Without a tick in between: the late frame itself must not slip in.
    const step = coordinator.receive('b', contribute('b', 1, toyAdapter(9)));
    expect(sentTo(step, 'b').map(({ message }) => message.kind)).toEqual(['publish', 'announce', 'refuse']);
    expect(sentTo(step, 'b').at(-1)?.message).toMatchObject({ code: 'late', round: 1 });
    expect(step.events).toMatchObject([
      { kind: 'round-completed', hospitals: 2 },
      { kind: 'round-started', round: 2, deadline: new Date(startMs + 2 * hour).toISOString() },
      { kind: 'message-refused' },
    ]);
    expect(coordinator.snapshot().adapter.get('b')?.values[0]).toBe(3);
  });

  it('keep the round open past the deadline until a contribution reaches the quorum', () => {
    const clock = fakeClock();
    const coordinator = opened({ clock, deadlineMs: hour });
    deliver(coordinator, 'a', contribute('a', 1, toyAdapter()));
    clock.advance(5 * hour);
    expect(coordinator.tick().events).toEqual([]);
    const { events } = deliver(coordinator, 'c', contribute('c', 1, toyAdapter()));
    expect(events.map(({ kind }) => kind)).toEqual(['contribution-accepted', 'round-completed', 'round-started']);
  });

  it('do not apply until the first participant has joined', () => {
    const clock = fakeClock();
    const coordinator = toyCoordinator({ clock, deadlineMs: hour });
    clock.advance(9 * hour);
    expect(deliver(coordinator, 'a', join('a')).events).toMatchObject([
      { kind: 'round-started', deadline: new Date(startMs + 10 * hour).toISOString() },
    ]);
  });

  it('are described in a one-sentence status', () => {
    const clock = fakeClock();
    const coordinator = toyCoordinator({ clock, deadlineMs: hour, rounds: 1 });
    const sentences = [coordinator.status()];
    deliver(coordinator, 'a', join('a'));
    sentences.push(coordinator.status());
    clock.advance(2 * hour);
    sentences.push(coordinator.status());
    deliver(coordinator, 'a', contribute('a', 1, toyAdapter()));
    deliver(coordinator, 'b', contribute('b', 1, toyAdapter()));
    sentences.push(coordinator.status());
    const waiting = 'Round 1 of 1: waiting for a, b and c since 2026-01-01T00:00:00.000Z';
    const counted = '0 of 3 hospitals have contributed (minimum 2)';
    expect(sentences).toEqual([
      'No hospital has joined yet. Round 1 of 1 starts when the first hospital joins; waiting for a, b and c since 2026-01-01T00:00:00.000Z.',
      `${waiting}; ${counted}; if there are still too few at 2026-01-01T01:00:00.000Z, the server will keep waiting.`,
      `${waiting}; the deadline (2026-01-01T01:00:00.000Z) has passed; ${counted}, so the round ends after 2 more hospitals have contributed.`,
      'The only round is complete; training has finished.',
    ]);
    const many = opened({ participants: Array.from({ length: 9 }, (_, index) => `h${index}`) });
    expect(many.status()).toContain('waiting for h0, h1, h2, h3 and 5 others since');
  });
});

describe('a snapshot', () => {
  it('survives a JSON round trip, and a restored coordinator asks only the hospitals that have not contributed', () => {
    const coordinator = opened();
    deliver(coordinator, 'b', contribute('b', 1, toyAdapter(7)));
    const { state, adapter, contributions } = coordinator.snapshot();
    const parsed = coordinatorStateSchema.parse(JSON.parse(JSON.stringify(state)));
    expect(parsed).toEqual(state);
    const restored = FedAvgCoordinator.restore({ state: parsed, adapter, contributions }, { clock: fakeClock() });
    expect(essence(restored)).toEqual(essence(coordinator));
    expect(deliver(restored, 'b', join('b'))).toEqual({ frames: [], events: [] });
    expect(sentTo(deliver(restored, 'c', join('c')), 'c')).toMatchObject([{ message: { kind: 'announce', round: 1 } }]);
    expect(deliver(restored, 'b', contribute('b', 1, toyAdapter(7))).events).toEqual([]);
  });

  it('taken before the last contribution of a round took effect completes that round', () => {
    const coordinator = opened();
    for (const id of ['a', 'b', 'c']) coordinator.receive(id, contribute(id, 1, toyAdapter()));
    expect(coordinator.status()).toBe('Round 1 of 2: all 3 hospitals have contributed, so the round ends now.');
    const restored = FedAvgCoordinator.restore(coordinator.snapshot(), { clock: fakeClock() });
    expect(restored.tick().events.map(({ kind }) => kind)).toEqual(['round-completed', 'round-started']);
    coordinator.tick();
    expect(essence(restored)).toEqual(essence(coordinator));
  });

  it('is refused when its tensors are not those it was made with', () => {
    const coordinator = opened();
    deliver(coordinator, 'b', contribute('b', 1, toyAdapter(7)));
    const snapshot = coordinator.snapshot();
    const clock = fakeClock();
    for (const damaged of [
      { ...snapshot, adapter: toyAdapter(1) },
      { ...snapshot, contributions: new Map([['b', toyAdapter(8)]]) },
      { ...snapshot, contributions: new Map() },
    ])
      expect(() => FedAvgCoordinator.restore(damaged, { clock })).toThrow('saved state is damaged');
  });
});

describe('invalid settings', () => {
  it.each([
    { participants: [] },
    { participants: ['a', 'a', 'b'] },
    { quorum: 0 },
    { quorum: 4 },
    { rounds: 0 },
    { deadlineMs: 0 },
    { initialAdapter: toyAdapter(Infinity) },
  ])('are refused: %o', (options) => {
    expect(() => toyCoordinator(options)).toThrow(RangeError);
  });
});

describe('a hospital that leaves', () => {
  const leave = (participant: string): Uint8Array => encodeFrame({ kind: 'leave', participant, planHash }, null);

  it('has its contribution to the open round discarded, and the round ends without it', () => {
    const coordinator = opened();
    deliver(coordinator, 'a', contribute('a', 1, toyAdapter(100)));
    const left = deliver(coordinator, 'a', leave('a'));
    expect(left.events).toEqual([{ kind: 'participant-left', round: 1, participant: 'a', remaining: 2 }]);
    expect(sentTo(left, 'a').map(({ message }) => message.kind)).toEqual(['left']);
    expect(coordinator.status()).toMatch(/waiting for b and c .* round ends when all hospitals have contributed/);
    deliver(coordinator, 'b', contribute('b', 1, toyAdapter(1), { examples: 1 }));
    const end = deliver(coordinator, 'c', contribute('c', 1, toyAdapter(3), { examples: 1 }));
    expect(end.events).toMatchObject([
      { kind: 'contribution-accepted' },
      { kind: 'round-completed', hospitals: 2 },
      { kind: 'round-started' },
    ]);
    expect(sentTo(end, 'b')[0]?.tensors?.get('b')?.values[0]).toBe(2);
    expect(sentTo(end, 'a')).toEqual([]);
  });

  it('gets a confirmation each time it asks to leave, and cannot join or contribute again', () => {
    const coordinator = opened();
    deliver(coordinator, 'a', leave('a'));
    const again = deliver(coordinator, 'a', leave('a'));
    expect(again.events).toEqual([]);
    expect(sentTo(again, 'a').map(({ message }) => message.kind)).toEqual(['left']);
    for (const frame of [join('a'), contribute('a', 1, toyAdapter())])
      expect(deliver(coordinator, 'a', frame).events).toMatchObject([{ kind: 'message-refused', code: 'left' }]);
  });

  it('completes the round if it was the last one awaited', () => {
    const coordinator = opened();
    deliver(coordinator, 'a', contribute('a', 1, toyAdapter()));
    deliver(coordinator, 'b', contribute('b', 1, toyAdapter()));
    expect(deliver(coordinator, 'c', leave('c')).events.map(({ kind }) => kind)).toEqual([
      'participant-left',
      'round-completed',
      'round-started',
    ]);
  });

  it('stops the training if too few remain: the others are notified, and nothing is aggregated', () => {
    const coordinator = opened();
    deliver(coordinator, 'a', contribute('a', 1, toyAdapter()));
    deliver(coordinator, 'b', leave('b'));
    const last = deliver(coordinator, 'c', leave('c'));
    const tooFew = { kind: 'too-few', round: 1, remaining: 1, quorum: 2 };
    expect(sentTo(last, 'a').map(({ message }) => message)).toEqual([tooFew]);
    expect(sentTo(deliver(coordinator, 'a', join('a')), 'a').map(({ message }) => message)).toEqual([tooFew]);
    expect(coordinator.status()).toBe(
      'Only 1 hospital remains and the study needs 2, so round 1 of 2 is cancelled and training has stopped.',
    );
    expect(coordinator.state.round).toBe(1);
  });
});
