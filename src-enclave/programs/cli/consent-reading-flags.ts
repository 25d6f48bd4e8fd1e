// Reads the flags with which `import` and `dataset add` are told how to read the patients' consent.

import { resolve } from 'node:path';
import { Failure } from '../../common/base/failure.ts';
import {
  type ConsentAnswer,
  cellMeanings,
  consentChoiceSchema,
  withColumn,
  withoutSource,
} from '../../common/schemas/datasets/consent-reading.ts';
import { ownIdKind } from '../../common/schemas/datasets/patient-consent.ts';
import type { GivenFlags } from './invocation.ts';
import { optionalText } from './read-flags.ts';

/** A value may itself contain commas, as in "No, declined=refused". */
function meaningsIn(text: string) {
  const pairs = text.split(/(?<==\s*\w+\s*),/).map((pair) => {
    const [, value = '', word] = /^(.*)=\s*(\w+)\s*$/.exec(pair) ?? [];
    const meaning = cellMeanings.find((one) => one === word);
    if (meaning === undefined)
      throw new Failure(
        'option-invalid',
        `--consent-values takes pairs such as A=consented,B=refused. The meanings are: ${cellMeanings.join(', ')}.`,
      );
    return [value.trim(), meaning] as const;
  });
  return Object.fromEntries(pairs);
}

function withColumnFlags(answer: ConsentAnswer, given: GivenFlags): ConsentAnswer {
  const column = optionalText(given, 'consentColumn');
  const values = optionalText(given, 'consentValues');
  const dateColumn = optionalText(given, 'consentDateColumn');
  if (column === null && (values ?? dateColumn) !== null)
    throw new Failure('option-invalid', '--consent-values and --consent-date-column need --consent-column.');
  if (column === null) return answer;
  const known = answer.consent?.columns?.find((one) => one.column === column);
  return withColumn(answer, {
    ...known,
    column,
    ...(values !== null && { values: { ...known?.values, ...meaningsIn(values) } }),
    ...(dateColumn !== null && { dateColumn }),
  });
}

/** Adds the flags to an answer, which is returned unchanged if there are none. @throws Failure option-invalid. */
export function withConsentFlags(answer: ConsentAnswer, given: GivenFlags, dataset: string): ConsentAnswer {
  const ignored = optionalText(given, 'notConsent')?.split(',') ?? [];
  const chosen = ignored.reduce((rest, column) => withoutSource(rest, column.trim()), withColumnFlags(answer, given));
  const date = optionalText(given, 'consentDate');
  const idKind = optionalText(given, 'idKind');
  const optOutList = optionalText(given, 'optOutList');
  const keepList = optionalText(given, 'keepList');
  if (date !== null && !consentChoiceSchema.safeParse({ date }).success)
    throw new Failure('option-invalid', '--consent-date takes a date such as 2026-12-31.');
  if (idKind !== null && !consentChoiceSchema.safeParse({ idKind }).success)
    throw new Failure(
      'option-invalid',
      '--id-kind takes hospital, own, or a name of lower-case letters, digits and hyphens.',
    );
  const flagged = {
    ...(date !== null && { date }),
    ...(idKind !== null && { idKind: idKind === 'own' ? ownIdKind(dataset) : idKind }),
    ...(optOutList !== null && { optOutList: resolve(optOutList) }),
    ...(keepList !== null && { keepList: resolve(keepList) }),
    ...(given['acceptConsent'] === true && { acceptsProposal: true, isDraft: false }),
    ...(given['confirmDoubts'] === true && { confirmsDoubts: true }),
  };
  return Object.keys(flagged).length === 0 ? chosen : { ...chosen, consent: { ...chosen.consent, ...flagged } };
}
