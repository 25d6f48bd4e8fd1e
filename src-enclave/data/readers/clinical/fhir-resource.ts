// Extracts the free text, patient, date and type from a FHIR R4 or R5 resource. The input's shape is not trusted: anything that does not
// conform to FHIR is treated as absent.

import { textOfHtml } from '../documents/html-text.ts';
import type { ExtractedText } from '../documents/page.ts';
import { listOf, member, textAt } from '../tables/json-value.ts';
import { idInReference, typeOf } from './fhir-references.ts';

export type Attachment = { readonly contentType: string; readonly data: string | null; readonly url: string };
/** A raw string from the resource, or a narrative that has been converted from HTML. */
type Text = string | ExtractedText;
type ResourceText = { readonly texts: readonly Text[]; readonly attachments: readonly Attachment[] };

// The resource types that messages may name. Any other value could contain arbitrary data and is counted as "other".
const knownTypes = new Set(
  (
    'AllergyIntolerance,Binary,CarePlan,CareTeam,Claim,ClinicalImpression,Communication,Composition,Condition,Consent,Coverage,Device,' +
    'DiagnosticReport,DocumentReference,Encounter,ExplanationOfBenefit,FamilyMemberHistory,Flag,Goal,Group,ImagingStudy,Immunization,Location,' +
    'Media,Medication,MedicationAdministration,MedicationRequest,MedicationStatement,Observation,Organization,Patient,Practitioner,' +
    'PractitionerRole,Procedure,Provenance,Questionnaire,QuestionnaireResponse,RelatedPerson,ServiceRequest,Specimen'
  ).split(','),
);

export const shownType = (resource: unknown): string => (knownTypes.has(typeOf(resource)) ? typeOf(resource) : 'other');

/**
 * Returns the text and attachments that a person wrote. The generated narrative is used only for the sections of a Composition, or for a
 * document or report that has nothing else.
 */
export function textOfResource(resource: object): ResourceText {
  const type = typeOf(resource);
  const notes = listOf(member(resource, 'note')).map((note) => textAt(note, 'text'));
  switch (type) {
    case 'DocumentReference':
      return withNarrative(
        {
          texts: notes,
          attachments: listOf(member(resource, 'content')).map((content) =>
            attachmentOf(member(content, 'attachment')),
          ),
        },
        resource,
      );
    case 'DiagnosticReport':
      return withNarrative(
        {
          texts: [textAt(resource, 'conclusion'), ...notes],
          attachments: listOf(member(resource, 'presentedForm')).map(attachmentOf),
        },
        resource,
      );
    case 'Composition':
      return withNarrative({ texts: sectionTexts(resource, 0), attachments: [] }, resource);
    case 'Observation':
      return { texts: [textAt(resource, 'valueString'), ...componentTexts(resource), ...notes], attachments: [] };
    case 'Communication':
      return {
        texts: [...listOf(member(resource, 'payload')).map((payload) => textAt(payload, 'contentString')), ...notes],
        attachments: listOf(member(resource, 'payload'))
          .flatMap((payload) => listOf(member(payload, 'contentAttachment')))
          .map(attachmentOf),
      };
    case 'ClinicalImpression':
      return { texts: [textAt(resource, 'description'), textAt(resource, 'summary'), ...notes], attachments: [] };
    default:
      return { texts: notes, attachments: [] };
  }
}

/** Returns the references to the other Patient resources for the same person (FHIR R4, `Patient.link`). */
export const linkedPatientsOf = (patient: object): readonly string[] =>
  listOf(member(patient, 'link')).flatMap((link) => textAt(link, 'other', 'reference') || []);

/** Returns the ID of the resource's encounter. A document's `context` is an object in R4 and a list in R5. */
export function encounterOf(resource: object): string {
  const context = member(resource, 'context');
  const candidates = [
    member(resource, 'encounter'),
    ...listOf(context),
    ...listOf(member(context, 'encounter')),
  ].flatMap(listOf);
  for (const candidate of candidates) {
    const id = idInReference(textAt(candidate, 'reference'), 'Encounter');
    if (id !== '') return id;
  }
  return '';
}

/** The `date` of a DocumentReference is that of its entry in the index (https://hl7.org/fhir/R4/documentreference.html). */
function documentDateOf(resource: object): string {
  const created = listOf(member(resource, 'content')).map((content) => textAt(content, 'attachment', 'creation'));
  const period = member(resource, 'context', 'period') ?? member(resource, 'period');
  // A later attachment may be a conversion of the first one.
  return created.filter((date) => date !== '').toSorted()[0] ?? (textAt(period, 'end') || textAt(period, 'start'));
}

export const dateOf = (resource: object): string =>
  (typeOf(resource) === 'DocumentReference' && documentDateOf(resource)) || recordedDateOf(resource);

export function recordedDateOf(resource: object): string {
  const names = [
    'date',
    'effectiveDateTime',
    'issued',
    'authoredOn',
    'sent',
    'recordedDate',
    'onsetDateTime',
    'performedDateTime',
    'occurrenceDateTime',
  ];
  for (const name of names) if (textAt(resource, name) !== '') return textAt(resource, name);
  return textAt(resource, 'effectivePeriod', 'start') || textAt(resource, 'period', 'start');
}

/** Returns the wording of a CodeableConcept or a list of them: its text, or else the first display name, or else the first code. */
export function conceptOf(concept: unknown): string {
  for (const one of listOf(concept)) {
    const codings = listOf(member(one, 'coding'));
    const said = [
      textAt(one, 'text'),
      ...codings.map((coding) => textAt(coding, 'display')),
      ...codings.map((coding) => textAt(coding, 'code')),
    ];
    const found = said.find((text) => text !== '');
    if (found !== undefined) return found;
  }
  return '';
}

const narrativeOf = (holder: unknown): ExtractedText => textOfHtml(textAt(holder, 'text', 'div'));

function withNarrative(found: ResourceText, resource: object): ResourceText {
  const hasWords = found.texts.some((text) => (typeof text === 'string' ? text : text.text).trim() !== '');
  if (hasWords || found.attachments.length > 0) return found;
  return { ...found, texts: [...found.texts, textAt(resource, 'description'), narrativeOf(resource)] };
}

function attachmentOf(attachment: unknown): Attachment {
  const data = member(attachment, 'data');
  return {
    contentType: textAt(attachment, 'contentType').trim().toLowerCase(),
    data: typeof data === 'string' ? data : null,
    url: textAt(attachment, 'url'),
  };
}

function sectionTexts(holder: unknown, depth: number): Text[] {
  if (depth > 10) return [];
  return listOf(member(holder, 'section')).flatMap((section) => [
    textAt(section, 'title'),
    narrativeOf(section),
    ...sectionTexts(section, depth + 1),
  ]);
}

function componentTexts(resource: object): string[] {
  return listOf(member(resource, 'component')).map((component) => textAt(component, 'valueString'));
}
