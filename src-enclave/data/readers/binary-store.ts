// Holds the `Binary` resources of a FHIR export until the documents that refer to them are read.

import type { Attachment } from './fhir-resource.ts';
import { TextStore } from './text-store.ts';

export class BinaryStore {
  readonly #texts = new TextStore();
  readonly #byId = new Map<string, { readonly contentType: string; readonly number: number }>();

  async add(id: string, contentType: string, data: string): Promise<void> {
    this.#byId.set(id, { contentType, number: await this.#texts.add(data) });
  }

  async get(id: string): Promise<Attachment | null> {
    const found = this.#byId.get(id);
    if (found === undefined) return null;
    return { contentType: found.contentType, data: (await this.#texts.get(found.number)) ?? '', url: '' };
  }

  async close(): Promise<void> {
    await this.#texts.close();
  }
}
