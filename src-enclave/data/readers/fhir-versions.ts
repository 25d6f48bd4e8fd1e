// Decides which resources of a FHIR export are current. It keeps the newest version of each, and leaves out those that were entered in
// error or have since been deleted on the server. The `deleted` files of Bulk Data are Bundles of DELETE requests.

import { personOf, typeOf } from './fhir-resource.ts';
import { listOf, member, textAt } from './json-value.ts';
import { maximumKnownIds } from './limits.ts';
import type { RowLog } from './row-log.ts';

export type ReasonToLeaveOut = 'entered-in-error' | 'older-versions' | 'deleted';

/**
 * Returns the references, such as `Patient/p9`, that a Bundle deletes. Null for other resources, and for Bundles with any other kind of
 * entry.
 */
export function deletedBy(resource: unknown): readonly string[] | null {
  if (typeOf(resource) !== 'Bundle') return null;
  const entries = listOf(member(resource, 'entry'));
  const isDeletion = entries.length > 0 && entries.every((entry) => textAt(entry, 'request', 'method') === 'DELETE');
  return isDeletion ? entries.map((entry) => referenceIn(textAt(entry, 'request', 'url'))) : null;
}

export function isEnteredInError(resource: object): boolean {
  const codes = listOf(member(resource, 'verificationStatus', 'coding')).map((coding) => textAt(coding, 'code'));
  return [textAt(resource, 'status'), textAt(resource, 'docStatus'), ...codes].includes('entered-in-error');
}

const referenceIn = (url: string): string => /(?:^|\/)([A-Za-z]+\/[A-Za-z0-9\-.]+)$/.exec(url)?.[1] ?? '';

// Matches the usual start of a resource as servers write it. Any other line has to be parsed in full.
const beginning =
  /^\s*\{\s*"resourceType"\s*:\s*"([A-Za-z]+)"\s*,\s*"id"\s*:\s*"([^"\\]+)"\s*,\s*"meta"\s*:\s*(\{[^{}]*)/;

export class ResourceVersions {
  readonly #log: RowLog;
  readonly #deleted = new Set<string>();
  /** The recency of each resource when it was first seen. Null after `dropUniqueEntries`. */
  #newest: Map<string, number> | null = new Map();
  /** The recency of the newest version of each resource that occurs more than once. */
  readonly #repeated = new Map<string, number>();
  readonly #given = new Set<string>();

  constructor(log: RowLog) {
    this.#log = log;
  }

  /**
   * Records a resource's version from the start of its line. Returns true if that failed, so that the line must be parsed and passed to
   * `seeParsed`.
   */
  see(line: string): boolean {
    const [, type = '', id = '', meta = ''] = beginning.exec(line.slice(0, 2000)) ?? [];
    const updated = /"lastUpdated"\s*:\s*"([^"]+)"/.exec(meta)?.[1] ?? '';
    if (id === '' || updated === '') return true;
    this.#add(`${type}/${id}`, recency(updated, /"versionId"\s*:\s*"([^"]+)"/.exec(meta)?.[1] ?? ''));
    return false;
  }

  seeParsed(resource: object): void {
    if (textAt(resource, 'id') !== '') this.#add(`${typeOf(resource)}/${textAt(resource, 'id')}`, recencyOf(resource));
  }

  delete(reference: string): void {
    this.#deleted.add(reference);
  }

  /** Frees the entries of resources that occur only once. Call it after all resources have been seen. */
  dropUniqueEntries(): void {
    this.#newest = null;
  }

  /** Returns why a resource is skipped, or null if it should be read. */
  reasonToLeaveOut(resource: object): ReasonToLeaveOut | null {
    if (isEnteredInError(resource)) return 'entered-in-error';
    const reference = `${typeOf(resource)}/${textAt(resource, 'id')}`;
    if (this.#deleted.has(reference) || this.#deleted.has(`Patient/${personOf(resource)}`)) return 'deleted';
    const newest = this.#repeated.get(reference);
    if (newest === undefined) return null;
    if (recencyOf(resource) < newest || this.#given.has(reference)) return 'older-versions';
    this.#given.add(reference);
    return null;
  }

  #add(reference: string, isNew: number): void {
    const known = this.#newest?.get(reference);
    if (known !== undefined) this.#repeated.set(reference, Math.max(known, isNew, this.#repeated.get(reference) ?? 0));
    else if ((this.#newest?.size ?? 0) < maximumKnownIds) this.#newest?.set(reference, isNew);
    else this.#log.note('ids-unchecked');
  }
}

const recencyOf = (resource: object): number =>
  recency(textAt(resource, 'meta', 'lastUpdated'), textAt(resource, 'meta', 'versionId'));

/** Returns a sortable recency: the update time in milliseconds, with the version number as a fraction to break ties. */
function recency(updated: string, version: string): number {
  const time = Date.parse(updated);
  const number = /^\d{1,9}$/.test(version) ? Number(version) : 0;
  return Number.isNaN(time) ? number : time + Math.min(number, 4000) / 4096;
}
