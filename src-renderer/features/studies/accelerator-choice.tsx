// Lets the user choose what computes a study's frozen layers at this hospital: the study's own process or an untrusted accelerator.

import { useState, type ReactElement } from 'react';
import {
  choicesOfHospital,
  refusalsOf,
  studyAcceleratorSchema,
  type StudyAccelerator,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { TextField } from '../../components/text-field.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';

const places = ['none', 'here', 'elsewhere'] as const;
type Place = (typeof places)[number];

/** Returns true for an ongoing study that trains here and can use an accelerator. */
export function canHaveAccelerator({ state, agreement, validates, terms }: StudyView): boolean {
  if (agreement === null || state === 'finished' || state === 'left') return false;
  // A hospital that chose an accelerator in an earlier release can always switch it off.
  if (agreement.accelerator) return true;
  return !validates && refusalsOf(choicesOfHospital(terms, { shielded: true })).length === 0;
}

function placeOf(accelerator: StudyAccelerator | null): Place {
  if (accelerator === null) return 'none';
  return accelerator.address === null ? 'here' : 'elsewhere';
}

export function AcceleratorChoice({ study: { id, agreement } }: { readonly study: StudyView }): ReactElement {
  const { t } = useTexts();
  const current = agreement?.accelerator ?? null;
  const [place, setPlace] = useState(placeOf(current));
  const [text, setText] = useState(current?.address ?? '');
  const [isPending, setPending] = useState(false);
  const chosen = place === 'none' ? null : { address: place === 'here' ? null : text.trim() };
  const isUsable = studyAcceleratorSchema.nullable().safeParse(chosen).success;
  const isSame = placeOf(chosen) === placeOf(current) && (chosen?.address ?? null) === (current?.address ?? null);
  const blockedReason = isUsable ? (isSame ? t('shielding.study.same') : undefined) : t('shielding.study.noAddress');
  const use = async (): Promise<void> => {
    setPending(true);
    const isDone = await succeeds(api.studies.setAccelerator({ id, accelerator: chosen }));
    setPending(false);
    if (isDone) toasts.show({ message: t('shielding.study.done') });
  };
  return (
    <Card title={t('shielding.study.title')} help={t('shielding.study.help')}>
      <div className="stack loose">
        <RadioGroup
          label={t('shielding.study.title')}
          isLabelHidden
          layout="list"
          value={place}
          onChange={setPlace}
          options={places.map((one) => ({
            id: one,
            title: t(`shielding.study.places.${one}.title`),
            help: t(`shielding.study.places.${one}.help`),
          }))}
        />
        {place === 'elsewhere' ? (
          <TextField
            label={t('shielding.study.address')}
            help={t('shielding.study.addressHelp')}
            value={text}
            onChange={setText}
            isMono
            maxLength={300}
          />
        ) : null}
        {place === 'none' ? null : (
          <Note tone="caution" title={t('shielding.slower')}>
            {t('shielding.whySlower')}
          </Note>
        )}
        <div>
          <Button isPending={isPending} onPress={() => void use()} blockedReason={blockedReason}>
            {t('shielding.study.use')}
          </Button>
        </div>
      </div>
    </Card>
  );
}
