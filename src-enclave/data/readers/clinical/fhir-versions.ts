// Decides which resources of a FHIR export are current. It keeps the newest version of each, and leaves out those that were entered in
// error, replaced or deleted on the server. The `deleted` files of Bulk Data are Bundles of DELETE requests.

import { idInReference, personOf, typeOf } from './fhir-references.ts';
import { listOf, member, textAt } from '../tables/json-value.ts';
import { maximumKnownIds } from '../limits.ts';
import type { RowLog } from '../row-log.ts';
import type { ResourceVersion, RevisionObserver } from '../source-types.ts';

export type ReasonToLeaveOut = 'entered-in-error' | 'older-versions' | 'deleted';

/** A replacement outranks every version of its target, which a server may still update to mark it as superseded. */
const replacedRecency = Number.MAX_SAFE_INTEGER;

/** False for the recency of a resource without `meta.lastUpdated`, which is its version number or 0. */
export const isDated = (value: number): boolean => value >= 1e9;

export const isDeletion = (entry: unknown): boolean => textAt(entry, 'request', 'method') === 'DELETE';

export const versionOf = (resource: object): ResourceVersion => ({
  reference: `${typeOf(resource)}/${textAt(resource, 'id')}`,
  recency: recencyOf(resource),
});

/**
 * Returns the references, such as `Patient/p9`, that a Bundle deletes. That of a conditional delete is empty. Null for other resources,
 * and for Bundles with any other kind of entry.
 */
export function deletedBy(resource: unknown): readonly string[] | null {
  if (typeOf(resource) !== 'Bundle') return null;
  const entries = listOf(member(resource, 'entry'));
  return entries.length > 0 && entries.every(isDeletion) ? entries.map(deletedIn) : null;
}

export function isEnteredInError(resource: object): boolean {
  const codes = listOf(member(resource, 'verificationStatus', 'coding')).map((coding) => textAt(coding, 'code'));
  return [textAt(resource, 'status'), textAt(resource, 'docStatus'), ...codes].includes('entered-in-error');
}

/** A conditional delete has a search after the type (https://hl7.org/fhir/R4/http.html#delete), which may itself end like a reference. */
function deletedIn(entry: unknown): string {
  const [path = '', query] = textAt(entry, 'request', 'url').split('?');
  if (query !== undefined && /(?:^|\/)[A-Z][A-Za-z]+$/.test(path)) return '';
  return /(?:^|\/)([A-Za-z]+\/[A-Za-z0-9\-.]+)(?:\/_history\/[^/]+)?$/.exec(path)?.[1] ?? '';
}

const identifierKey = (type: string, identifier: unknown): string =>
  `${type}?identifier=${textAt(identifier, 'system')}|${textAt(identifier, 'value')}`;

const identifierKeysOf = (resource: object): string[] =>
  ['masterIdentifier', 'identifier']
    .flatMap((name) => listOf(member(resource, name)))
    .map((identifier) => identifierKey(typeOf(resource), identifier));

/**
 * Returns the references or identifiers of the documents that a resource replaces (http://hl7.org/fhir/document-relationship-type).
 * `relatesTo.code` is a code in R4 and a CodeableConcept in R5. A Composition has `target[x]` in R4, and a RelatedArtifact in R5.
 */
function replacedBy(resource: object): string[] {
  const type = typeOf(resource);
  return listOf(member(resource, 'relatesTo')).flatMap((relation) => {
    const codes = [relation, ...listOf(member(relation, 'code', 'coding'))].map((one) => textAt(one, 'code'));
    if (![...codes, textAt(relation, 'type')].includes('replaces')) return [];
    const target =
      member(relation, 'target') ?? member(relation, 'targetReference') ?? member(relation, 'resourceReference');
    const id = idInReference(textAt(target, 'reference'), type);
    if (id !== '') return `${type}/${id}`;
    const identifier = member(target, 'identifier') ?? member(relation, 'targetIdentifier');
    return textAt(identifier, 'value') === '' ? [] : identifierKey(type, identifier);
  });
}

// Matches the usual start of a resource as servers write it. Any other line has to be parsed in full.
const beginning =
  /^\s*\{\s*"resourceType"\s*:\s*"([A-Za-z]+)"\s*,\s*"id"\s*:\s*"([^"\\]+)"\s*,\s*"meta"\s*:\s*(\{[^{}]*)/;

export class ResourceVersions {
  readonly #log: RowLog;
  readonly #observer: RevisionObserver | undefined;
  /** The time of each deletion, or 0 if the export does not give it. */
  readonly #deleted = new Map<string, number>();
  readonly #replacements: (ResourceVersion & { readonly target: string })[] = [];
  readonly #replaced = new Set<string>();
  /** The recency of each resource when it was first seen. Null after `dropUniqueEntries`. */
  #newest: Map<string, number> | null = new Map();
  /** The recency of the newest version of each resource that occurs more than once. */
  readonly #repeated = new Map<string, number>();
  readonly #given = new Set<string>();

  constructor(log: RowLog, observer?: RevisionObserver) {
    this.#observer = observer;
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

  delete(reference: string, atMs = 0): void {
    this.#deleted.set(reference, Math.max(atMs, this.#deleted.get(reference) ?? 0));
  }

  /** Records what a resource deletes or replaces. */
  seeRetractions(resource: object): void {
    for (const entry of deletedBy(resource) === null ? [] : listOf(member(resource, 'entry')))
      this.delete(deletedIn(entry), recency(textAt(entry, 'response', 'lastModified'), ''));
    const version = versionOf(resource);
    for (const target of isEnteredInError(resource) ? [] : replacedBy(resource))
      if (target !== version.reference) this.#replacements.push({ ...version, target });
  }

  /** Reports the deletions and replacements, and frees the entries of resources that occur only once. Call it after the first pass. */
  dropUniqueEntries(): void {
    this.#newest = null;
    for (const one of this.#replacements) if (!this.#isOlder(one)) this.#replaced.add(one.target);
    for (const [reference, atMs] of this.#deleted) this.#observer?.addRetraction({ reference, recency: atMs });
    for (const reference of this.#replaced) this.#observer?.addRetraction({ reference, recency: replacedRecency });
  }

  /** Returns why a resource is skipped, or null if it should be read. */
  reasonToLeaveOut(resource: object): ReasonToLeaveOut | null {
    const version = versionOf(resource);
    const { reference } = version;
    if (isEnteredInError(resource)) {
      if (!this.#isOlder(version)) this.#observer?.addRetraction(version);
      return 'entered-in-error';
    }
    const deletedAtMs = this.#deleted.get(reference) ?? this.#deleted.get(`Patient/${personOf(resource)}`);
    if (deletedAtMs !== undefined && (deletedAtMs === 0 || deletedAtMs >= Math.floor(version.recency)))
      return 'deleted';
    if (this.#replaced.has(reference) || this.#isReplacedByIdentifier(resource)) {
      this.#observer?.addRetraction({ reference, recency: replacedRecency });
      return 'older-versions';
    }
    if (!this.#repeated.has(reference)) return null;
    if (this.#isOlder(version) || this.#given.has(reference)) return 'older-versions';
    this.#given.add(reference);
    return null;
  }

  #isOlder(version: ResourceVersion): boolean {
    return version.recency < (this.#repeated.get(version.reference) ?? -Infinity);
  }

  /** A correction may carry the identifier of the document that it replaces. */
  #isReplacedByIdentifier(resource: object): boolean {
    return identifierKeysOf(resource).some((key) => this.#replaced.has(key) && !replacedBy(resource).includes(key));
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
