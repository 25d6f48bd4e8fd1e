// Holds the `Binary` resources of a FHIR export until the documents that refer to them are read.

import type { Attachment } from './fhir-resource.ts';
import { TextStore } from './text-store.ts';

export class BinaryStore {
  readonly #texts = new TextStore();
  readonly #byId = new Map<string, { readonly contentType: string; readonly number: number }>();

  add(id: string, contentType: string, data: string): void {
    this.#byId.set(id, { contentType, number: this.#texts.add(data) });
  }

  get(id: string): Attachment | null {
    const found = this.#byId.get(id);
    if (found === undefined) return null;
    return { contentType: found.contentType, data: this.#texts.get(found.number) ?? '', url: '' };
  }

  close(): void {
    this.#texts.close();
  }
}
