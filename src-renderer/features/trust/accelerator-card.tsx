// Explains what the accelerator of a shielded run can and cannot learn, and shows whether one is running.

import type { ReactElement } from 'react';
import { Card } from '../../components/card.tsx';
import { FactList } from '../../components/fact-list.tsx';
import { liveRun } from '../../app/run-facts.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { anyAcceleratorState } from '../runs/accelerator-state.ts';

const facts = [
  ['values', 'proved'],
  ['results', 'proved'],
  ['shapes', 'unproved'],
] as const;

export function AcceleratorCard(): ReactElement {
  const { t } = useTexts();
  const state = useApp(({ runs, studies }) => anyAcceleratorState(liveRun(runs ?? []), studies ?? []));
  return (
    <Card title={t('shielding.trust')} help={t('shielding.trustHelp')}>
      <div className="stack">
        <p>{t(`shielding.state.${state}`)}</p>
        <FactList
          isStacked
          facts={facts.map(([id, kind]) => ({
            kind,
            title: t(`shielding.facts.${id}.title`),
            text: t(`shielding.facts.${id}.text`),
          }))}
        />
      </div>
    </Card>
  );
}
