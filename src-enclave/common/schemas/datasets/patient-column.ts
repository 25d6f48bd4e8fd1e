// Recognises a column that probably identifies the patient although the user did not say so. The names are
// stricter than those that an import suggests, because nobody confirms them.

/** The names of patient ID columns, best first. One patient can have several cases or records, and `pid` may also number pairs. */
const idNames = [
  /(?:^|[_ .-])(?:(?:person|patient(?:en)?|pa[cz]iente|subj(?:ect)?|participant|pat|pt|proband(?:en)?)[_ .-]{0,2}(?:id|key|nr|no|num|number|nummer|identifier|source_value)|mrn|usubjid|medical[_ ]record[_ ]number|nhs[_ ]?(?:no|number))\.?$/i,
  /^(?:(?:id[_ .-]?)?(?:person|patient|pa[cz]iente|participant|proband)|ipp|pseudonym|(?:subject|patient)\.reference)$/i,
  /^(?:pid|(?:case|record|fall|hadm|encounter)[_ .-]?(?:id|key|nr|no|number|nummer|identifier)\.?)$/i,
];
/** These names are also used for topics, studies, sites and visit numbers, which have many more rows for each value. */
const vagueName =
  /^(?:id|key|identifier|subject|study[_ .-]?id|hospital[_ .-]?(?:no|number)\.?|patient[_ .-]?(?:code|ref))$/i;
const maxRowsPerVagueId = 10;

const redcapColumn = /^(?:redcap_\w+|Event Name|Repeat Inst(?:rument|ance)|Data Access Group)$/;
const maxNameLength = 64;

/** The kinds of heading that `idNames` match, in their order. */
const kinds = ['patient-id', 'patient', 'case'] as const;

export type PatientColumn = { readonly name: string; readonly kind: (typeof kinds)[number] | 'vague' };

/** Returns the columns that may identify the patient, best first. */
export function patientColumns(names: readonly string[]): readonly PatientColumn[] {
  // REDCap's record ID can have any name, and directly precedes REDCap's own columns (data/readers/clinical/redcap-rows.ts).
  const recordId = names[names.findIndex((name) => redcapColumn.test(name)) - 1];
  const columns = [
    ...(recordId === undefined ? [] : [{ name: recordId, kind: 'patient-id' } as const]),
    ...kinds.flatMap((kind, at) => names.filter((name) => idNames[at]?.test(name)).map((name) => ({ name, kind }))),
    ...names.filter((name) => vagueName.test(name)).map((name) => ({ name, kind: 'vague' }) as const),
  ];
  return columns.filter(
    ({ name }, at) => name.length <= maxNameLength && columns.findIndex((other) => other.name === name) === at,
  );
}

/** True if a column's values repeat as patient IDs do. A column with at most three values holds categories. */
export function repeatsLikePatients(
  { kind }: PatientColumn,
  { filled, distinct }: { readonly filled: number; readonly distinct: number },
): boolean {
  if (distinct <= 3) return false;
  return kind === 'vague' ? distinct < 0.9 * filled && filled <= maxRowsPerVagueId * distinct : distinct < filled;
}
