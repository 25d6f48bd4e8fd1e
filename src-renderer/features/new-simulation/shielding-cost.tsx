// Warns that a shielded run is slower, and shows the slowdown measured on this computer or a button to measure it.

import { useEffect, useState, type ReactElement } from 'react';
import type { ShieldingCost } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { useAnnounce } from '../../components/use-announce.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function ShieldingCostNote(): ReactElement {
  const { t, format } = useTexts();
  const [cost, setCost] = useState<ShieldingCost | null>(null);
  const [isMeasuring, setMeasuring] = useState(false);
  const [isNew, setNew] = useState(false);
  useEffect(() => {
    void attempt(api.shielding.cost()).then((known) => setCost(known ?? null));
  }, []);
  const measure = async (): Promise<void> => {
    setMeasuring(true);
    const measured = await attempt(api.shielding.measure());
    setMeasuring(false);
    if (measured === undefined) return;
    setCost(measured);
    setNew(true);
  };
  const text =
    cost === null
      ? t('shielding.unknown')
      : t('shielding.measured', {
          date: format.dateTime(cost.measuredAtMs),
          plain: format.number(cost.plainMs / 1000, 1),
          shielded: format.number(cost.shieldedMs / 1000, 1),
          ratio: format.number(cost.shieldedMs / Math.max(1, cost.plainMs), 1),
        });
  useAnnounce(isNew ? text : '', { topic: 'shielding' });
  return (
    <Note
      tone="caution"
      title={t('shielding.slower')}
      action={
        <Button onPress={() => void measure()} isPending={isMeasuring}>
          {t(cost === null ? 'shielding.measure' : 'shielding.again')}
        </Button>
      }
    >
      {text}
    </Note>
  );
}
