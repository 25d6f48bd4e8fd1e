// Which resources of a FHIR export hold: the newest version of each, nothing that was entered in error, nothing that the server has
// deleted since (the `deleted` files of Bulk Data are Bundles of such requests).

import { personOf, typeOf } from './fhir-resource.ts';
import { listOf, member, textAt } from './json-value.ts';
import { maximumKnownIds } from './limits.ts';
import type { RowLog } from './row-log.ts';

export type ReasonToLeaveOut = 'entered-in-error' | 'older-versions' | 'deleted';

/** `Patient/p9` of each deletion that a Bundle asks for; null for other resources, and for Bundles that ask for more. */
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

// What servers write first. A line that begins otherwise is parsed.
const beginning =
  /^\s*\{\s*"resourceType"\s*:\s*"([A-Za-z]+)"\s*,\s*"id"\s*:\s*"([^"\\]+)"\s*,\s*"meta"\s*:\s*(\{[^{}]*)/;

export class ResourceVersions {
  readonly #log: RowLog;
  readonly #deleted = new Set<string>();
  /** Of each resource that was seen, how new its newest version is. */
  #newest: Map<string, number> | null = new Map();
  /** The same of those that are there more than once. */
  readonly #repeated = new Map<string, number>();
  readonly #given = new Set<string>();

  constructor(log: RowLog) {
    this.#log = log;
  }

  /** Whether the line has to be parsed to know which resource it is. */
  see(line: string): boolean {
    const [, type = '', id = '', meta = ''] = beginning.exec(line.slice(0, 2000)) ?? [];
    const updated = /"lastUpdated"\s*:\s*"([^"]+)"/.exec(meta)?.[1] ?? '';
    if (id === '' || updated === '') return true;
    this.#add(`${type}/${id}`, newness(updated, /"versionId"\s*:\s*"([^"]+)"/.exec(meta)?.[1] ?? ''));
    return false;
  }

  seeParsed(resource: object): void {
    if (textAt(resource, 'id') !== '') this.#add(`${typeOf(resource)}/${textAt(resource, 'id')}`, newnessOf(resource));
  }

  delete(reference: string): void {
    this.#deleted.add(reference);
  }

  /** After all were seen. */
  forgetSingle(): void {
    this.#newest = null;
  }

  /** Null for a resource that is to be read. */
  reasonToLeaveOut(resource: object): ReasonToLeaveOut | null {
    if (isEnteredInError(resource)) return 'entered-in-error';
    const reference = `${typeOf(resource)}/${textAt(resource, 'id')}`;
    if (this.#deleted.has(reference) || this.#deleted.has(`Patient/${personOf(resource)}`)) return 'deleted';
    const newest = this.#repeated.get(reference);
    if (newest === undefined) return null;
    if (newnessOf(resource) < newest || this.#given.has(reference)) return 'older-versions';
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

const newnessOf = (resource: object): number =>
  newness(textAt(resource, 'meta', 'lastUpdated'), textAt(resource, 'meta', 'versionId'));

/** Milliseconds, and within one the number of the version. */
function newness(updated: string, version: string): number {
  const time = Date.parse(updated);
  const number = /^\d{1,9}$/.test(version) ? Number(version) : 0;
  return Number.isNaN(time) ? number : time + Math.min(number, 4000) / 4096;
}
