// Lists a question's models, whether they were trained here or in a study, each with its method, adapter, data, result and cost.

import type { ReactElement } from 'react';

import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import {
  type DatasetEntry,
  type RunSummary,
  type StudyTerms,
  decodeTerms,
  mainMetrics,
} from '../../../src-main/contract/index.ts';
import { Link } from '../../components/link.tsx';
import { RunStateTag } from '../runs/runs-table.tsx';
import { ScoredResult } from '../runs/scored-result.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { SimulatedTag, Tag } from '../../components/tag.tsx';
import { StudyTag } from '../studies/study-tag.tsx';
import { SwitchModel } from './switch-model.tsx';
import { UnattestedTag } from '../studies/unattested.tsx';
import { formatPlace, go } from '../../app/places.ts';
import { isSameModel, useUsableModels } from './question-models.ts';
import { rolesOfHospital } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';

import '../models/models.css';

export function ModelsTab({ entry }: { readonly entry: DatasetEntry }): ReactElement {
  const { t, format } = useTexts();
  const runs = useApp((state) => state.runs);
  const studies = useApp((state) => state.studies);
  const offices = useApp((state) => state.offices);
  const usable = useUsableModels(entry);
  const rows = (entry.models ?? []).map((model) => ({
    model,
    run: runs?.find(({ id }) => isSameModel(model, { id, from: 'run' })),
    study: studies?.find(({ id }) => isSameModel(model, { id, from: 'study' })),
  }));
  if (rows.length === 0) return <p className="t2">{t('question.noModels')}</p>;
  return (
    <Card title={t('common.models')} help={t('question.modelsHelp')} padding="none">
      <SimpleTable
        label={t('common.models')}
        rows={rows}
        rowKey={({ model }) => String(model.number)}
        columns={[
          {
            id: 'model',
            header: t('question.columns.model'),
            isRowHeader: true,
            isWrapping: true,
            cell: ({ model: { id, from, number }, run, study }) => (
              <div>
                <div className="name-with-tag">
                  <Link href={formatPlace(from === 'run' ? { kind: 'run', id } : { kind: 'study', id, tab: null })}>
                    {t('question.model', { number })}
                  </Link>
                  {(run?.kind === 'simulate' || study?.terms.isSimulated) && <SimulatedTag />}
                  {study && <UnattestedTag terms={study.terms} />}
                  {run?.trial && <Tag>{t('trial.tag')}</Tag>}
                </div>
                <div className="sm">{study ? <StudyMethod terms={study.terms} /> : run && <RunMethod run={run} />}</div>
                <div className="t2 sm">{study ? t('question.ofStudy', { title: study.terms.title }) : run?.name}</div>
              </div>
            ),
          },
          {
            id: 'data',
            header: t('question.columns.data'),
            priority: 3,
            isWrapping: true,
            cell: ({ model }) =>
              t('question.trainedOn', {
                version: model.version,
                rows: format.count(model.rowsUsed),
                date: format.dateOf(model.startedAtMs),
              }),
          },
          {
            id: 'result',
            header: t('question.columns.result'),
            priority: 2,
            align: 'end',
            cell: ({ run, study }) => (
              <ScoredResult metrics={run ? mainMetrics(run) : (study?.progress.test ?? null)} />
            ),
          },
          {
            id: 'cost',
            header: t('question.columns.cost'),
            priority: 4,
            align: 'end',
            cell: ({ run, study }) => {
              const bytes = study ? study.bytesOut + (study.bytesIn ?? 0) : (run?.exchangedBytes ?? 0);
              return (
                <div className="num">
                  {run?.seconds != null && <div>{format.duration(run.seconds * 1000)}</div>}
                  {bytes > 0 && <div>{format.bytes(bytes)}</div>}
                </div>
              );
            },
          },
          {
            id: 'state',
            header: t('common.state'),
            cell: ({ model, run, study }) =>
              isSameModel(model, entry.modelInUse) ? (
                <Tag tone="proved">{t('question.inUse')}</Tag>
              ) : run ? (
                <RunStateTag run={run} />
              ) : (
                study && <StudyTag roles={rolesOfHospital(study, offices)} />
              ),
          },
          {
            id: 'actions',
            header: t('common.actions'),
            isHeaderHidden: true,
            align: 'end',
            cell: ({ model, study }) => (
              <span className="cell-actions">
                {usable.includes(model) && !isSameModel(model, entry.modelInUse) && (
                  <SwitchModel entry={entry} model={model} />
                )}
                {study?.state === 'finished' && (
                  <Button size="sm" onPress={() => go({ kind: 'new-study', from: { study: study.id } })}>
                    {t('question.repeat')}
                  </Button>
                )}
              </span>
            ),
          },
        ]}
      />
    </Card>
  );
}

function RunMethod({ run }: { readonly run: RunSummary }): string {
  const { t } = useTexts();
  const words = useRunMessages();
  return [run.kind === 'train' && t('question.trainedHere'), words.adapter(run, null)].filter(Boolean).join(' · ');
}

function StudyMethod({ terms }: { readonly terms: StudyTerms }): string {
  const { mode, recipe } = decodeTerms(terms);
  const method = mode === 'split' ? 'split' : terms.shielded ? 'shielded' : 'federated';
  // A study's method and adapter are named like those of a simulation.
  return useRunMessages().adapter({ ...recipe, kind: 'simulate', method }, null);
}
