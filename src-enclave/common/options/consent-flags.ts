// Reads the flags that say which columns record the patients' consent, and what their values mean.

import { failureFor } from '../i18n/failure-messages.ts';
import {
  type ConsentAnswer,
  cellMeanings,
  withColumn,
  withMeanings,
  withoutSource,
} from '../schemas/datasets/consent-reading.ts';
import { columnSeparator, emptyValue } from '../schemas/datasets/open-consent-values.ts';
import { fhirRefusals } from '../schemas/datasets/refusals.ts';

type SourceFlags = {
  readonly [Name in 'consentColumn' | 'consentValues' | 'consentDateColumn' | 'notConsent']?: string | null | undefined;
};

/** A value may itself contain commas, as in "No, declined=refused", and so may a heading, as in "Consent (1=No, 2=Yes)". */
function meaningsIn(text: string) {
  return text.split(/(?<==\s*\w+\s*),(?![^()]*\))/).map((pair) => {
    const [, value = '', word] = /^(.*)=\s*(\w+)\s*$/.exec(pair) ?? [];
    const meaning = cellMeanings.find((one) => one === word);
    if (meaning === undefined)
      throw failureFor('option-invalid', 'consentPairs', { meanings: cellMeanings.join(', ') });
    return [value.trim(), meaning] as const;
  });
}

/** Returns the column and the value of a name in `--consent-values`. */
function placeOf(name: string, column: string | null): readonly [string, string] {
  const at = name.indexOf(columnSeparator);
  if (at < 1 && column !== null) return [column, name];
  if (at < 1) throw failureFor('option-invalid', 'consentValuesNeedColumn');
  return [name.slice(0, at).trim(), name.slice(at + columnSeparator.length).trim()];
}

function withColumnFlags(answer: ConsentAnswer, flags: SourceFlags): ConsentAnswer {
  const { consentColumn: column = null, consentValues: values = null, consentDateColumn: dateColumn = null } = flags;
  if (column === null && dateColumn !== null) throw failureFor('option-invalid', 'consentDatesNeedColumn');
  let chosen = answer;
  if (column === fhirRefusals.consent) chosen = { ...answer, consent: { ...answer.consent, fhir: true } };
  else if (column !== null) {
    const known = answer.consent?.columns?.find((one) => one.column === column);
    chosen = withColumn(answer, { ...known, column, ...(dateColumn !== null && { dateColumn }) });
  }
  for (const [name, meaning] of values === null ? [] : meaningsIn(values)) {
    const [source, value] = placeOf(name, column);
    chosen = withMeanings(chosen, source, { [value === emptyValue ? '' : value]: meaning });
  }
  return chosen;
}

/** Splits `--not-consent`. A sheet's name may contain commas, so it ends only where the next sheet begins. */
const sourcesIn = (text: string): string[] =>
  text.split(/,\s*(?=sheet:)/).flatMap((part) => (part.startsWith('sheet:') ? part : part.split(/,(?![^()]*\))/)));

/** Adds the flags to an answer, which is returned unchanged if there are none. @throws Failure option-invalid. */
export const withSourceFlags = (answer: ConsentAnswer, flags: SourceFlags): ConsentAnswer =>
  (typeof flags.notConsent === 'string' ? sourcesIn(flags.notConsent) : []).reduce(
    (rest, column) => withoutSource(rest, column.trim()),
    withColumnFlags(answer, flags),
  );
