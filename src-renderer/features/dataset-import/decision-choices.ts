// Lists the translated options for handling each class of identifier: redact, generalise (dates and ages only), drop or keep.

import type { ImportAnswer } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export type Decision = ImportAnswer<'identifiers'>['decisions'][string];
export type Choice = { readonly id: Decision; readonly label: string };

export function useDecisionChoices(): (kind: string) => readonly Choice[] {
  const { t } = useTexts();
  const choice = (id: Decision, label: string = t(`importing.identifiers.decisions.${id}`)): Choice => ({ id, label });
  return (kind) => [
    choice('mask'),
    ...(kind === 'date' ? [choice('generalise')] : []),
    ...(kind === 'age' ? [choice('generalise', t('importing.identifiers.generaliseAge'))] : []),
    choice('drop'),
    choice('keep'),
  ];
}
