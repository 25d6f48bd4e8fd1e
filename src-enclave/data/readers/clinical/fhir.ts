// Reads FHIR Bulk Data NDJSON from a file or a folder. Each resource that contains free text becomes a record, joined with facts about its
// patient from the same export. The first of two passes indexes patients, conditions and binaries by ID.

import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { BinaryStore } from './binary-store.ts';
import { DocumentReader } from '../documents/document-reader.ts';
import { shownOfMarkup } from '../documents/marked-up-text.ts';
import type { ExtractedText } from '../documents/page.ts';
import { plainness, textOfAttachment, type AttachmentPlaces } from './fhir-attachments.ts';
import { ExportServers, idInReference, personOf, typeOf } from './fhir-references.ts';
import {
  conceptOf,
  dateOf,
  encounterOf,
  linkedPatientsOf,
  recordedDateOf,
  shownType,
  textOfResource,
} from './fhir-resource.ts';
import { ResourceVersions, deletedBy, isDeletion, isEnteredInError, versionOf } from './fhir-versions.ts';
import { PatientIdentifiers, furtherIdsIn } from './fhir-identifiers.ts';
import { isRestricted } from './fhir-consent.ts';
import { JoinIndex } from './join-index.ts';
import { readJsonObjects, type JsonForm } from '../tables/json-objects.ts';
import { isObject, member, textAt } from '../tables/json-value.ts';
import type { ReadContext, Records } from '../read-context.ts';
import { RowLog } from '../row-log.ts';
import { formatCount, invalid } from '../source-failure.ts';
import type { SourceFile } from '../source-file.ts';

export type FhirSource = {
  readonly files: readonly { readonly file: SourceFile; readonly form: JsonForm }[];
  /** The chosen folder. Null if a single file was chosen. */
  readonly root: string | null;
};

type FhirIndex = {
  readonly patients: JoinIndex;
  readonly identifiers: PatientIdentifiers | null;
  readonly links: JoinIndex;
  readonly conditions: JoinIndex;
  readonly binaries: BinaryStore;
  readonly versions: ResourceVersions;
};

export const isFhirFile = (path: string): boolean => /\.(ndjson|jsonl)(\.gz)?$/i.test(path);

export const bundleRefused = (name: string): Failure => invalid('fhirBundle', { name });

const readsReplacements = ({ options }: ReadContext): boolean => (options.readerVersion ?? Infinity) >= 3;

/** Yields a file's resources, unwrapping the entries if the file is a Bundle. */
async function* resourcesIn(
  { file, form }: FhirSource['files'][number],
  context: ReadContext,
  isWanted?: (text: string) => boolean,
): ReturnType<typeof readJsonObjects> {
  for await (const { line, value } of readJsonObjects(file, form, context, isWanted)) {
    const resource = form.under === 'entry' ? member(value, 'resource') : value;
    if (isDeletion(value) && readsReplacements(context))
      yield { line, value: { resourceType: 'Bundle', entry: [value] } };
    else if (isObject(resource)) yield { line, value: resource };
  }
}

/** Like `resourcesIn`, but reports each line that may hold a Consent and gives no resource, because a skipped refusal admits its patient. */
async function* watchingConsents(
  source: FhirSource['files'][number],
  context: ReadContext,
  isWanted: (text: string) => boolean,
): ReturnType<typeof readJsonObjects> {
  let isAmongConsents = /consent/i.test(source.file.name);
  let isPending = false;
  const isRead = (text: string): boolean => {
    if (isPending) context.consent?.addUnreadable?.();
    isPending = /"resourceType"\s*:\s*"Consent"/.test(text) || (isAmongConsents && !text.includes('"resourceType"'));
    return isWanted(text) || isPending;
  };
  for await (const found of resourcesIn(source, context, isRead)) {
    isPending &&= typeOf(found.value) === '';
    isAmongConsents ||= typeOf(found.value) === 'Consent';
    yield found;
  }
  // A sample may end in the middle of a resource.
  if (isPending && !Number.isFinite(context.sampleBytes)) context.consent?.addUnreadable?.();
}

/**
 * Yields the export's records. Bad lines are reported to the log.
 * @throws Failure data-invalid, or data-empty if no resource contains text.
 */
export async function* readFhir(source: FhirSource, context: ReadContext): Records {
  const binaries = new BinaryStore();
  const documents = new DocumentReader(context.options.readerVersion);
  try {
    const index = await indexOf(source, binaries, context);
    yield* readWords(source, index, { root: source.root, binaries, documents }, context);
  } finally {
    binaries.close();
    await documents.close();
  }
}

