// Keeps SPF's deltas out of a split study's rounds. In a round's adapter, each delta is replaced by a reference: a vector with its shape
// and the bytes of its SHA-256. The adapter's hash therefore still covers it.
//
// With a large model the deltas exceed the size of a message, and hospitals need them only to test the final model.

import { join } from 'node:path';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { elementCount, vectorOf, type NamedTensor, type NamedTensors } from '../../common/base/named-tensors.ts';
import { digestBytes, digestOfFloats, FloatFiles } from './float-files.ts';

const isDelta = (name: string): boolean => name.endsWith('.delta');

const shapeIn = ({ values }: NamedTensor): number[] => [...values.subarray(0, -digestBytes)];
const digestIn = ({ values }: NamedTensor): Buffer => Buffer.from([...values.subarray(-digestBytes)]);

/** Without a digest, the reference stands for an untrained delta, which is zero and has no file. */
export const referenceTo = (shape: readonly number[], digest: Uint8Array = new Uint8Array(digestBytes)): NamedTensor =>
  vectorOf(Float32Array.of(...shape, ...digest));

const isUntrained = (reference: NamedTensor): boolean => digestIn(reference).every((byte) => byte === 0);

/** Returns an adapter's references, by name. It has none if its study does not keep the deltas apart. */
export const referencesIn = (adapter: NamedTensors): NamedTensors =>
  new Map([...adapter].filter(([name, { shape }]) => isDelta(name) && shape.length === 1));

/** The reference behind each delta that `attach` has returned. */
const sources = new WeakMap<NamedTensor, NamedTensor>();

/** Undoes `DeltaFiles.attach`, without reading any file. */
export const withReferences = (adapter: NamedTensors): NamedTensors =>
  new Map([...adapter].map(([name, tensor]) => [name, sources.get(tensor) ?? tensor]));

/** The deltas that a server or one of its clients holds. */
export class DeltaFiles {
  readonly #files: FloatFiles;

  /** @param parent The state folder of the server or the client. */
  constructor(parent: string) {
    this.#files = new FloatFiles(join(parent, 'sparse-deltas'), failureMessage('sparseDeltasDamaged'));
  }

  /** Stores an adapter's deltas, and returns it with references instead. @throws Failure disk-full, no-permission. */
  async detach(adapter: NamedTensors): Promise<NamedTensors> {
    const detached = new Map(adapter);
    for (const [name, tensor] of adapter)
      if (isDelta(name)) detached.set(name, referenceTo(tensor.shape, await this.#files.store(tensor.values)));
    return detached;
  }

  /**
   * Returns an adapter with deltas instead of references. Each access to a delta's `values` reads its file, so that they need not all be in
   * memory at once. Such an access throws the failure run-invalid if the file is missing or damaged.
   */
  attach(adapter: NamedTensors): NamedTensors {
    const attached = new Map(adapter);
    for (const [name, reference] of referencesIn(adapter)) {
      const read = (): Float32Array => this.#read(reference);
      const delta = {
        shape: shapeIn(reference),
        get values() {
          return read();
        },
      };
      sources.set(delta, reference);
      attached.set(name, delta);
    }
    return attached;
  }

  /** Returns one of an adapter's deltas as the tensors of a message, or null if the adapter has no reference with this index. */
  toSend(adapter: NamedTensors, index: number): NamedTensors | null {
    const [name = '', reference] = [...referencesIn(adapter)][index] ?? [];
    return reference ? new Map([[name, { shape: shapeIn(reference), values: this.#read(reference) }]]) : null;
  }

  /**
   * Downloads the deltas of an adapter that are not here yet, and attaches them.
   * @throws Failure message-invalid, disk-full, no-permission.
   */
  async download(adapter: NamedTensors, ask: (index: number) => Promise<NamedTensors | null>): Promise<NamedTensors> {
    for (const [index, [name, reference]] of [...referencesIn(adapter)].entries()) {
      const digest = digestIn(reference);
      if (isUntrained(reference) || this.#files.has(digest)) continue;
      const values = (await ask(index))?.get(name)?.values;
      if (values?.length !== elementCount(shapeIn(reference)) || !digestOfFloats(values).equals(digest))
        throw failureFor('message-invalid', 'sentWeightsDiffer');
      await this.#files.store(values, digest);
    }
    return this.attach(adapter);
  }

  async remove(): Promise<void> {
    await this.#files.remove();
  }

  #read(reference: NamedTensor): Float32Array {
    const length = elementCount(shapeIn(reference));
    return isUntrained(reference) ? new Float32Array(length) : this.#files.read(digestIn(reference), length);
  }
}
