import { expect, it } from 'vitest';
import { vectorOf } from '../../src-enclave/common/base/named-tensors.ts';
import { encodeStoredFrame } from '../../src-enclave/common/wire/tensor-frame.ts';
import { decodeRunState, initialRunState } from '../../src-enclave/workflows/runs/folder/run-state.ts';

it('reads a journal of the first release, whose coordinator gives the round', () => {
  const { eventsBytes, inputsSha256, seconds, isFinished, results, ...today } = initialRunState('0'.repeat(64));
  const first = { eventsBytes, inputsSha256, seconds, isFinished, results, progress: null, coordinator: { round: 3 } };
  const weight = vectorOf(Float32Array.of(1, 2));
  const state = decodeRunState(Buffer.concat(encodeStoredFrame(first, new Map([['adapter/weight', weight]]))));
  expect(state).toMatchObject({ ...today, shared: { round: 2, adapter: new Map([['weight', weight]]) } });
});