async function* readWords(
  source: FhirSource,
  index: FhirIndex,
  places: AttachmentPlaces,
  context: ReadContext,
): Records {
  const { log } = context;
  const counts = new Map<string, number>();
  let found = 0;
  for (const one of source.files) {
    const { file } = one;
    for await (const { line, value } of resourcesIn(one, context)) {
      const type = shownType(value);
      if (deletedBy(value) !== null) continue;
      if (typeOf(value) === 'Bundle') throw bundleRefused(file.name);
      if (typeOf(value) === '') {
        log.reject(
          file.name,
          line,
          'not-an-object',
          'the entry is not a FHIR resource, because it has no resourceType.',
        );
        continue;
      }
      counts.set(type, (counts.get(type) ?? 0) + 1);
      if (type === 'Patient' || type === 'Binary') continue;
      const leftOut = index.versions.reasonToLeaveOut(value);
      if (leftOut !== null) {
        log.note(leftOut);
        continue;
      }
      const text = await wordsOf(value, places, file.name, line, log);
      if (text === null) continue;
      if (text === '') {
        noteWithoutText(log, type);
        continue;
      }
      if (textAt(value, 'status') === 'superseded')
        log.note('superseded', 1, 'Some FHIR servers mark every older note as superseded.');
      found++;
      reportIdentifiers(value, personOf(value), context);
      const linkedIds = index.links.of(personOf(value));
      yield {
        ...(textAt(value, 'id') !== '' && { resource: versionOf(value) }),
        file: file.name,
        line,
        fields: fieldsOf(value, text, index, context),
        document: { patientId: personOf(value), date: dateOf(value), isRestricted: isRestricted(value) },
        ...(linkedIds.length > 0 && { linkedIds }),
        ...(index.identifiers && { identifiers: index.identifiers.of(value) }),
      };
    }
  }
  const isCut = source.files.some(({ file: { sizeBytes, isGzip } }) => isGzip || sizeBytes > context.sampleBytes);
  if (found > 0 || (isCut && Number.isFinite(context.sampleBytes))) return;
  log.finish();
  throw withoutWords(counts);
}

function reportIdentifiers(resource: object, id: string, { revisions }: ReadContext): void {
  if (revisions?.addIdentifier) for (const value of furtherIdsIn(resource, id)) revisions.addIdentifier(id, value);
}

// The first pass. It uses a separate log, because bad lines would otherwise be counted in both passes.
async function indexOf(source: FhirSource, binaries: BinaryStore, context: ReadContext): Promise<FhirIndex> {
  const index: FhirIndex = {
    patients: new JoinIndex('Patient'),
    identifiers: context.options.listsIdentifiers === true ? new PatientIdentifiers() : null,
    links: new JoinIndex('Patient'),
    conditions: new JoinIndex('Condition'),
    binaries,
    versions: new ResourceVersions(context.log, context.revisions),
  };
  const quiet: ReadContext = { ...context, log: new RowLog('skip', Number.POSITIVE_INFINITY) };
  // Most lines need not be parsed, because their start gives their type and version.
  let isUnseen = false;
  const isWanted = (text: string): boolean =>
    (isUnseen = index.versions.see(text)) ||
    text.includes('"relatesTo"') ||
    /"resourceType"\s*:\s*"(?:Patient|Consent|ResearchSubject|Condition|Binary|Bundle)"|"reference"\s*:\s*"https?:/.test(
      text,
    );
  const servers = new ExportServers();
  const links: (readonly [id: string, reference: string])[] = [];
  for (const one of source.files)
    for await (const { value } of watchingConsents(one, quiet, isWanted)) {
      if (isUnseen) index.versions.seeParsed(value);
      servers.add(value);
      context.consent?.addResource(value);
      const id = textAt(value, 'id');
      switch (typeOf(value)) {
        case 'Patient':
          for (const reference of linkedPatientsOf(value)) links.push([id, reference]);
          index.identifiers?.add(id, value);
          reportIdentifiers(value, id, context);
          if (id !== '' && !index.patients.has(id))
            index.patients.add(id, `${textAt(value, 'gender')}\n${textAt(value, 'birthDate')}`);
          break;
        case 'Condition':
          if (personOf(value) !== '' && conceptOf(member(value, 'code')) !== '' && !isEnteredInError(value))
            index.conditions.add(personOf(value), conceptOf(member(value, 'code')));
          break;
        case 'Binary':
          if (id !== '') binaries.add(id, textAt(value, 'contentType').toLowerCase(), textAt(value, 'data'));
          break;
        default:
          if (typeOf(value) === 'Bundle' || readsReplacements(context)) index.versions.seeRetractions(value);
      }
    }
  for (const [id, reference] of links) {
    const other = idInReference(reference, 'Patient');
    if (other === '' || !servers.isLocal(reference)) continue;
    context.revisions?.addLink(id, other);
    index.links.add(id, other);
    index.links.add(other, id);
  }
  index.versions.dropUniqueEntries();
  return index;
}

