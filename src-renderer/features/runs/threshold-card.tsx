// Lets the user change a binary classifier's decision threshold. The options show results on the validation set; the test set's results
// appear only after saving.

import { useState, type ReactElement } from 'react';
import {
  pointAtSensitivity,
  sayCases,
  targetSensitivities,
  type CaseFigures,
  type TriedModel,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Select } from '../../components/select.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';

const fitted = 'fitted';

type ThresholdCardProps = { readonly finding: CaseFigures; readonly tried: TriedModel };

export function ThresholdCard({ finding, tried }: ThresholdCardProps): ReactElement | null {
  const { t, format, language } = useTexts();
  const { choices, movedToFind, threshold = 0.5 } = finding;
  const saved = String(movedToFind ?? fitted);
  const [chosen, setChosen] = useState(saved);
  const [isSaving, setSaving] = useState(false);
  if (choices === undefined) return null;
  const heldOut = choices.points.map((point) => point.heldOut);
  const options = [...new Set([...targetSensitivities, movedToFind ?? 100])]
    .toSorted((a, b) => a - b)
    .flatMap((find) => {
      const point = pointAtSensitivity(heldOut, choices.cases, find);
      if (point === undefined) return [];
      const help = t('results.threshold.heldOut', { cases: sayCases({ ...point, cases: choices.cases }, language) });
      return [{ id: String(find), label: t('results.threshold.find', { find: format.count(find) }), help }];
    });
  const save = async (): Promise<void> => {
    setSaving(true);
    const moved = await attempt(
      api.models.moveThreshold({ ...tried, find: chosen === fitted ? null : Number(chosen) }),
    );
    if (moved !== undefined) toasts.show({ message: t('results.threshold.saved') });
    setSaving(false);
  };
  return (
    <Card
      title={t('results.threshold.title')}
      help={t('results.threshold.now', { threshold: format.percent(threshold) })}
    >
      <div className="stack">
        <p className="t2">{t('results.threshold.what', { cases: format.count(choices.cases) })}</p>
        <div className="row wrap">
          <Select
            label={t('results.threshold.title')}
            isLabelHidden
            options={[{ id: fitted, label: t('results.threshold.fitted') }, ...options]}
            value={chosen}
            onChange={setChosen}
          />
          <Button
            isPending={isSaving}
            blockedReason={chosen === saved ? t('results.threshold.same') : undefined}
            onPress={() => void save()}
          >
            {t('results.threshold.save')}
          </Button>
        </div>
      </div>
    </Card>
  );
}
