// Decides in which form a study's adapter is sent, and refuses one that no message or disk can hold.

import { expectRoom } from '../../../common/base/disk-space.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { sumBy } from '../../../common/base/sums.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';
import { encodeTensorFrame, largestFrameBytes, largestHeaderBytes } from '../../../common/wire/tensor-frame.ts';
import { adapterHash } from '../../../federation/shared/adapter-hash.ts';
import { referenceTo } from '../../../federation/shared/sparse-deltas.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { serverDiskBytes } from '../split/server-checkpoint.ts';

type Trained = Pick<ModelDefinition, 'layout' | 'sparseParameterNames'>;

type Start = { readonly split?: unknown };

/** Returns the names of the tensors that stay on the server between rounds. They start at zero, also with `--from`. */
const detachedNames = ({ sparseParameterNames }: Trained, { split }: Start): ReadonlySet<string> =>
  split ? sparseParameterNames : new Set();

const bytesOf = ({ layout }: Trained, isCounted: (name: string) => boolean): number =>
  sumBy(layout.entries, ({ name, length }) => (isCounted(name) ? Float32Array.BYTES_PER_ELEMENT * length : 0));

/** Checks the adapter's size before anything is computed. @throws Failure option-invalid if it is too large for a message. */
export function expectSendable(definition: Trained, start: Start = {}): void {
  const detached = detachedNames(definition, start);
  const bytes = bytesOf(definition, (name) => !detached.has(name));
  if (bytes + largestHeaderBytes <= largestFrameBytes) return;
  const remedy = sentence(
    definition.sparseParameterNames.size > detached.size ? 'failures.smallerSpf' : 'failures.smallerRank',
  );
  throw failureFor('option-invalid', 'adapterTooLargeToSend', { megabytes: String(Math.round(bytes / 1e6)), remedy });
}

/** Checks that a simulation's server can store SPF's deltas in `folder`. @throws Failure disk-full. */
export async function expectDeltaRoom(
  definition: Trained,
  start: Start & { readonly rounds: number },
  folder: string,
): Promise<void> {
  const detached = detachedNames(definition, start);
  const deltaBytes = bytesOf(definition, (name) => detached.has(name));
  await expectRoom(folder, serverDiskBytes(deltaBytes, start.rounds), 'Training with SPF');
}

type SentAdapter = {
  readonly adapter: NamedTensors;
  readonly terms: Pick<StudyTerms, 'initialAdapter' | 'adapterBytes' | 'deltaBytes'>;
};

export const sentWhole = (adapter: NamedTensors): SentAdapter => ({
  adapter,
  terms: { initialAdapter: adapterHash(adapter), adapterBytes: encodeTensorFrame(null, adapter).length },
});

/** Returns the adapter that round 1 starts from. */
export function initialTensorsOf(definition: Trained, initial: Float32Array, start: Start): NamedTensors {
  const detached = detachedNames(definition, start);
  return new Map(
    definition.layout.entries.map(({ name, shape, offset, length }) => [
      name,
      detached.has(name) ? referenceTo(shape) : { shape, values: initial.slice(offset, offset + length) },
    ]),
  );
}

/** Returns the adapter that round 1 starts from, and what the terms say about it. */
export function initialAdapterOf(definition: Trained, initial: Float32Array, start: Start): SentAdapter {
  const detached = detachedNames(definition, start);
  const { adapter, terms } = sentWhole(initialTensorsOf(definition, initial, start));
  const deltaBytes = bytesOf(definition, (name) => detached.has(name));
  return { adapter, terms: { ...terms, ...(deltaBytes > 0 && { deltaBytes }) } };
}
