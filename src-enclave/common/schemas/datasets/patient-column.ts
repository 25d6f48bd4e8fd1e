// Recognises a column that probably identifies the patient although the user did not say so. Such a column is used only to check a split,
// never to make one. The names are stricter than those that an import suggests, because nobody confirms them.

/** The names of patient ID columns, best first. One patient can have several cases or records. */
const idNames = [
  /(?:^|[_ .-])(?:(?:person|patient(?:en)?|pa[cz]iente|subj(?:ect)?|participant|pat|pt|proband(?:en)?)[_ .-]?(?:id|key|nr|no|num|number|nummer|identifier|source_value)|mrn|usubjid|medical[_ ]record[_ ]number|nhs[_ ]?(?:no|number))\.?$/i,
  /^(?:(?:id[_ .-]?)?(?:person|patient|pa[cz]iente|participant|proband)|pid|ipp|pseudonym|(?:subject|patient)\.reference)$/i,
  /^(?:case|record|fall|hadm|encounter)[_ .-]?(?:id|key|nr|no|number|nummer|identifier)\.?$/i,
];
/** These names are also used for topics, studies and visit numbers, which have many more rows for each value. */
const vagueName = /^(?:id|key|identifier|subject|study[_ .-]?id)$/i;
const maxRowsPerVagueId = 10;

const redcapColumn = /^(?:redcap_\w+|Event Name|Repeat Inst(?:rument|ance)|Data Access Group)$/;
const maxNameLength = 64;

export type PatientColumn = { readonly name: string; readonly isVague: boolean };

/** Returns the columns that may identify the patient, best first. */
export function patientColumns(names: readonly string[]): readonly PatientColumn[] {
  // REDCap's record ID can have any name, and directly precedes REDCap's own columns (data/readers/redcap-rows.ts).
  const recordId = names[names.findIndex((name) => redcapColumn.test(name)) - 1];
  const clear = new Set(
    idNames.flatMap((pattern) => names.filter((name) => pattern.test(name))).concat(recordId ?? []),
  );
  return [...new Set([...clear, ...names.filter((name) => vagueName.test(name))])]
    .filter(({ length }) => length <= maxNameLength)
    .map((name) => ({ name, isVague: !clear.has(name) }));
}

/** True if a column's values repeat as patient IDs do. A column with at most three values holds categories. */
export function repeatsLikePatients(
  { isVague }: PatientColumn,
  { filled, distinct }: { readonly filled: number; readonly distinct: number },
): boolean {
  if (distinct <= 3) return false;
  return isVague ? distinct < 0.9 * filled && filled <= maxRowsPerVagueId * distinct : distinct < filled;
}
