// Gives datasets, kinds of patient ID and runs the names under which the user knows them.

import { hospitalIdKind, ownIdKind } from '../../../src-main/contract/patient-consent.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function useNames() {
  const { t } = useTexts();
  const words = useRunMessages();
  const registered = useApp((state) => state.registered) ?? [];
  const runs = useApp((state) => state.runs) ?? [];
  const studies = useApp((state) => state.studies) ?? [];
  return {
    dataset: (name: string): string => registered.find(({ card }) => card.dataset === name)?.card.title ?? name,
    idKind: (idKind: string): string => {
      if (idKind === hospitalIdKind) return t('decisions.idKinds.hospital');
      const owner = registered.find(({ card }) => ownIdKind(card.dataset) === idKind);
      return owner ? t('decisions.idKinds.own', { title: owner.card.title }) : idKind;
    },
    run: (run: string): string => {
      const known = runs.find(({ id }) => id === run);
      if (known !== undefined) return words.name(known);
      return (
        studies.find(({ terms, hospital }) => run.split('.')[0] === `study-${terms.id}-${hospital}`)?.terms.title ?? run
      );
    },
  };
}
