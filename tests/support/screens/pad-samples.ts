// Pad books that are made up, for pictures.

import { padBookSchema, type PadBookRecord } from '../../../src-main/contract/index.ts';

/** One in each state. */
export function padBooks(): readonly PadBookRecord[] {
  const leftToSend: Readonly<Partial<Record<PadBookRecord['state'], number>>> = { low: 3.15e9, empty: 0 };
  return padBookSchema.shape.state.options.map((state, index) => {
    const isKnown = !['missing', 'damaged', 'cloned'].includes(state);
    return {
      id: `${index}b0c91d47e5fa236`.repeat(2),
      name: `study-${index + 1}-a`,
      side: 'a',
      createdAt: '2026-11-02T08:00:00Z',
      source: null,
      halfBytes: 32e9,
      leftToSend: isKnown ? (leftToSend[state] ?? 20.6e9) : null,
      leftToReceive: isKnown ? 20.7e9 : null,
      state,
      canForget: state !== 'ready',
    };
  });
}

/** The study office's pad books in the contract's double, one in each state. The user cancels every dialog. */
export const officePadsDouble = {
  pads: () => [
    { hospital: 'ash', state: 'here' } as const,
    { hospital: 'birch', state: 'moved' } as const,
    { hospital: 'cedar', state: 'none' } as const,
  ],
  makePads: () => null,
  movePads: () => null,
};
