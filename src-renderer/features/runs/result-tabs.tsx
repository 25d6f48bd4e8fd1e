// The tabs with a finished run's details: hospitals, mistakes, metrics, training curves and its record.

import { useState, type ReactElement } from 'react';
import type { Metrics, RunPlan, RunRecord } from '../../../src-main/contract/index.ts';
import { Tabs } from '../../components/tabs.tsx';
import { VerdictShape } from '../../components/verdict-shape.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { AccuracyCard } from './accuracy-card.tsx';
import { CasesCards } from './cases-card.tsx';
import { MistakesCard } from './mistakes-card.tsx';
import { BytesCard, LossCard } from './run-charts.tsx';
import { RunHospitalsCard } from './run-hospitals-card.tsx';
import { RunRecordCard, useRemarks } from './run-record-card.tsx';
import { GenerationCard } from './generation-card.tsx';

const subjects = ['hospitals', 'mistakes', 'figures', 'training', 'record'] as const;
type Subject = (typeof subjects)[number];

type ResultTabsProps = { readonly record: RunRecord; readonly plan: RunPlan; readonly metrics: Metrics | null };

export function ResultTabs({ record, plan, metrics }: ResultTabsProps): ReactElement {
  const { t } = useTexts();
  const { id, kind } = record.summary;
  const tried = { id, from: 'run' } as const;
  const hasRemarks = useRemarks(record.warnings).length > 0;
  const isFederated = plan.federation !== null;
  const panels: Readonly<Record<Subject, ReactElement | false>> = {
    hospitals: isFederated && <RunHospitalsCard record={record} />,
    mistakes: record.confusion !== null && metrics !== null && <MistakesCard record={record} />,
    figures: (metrics?.finding ?? metrics?.byLabel ?? metrics?.form ?? metrics?.answers) !== undefined && (
      <>
        <CasesCards metrics={metrics} tried={tried} isSimulated={kind === 'simulate'} />
        <GenerationCard metrics={metrics} tried={tried} />
      </>
    ),
    training: isFederated && plan.recipe.form === undefined && (
      <>
        <div className="split wide-side">
          <AccuracyCard record={record} roundNow={null} />
          <LossCard record={record} />
        </div>
        <BytesCard record={record} />
      </>
    ),
    record: <RunRecordCard record={record} plan={plan} />,
  };
  const offered = subjects.filter((subject) => panels[subject] !== false);
  const [selected, select] = useState(offered[0] ?? 'record');
  return (
    <Tabs
      label={t('common.details')}
      tabs={offered.map((subject) => ({
        id: subject,
        label: t(`runs.tabs.${subject}`),
        badge: subject === 'record' && hasRemarks ? <VerdictShape kind="caution" size={14} /> : null,
      }))}
      selected={selected}
      onSelect={select}
    >
      <div className="stack loose">{panels[selected]}</div>
    </Tabs>
  );
}
