// Collects the identifiers that a row states in cells of their own, such as the patient's name and MRN, so that they can be redacted from
// the row's texts. A cell is judged by its heading and value alone, so a row is redacted in the same way in every file that contains it.

import type { IdentifierClass } from '../identifiers/identifier-class.ts';

export type OwnIdentifier = {
  readonly class: IdentifierClass;
  readonly value: string;
  /** Absent if the value comes from a related record, such as a FHIR Patient. */
  readonly column?: string;
  /** Set if the value must itself look like a person's name, because its heading may mean something else or says nothing about people. */
  readonly heading?: 'ambiguous' | 'unknown' | undefined;
};
type Meaning = Pick<OwnIdentifier, 'class' | 'heading'>;

const patient = 'patient(?:s|e|en|in)?|pat|pt|paciente|person|subject|participant|proband|client|member';
const people = `${patient}|doctor|physician|clinician|consultant|surgeon|attending|provider|author|nurse|gp|\\w*arzt|medecin|medico|kin|nok|contact|guardian|mother|father|spouse|signed ?by`;
const number = '(?:id|identifier|key|no|nr|num|number|nummer)';

/** Matches the end of a heading, as `plainHeading` writes it. */
const endsWith = (words: string): RegExp => new RegExp(`(?:^| )(?:${words})(?: ${number})?$`);

const meanings: readonly (readonly [RegExp, Meaning])[] = [
  [
    endsWith(
      `(?:${patient}|full|first|last|sur|fore|given|family|middle|maiden|birth|nick|vor|nach|zu|familien|geburts|f|l) ?names?|name (?:first|last|given|family)|(?:name|nom|nombre) (?:of |des |du |del )?(?:${patient})|prenoms?|nom de (?:famille|naissance)|apellidos?|\\S*姓名`,
    ),
    { class: 'name' },
  ],
  [endsWith('ssn|social security|nhs|nino|national|passport|nir|dni|svnr|ahv|身份证号?'), { class: 'national-id' }],
  [endsWith(`kvnr|(?:insurance|policy|versicherten|versicherungs) ?${number}`), { class: 'plan-number' }],
  [endsWith(`iban|(?:account|konto) ?${number}`), { class: 'account-number' }],
  [
    endsWith(
      `mrn|pid|ipp|nhc|csn|accession|病历号|住院号|(?:${patient}|medical record|hospital|chart|case|encounter|visit|admission|fall|aufnahme) ?${number}`,
    ),
    { class: 'record-number' },
  ],
  [endsWith('(?:tele)?phone|tel|mobile?|telefon(?:o|nummer)?|handy|\\S*电话'), { class: 'phone' }],
  [endsWith('fax'), { class: 'fax' }],
  [endsWith('e ?mail(?: address| adresse)?|courriel|correo'), { class: 'email' }],
  [
    endsWith(
      'add?resse?(?: line)?|street|city|town|zip(?: ?code)?|post(?:al)? ?code|anschrift|strasse|wohnort|plz|ville|code postal|direccion|domicilio|ciudad|\\S*[地住]址',
    ),
    { class: 'place' },
  ],
  // The rules find a date of birth as a date, unless it is written like a code.
  [
    endsWith('dob|birth ?da(?:te|y)|date of birth|geb(?:urts)? ?dat(?:um)?|naissance|nacimiento'),
    { class: 'other-code' },
  ],
  [endsWith(`(?:${people})(?: ?name)?|^(?:name|nom|nombre)`), { class: 'name', heading: 'ambiguous' }],
];

/** Writes `PatientName_2` as "patient name". */
const plainHeading = (column: string): string =>
  column
    .replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
    .toLowerCase()
    .normalize('NFD')
    .replaceAll(/[\p{M}'’]/gu, '')
    .replaceAll('ß', 'ss')
    .replaceAll(/\P{L}+/gu, ' ')
    .trim();

function meaningOf(column: string): Meaning | null {
  const heading = plainHeading(column);
  return meanings.find(([pattern]) => pattern.test(heading))?.[1] ?? null;
}

export const isIdentifierColumn = (column: string): boolean => meaningOf(column) !== null;

const maxValueLength = 160;
export const capitalisedWords = /^\p{Lu}[\p{L}'’.-]*(?:(?:, ?|[ ^])\p{Lu}[\p{L}'’.-]*){1,3}$/u;

export class IdentifierCells {
  readonly #meanings = new Map<string, Meaning | null>();

  /** Returns the identifiers in a record's cells, after those that its reader took from related records. */
  of(record: {
    readonly fields: ReadonlyMap<string, string>;
    readonly identifiers?: readonly OwnIdentifier[];
  }): readonly OwnIdentifier[] {
    const found = [...(record.identifiers ?? [])];
    for (const [column, cell] of record.fields) {
      const value = cell.trim();
      if (value === '' || value.length > maxValueLength) continue;
      if (!this.#meanings.has(column)) this.#meanings.set(column, meaningOf(column));
      const meaning = this.#meanings.get(column);
      if (meaning) found.push({ ...meaning, value, column });
      else if (capitalisedWords.test(value)) found.push({ class: 'name', heading: 'unknown', value, column });
    }
    // Next to "Vorname" or "prénom", the heading "Name" or "nom" means the surname.
    if (!found.some(({ column = '' }) => /^(?:vorname|pr[ée]nom|first.?name)/i.test(column))) return found;
    return found.map((one) => (/^(?:name|nom)$/i.test(one.column ?? '') ? { ...one, heading: undefined } : one));
  }
}

/**
 * Returns the identifiers to redact from a row's texts.
 * @param learned The columns with the texts and the label, which are no identifiers whatever their headings say.
 * @param patientId The row's patient ID, which is one whatever its heading says.
 */
export function identifiersToRedact(
  identifiers: readonly OwnIdentifier[] | undefined,
  learned: readonly (string | null)[],
  patientId: string,
): readonly OwnIdentifier[] {
  const others = identifiers?.filter(({ column }) => column === undefined || !learned.includes(column)) ?? [];
  return patientId === '' ? others : [...others, { class: 'record-number', value: patientId }];
}