// Returns a resource's text, or null if the resource was rejected and logged.
async function wordsOf(
  resource: object,
  places: AttachmentPlaces,
  file: string,
  line: number,
  log: RowLog,
): Promise<string | null> {
  const { texts, attachments } = textOfResource(resource);
  const forms: ExtractedText[] = [];
  // Attachments are taken to be one document in several formats, so only the plainest readable format is used. Several attachments in that
  // format are its parts.
  let format: number | null = null;
  let wrong: string | null = null;
  let [others, outside] = [0, 0];
  for (const attachment of attachments.toSorted((left, right) => plainness(left) - plainness(right))) {
    if (format !== null && plainness(attachment) !== format) break;
    const found = await textOfAttachment(attachment, places, line);
    if (found.kind === 'text') {
      format = plainness(attachment);
      forms.push(found);
    } else if (format !== null) forms.push({ text: '', remarks: new Set(['parts-left-out']) });
    else if (found.kind === 'outside') outside++;
    else if (found.kind === 'wrong') wrong ??= found.message;
    else others++;
  }
  const form = [...new Set(forms.map(({ text }) => text))].filter((text) => text !== '').join('\n\n');
  if (form === '' && wrong !== null) {
    log.reject(file, line, 'attachment', wrong);
    return null;
  }
  if (form === '' && others > 0) log.note('attachments-left-out', others);
  if (form === '' && outside > 0)
    log.note('outside-references', outside, 'You can also put the attachment files in the folder of the export.');
  const own = texts.map((text) => (typeof text === 'string' ? (shownOfMarkup(text) ?? { text, remarks: [] }) : text));
  for (const remark of new Set([...own, ...forms].flatMap(({ remarks }) => [...remarks]))) log.note(remark);
  // Skips text that the attachment already contains, such as a report's conclusion.
  const words = [...own.map(({ text }) => text).filter((text) => !form.includes(text.trim())), form];
  return words.filter((text) => text.trim() !== '').join('\n\n');
}

function fieldsOf(
  resource: object,
  text: string,
  index: FhirIndex,
  { log, options }: ReadContext,
): ReadonlyMap<string, string> {
  const person = personOf(resource);
  const [gender = '', birthDate = ''] = (index.patients.of(person)[0] ?? '').split('\n');
  if (!index.patients.has(person)) log.note('without-person');
  return new Map([
    ['resource', typeOf(resource)],
    ['id', textAt(resource, 'id')],
    ['status', textAt(resource, 'status')],
    ['type', conceptOf(member(resource, 'type')) || conceptOf(member(resource, 'code'))],
    ['category', conceptOf(member(resource, 'category'))],
    ['date', (options.readerVersion ?? Infinity) >= 4 ? dateOf(resource) : recordedDateOf(resource)],
    ['text', text],
    ['person', person],
    ['gender', gender],
    ['birthDate', birthDate],
    ['conditions', index.conditions.of(person).join('; ')],
    ['encounter', encounterOf(resource)],
  ]);
}

function noteWithoutText(log: RowLog, type: string): void {
  if (type !== 'DocumentReference' && type !== 'DiagnosticReport') return;
  log.note('without-text');
}

function withoutWords(counts: ReadonlyMap<string, number>): Failure {
  const most = [...counts].sort(([, left], [, right]) => right - left).slice(0, 4);
  if (most.length === 0) return failureFor('data-empty', 'fhirEmpty');
  const held = most.map(([type, count]) => `${formatCount(count)} ${type}`).join(', ');
  const missing = counts.has('DocumentReference')
    ? sentence('failures.fhirNoText')
    : sentence('failures.fhirNoDocument');
  return failureFor('data-empty', 'fhirWithoutText', { missing, held });
}
