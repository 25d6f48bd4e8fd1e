// The page of a comparison of methods: the table and chart of the methods that have finished, and the state of each run.

import { useState, type ReactElement } from 'react';
import { comparisonWords, type ComparisonView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Link } from '../../components/link.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { formatPlace, go } from '../../app/places.ts';
import { isLive } from '../../app/run-facts.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { useApp, useRunRecord } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { RunActions } from '../home/run-actions.tsx';
import { RunStatusLine } from '../home/run-status-line.tsx';
import { SimulationBanner } from '../home/simulation-banner.tsx';
import { FailureNote } from '../models/failure-text.tsx';
import { RunStateTag } from '../runs/runs-table.tsx';
import './comparison.css';

function Results({ view: { heads, rows, notes, svg } }: { readonly view: ComparisonView }): ReactElement {
  const { t } = useTexts();
  return (
    <Card>
      <div className="stack">
        <SimpleTable
          label={t('app.places.comparison')}
          density="compact"
          rows={rows}
          rowKey={(row) => row.join(' ')}
          columns={heads.map((header, at) => ({
            id: header,
            header,
            isRowHeader: at === 0,
            isWrapping: at <= 1 || at === heads.length - 1,
            cell: (row: readonly string[]) => row[at],
          }))}
        />
        <img
          className="comparison-chart"
          src={`data:image/svg+xml,${encodeURIComponent(svg)}`}
          alt={t('method.compare.chart')}
        />
        {notes.map((note) => (
          <p key={note} className="t2 sm">
            {note}
          </p>
        ))}
      </div>
    </Card>
  );
}

function ExportMenu({ id }: { readonly id: string }): ReactElement {
  const { t, language } = useTexts();
  const canPrint = useApp(({ info }) => info?.canPrintToPdf === true);
  const save = async (format: 'html' | 'pdf'): Promise<void> =>
    showSavedToast(await attempt(api.comparisons.exportReport({ id, format, language })), 'runs.exported.report');
  return (
    <MenuButton
      label={t('method.compare.export')}
      items={[
        { id: 'html', label: t('method.compare.asHtml') },
        ...(canPrint ? [{ id: 'pdf', label: t('method.compare.asPdf') }] : []),
      ]}
      onAction={(format) => void save(format === 'pdf' ? 'pdf' : 'html')}
    />
  );
}

export function ComparisonScreen({ id }: { readonly id: string }): ReactElement {
  const { t, language } = useTexts();
  const runs = (useApp((state) => state.runs) ?? []).filter(({ comparison }) => comparison === id);
  const key = [language, ...runs.map((run) => `${run.id} ${run.state}`)].join();
  const { answer, failure } = useCallResult(async () => await api.comparisons.get({ id, language }), key, true);
  const words = useRunMessages();
  const dataset = runs.find((run) => run.dataset !== null)?.dataset;
  const live = runs.find(({ state }) => isLive(state));
  const { record } = useRunRecord(live?.id ?? null);
  const [isResuming, setResuming] = useState(false);
  const methods = (answer?.methods ?? []).map(({ method, run }) => ({
    name: comparisonWords[language].methods[method],
    run: runs.find((one) => one.id === run),
  }));
  const resume = async (): Promise<void> => {
    setResuming(true);
    const resumed = await attempt(api.comparisons.resume({ id }));
    setResuming(false);
    if (resumed === undefined || resumed.id === id) return;
    toasts.show({ message: t('method.compare.restarted') });
    go({ kind: 'comparison', id: resumed.id });
  };
  const resumeButton = methods.some(({ run }) => run?.state !== 'finished') && (
    <Button variant="primary" icon="play" isPending={isResuming} onPress={() => void resume()}>
      {t('method.compare.resume')}
    </Button>
  );
  return (
    <div className="page">
      <SimulationBanner />
      <PageHeader
        title={t('app.places.comparison')}
        breadcrumb={[{ label: t('app.places.home'), href: formatPlace({ kind: 'home' }) }]}
        help={dataset ? words.data(dataset) : undefined}
        actions={
          <>
            {answer?.view && <ExportMenu id={id} />}
            {live ? <RunActions run={live} /> : resumeButton}
          </>
        }
      />
      {failure && <FailureNote failure={failure} />}
      {live && record && <RunStatusLine record={record} hidesAction />}
      {answer?.view && <Results view={answer.view} />}
      {answer && (
        <Card title={t('method.compare.runs')}>
          <div className="stack">
            {methods.map(({ name, run }) => (
              <div key={name}>
                {run ? <Link href={formatPlace({ kind: 'run', id: run.id })}>{name}</Link> : name}{' '}
                {run ? <RunStateTag run={run} /> : <span className="t2">{t('method.compare.waiting')}</span>}
                {run?.failure && <FailureNote failure={run.failure} />}
              </div>
            ))}
          </div>
        </Card>
      )}
    </div>
  );
}
