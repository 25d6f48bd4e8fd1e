// Which rows a study learns from: a registered dataset whose consent and purpose match, with the reason why others do not. A
// simulated study also takes the sample, or a file.

import { useState, type ReactElement } from 'react';
import type { ColumnChoice, DatasetCard, StudyEntry, StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Link } from '../../components/link.tsx';
import { RadioGroup, type RadioOption } from '../../components/radio-group.tsx';
import { Tag } from '../../components/tag.tsx';
import type { api } from '../../app/api.ts';
import { formatPlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { GivePermission } from '../data/give-permission.tsx';
import { usePermissionWords } from '../data/permission-verdict.tsx';
import { NewStudyDialog } from '../governance/new-record-dialogs.tsx';
import { termKey } from '../governance/record-facts.ts';
import { isComplete, suggestColumns } from './columns.ts';
import { fitOf, recordOfTerms, type DatasetFit } from './dataset-fit.ts';
import { LabelPick } from './label-pick.tsx';
import { ColumnPick, TablePick, type Table } from './table-pick.tsx';
import { useLabelMap, type LabelChoice } from './use-label-map.ts';

type Offered = { readonly id: string; readonly card: DatasetCard; readonly fit: DatasetFit };

export type Rows = {
  /** What is agreed with; undefined while `problem` says what is missing. */
  readonly data: Parameters<typeof api.studies.agree>[0]['data'] | undefined;
  readonly problem: string | undefined;
  readonly labels: LabelChoice;
  /** `sample`, `file`, or a dataset with its version. */
  readonly source: string | null;
  readonly setSource: (source: string) => void;
  readonly table: Table | null;
  readonly setTable: (table: Table) => void;
  readonly columns: ColumnChoice;
  readonly setColumns: (columns: ColumnChoice) => void;
  readonly offered: readonly Offered[];
  readonly record: StudyEntry | null;
};

const noColumns: ColumnChoice = { text: null, pair: null, label: null, answer: null };

export function useRows(study: StudyView): Rows {
  const { t } = useTexts();
  const { terms, termsHash } = study;
  const fitsSample = useFitsSample(study);
  // Only in a simulation, and only where it answers what the study asks.
  const [source, setSource] = useState<string | null>(terms.isSimulated && fitsSample ? 'sample' : null);
  const [table, setTable] = useState<Table | null>(null);
  const [columns, setColumns] = useState<ColumnChoice>(noColumns);
  const registered = useApp((state) => state.registered) ?? [];
  const record = recordOfTerms(useApp((state) => state.governanceRecords) ?? [], termsHash);
  const offered = registered
    .filter(({ state }) => state === 'ready')
    .map((entry) => ({
      id: `${entry.card.dataset}@${entry.card.version}`,
      card: entry.card,
      fit: fitOf(entry, study, record, Date.now()),
    }));
  const chosen = offered.find(({ id }) => id === source);
  const isTableReady = source === 'file' && table !== null && isComplete(terms.recipe.task, columns);
  const labels = useLabelMap(
    study,
    isTableReady ? { ticket: table.file.ticket, columns } : (chosen?.card.labels ?? null),
  );
  const answer = ((): Pick<Rows, 'data' | 'problem'> => {
    if (source === 'sample') return { data: null, problem: undefined };
    if (source === 'file')
      return isTableReady
        ? { data: { ticket: table.file.ticket, columns }, problem: undefined }
        : { data: undefined, problem: t('studies.agree.blockedData') };
    if (chosen === undefined) return { data: undefined, problem: t('studies.agree.blockedRows') };
    if (record === null) return { data: undefined, problem: t('studies.agree.blockedRecord') };
    return chosen.fit.kind === 'fits' && chosen.fit.permission?.kind === 'permitted'
      ? { data: { dataset: chosen.id, study: record.id }, problem: undefined }
      : { data: undefined, problem: t('studies.agree.blockedPermission') };
  })();
  const labelProblem = useLabelProblem(labels);
  return {
    ...(answer.data == null || labelProblem === undefined ? answer : { data: undefined, problem: labelProblem }),
    labels,
    source,
    setSource,
    table,
    setTable: (next) => {
      setTable(next);
      setColumns(suggestColumns(terms.recipe.task, next.columns));
    },
    columns,
    setColumns,
    offered,
    record,
  };
}

/** Why the labels of the rows cannot be learned from yet. */
function useLabelProblem({ isReading, others, foreign, map, mayLeaveOut }: LabelChoice): string | undefined {
  const { t, format } = useTexts();
  if (isReading) return t('studies.agree.labelsReading');
  if (mayLeaveOut) return undefined;
  if (others > 0) return t('studies.agree.labelsHidden', { count: others, labels: format.count(others) });
  return foreign.some((label) => map[label] === undefined) ? t('studies.agree.blockedLabels') : undefined;
}

function useFitsSample({ terms: { recipe } }: StudyView): boolean {
  const samples = useApp((state) => state.datasets);
  const sample = samples?.find(({ task }) => task === recipe.task);
  if (sample === undefined) return samples === null;
  return recipe.labels.length === 0 || sample.labels.every((label) => recipe.labels.includes(label));
}

type FieldsProps = { readonly study: StudyView; readonly rows: Rows };

export function RowsFields({ study, rows }: FieldsProps): ReactElement {
  const { t, format } = useTexts();
  const { isSimulated } = study.terms;
  const { source, table, columns, offered } = rows;
  const fitsSample = useFitsSample(study);
  const { labels } = study.terms.recipe;
  const options = useDatasetOptions(offered);
  const trials = (['sample', 'file'] as const).map((id) => ({
    id,
    title: t(`studies.agree.${id}`),
    ...(id === 'sample' && !fitsSample
      ? { blockedReason: t('studies.agree.other-answers') }
      : { help: t(`studies.agree.${id}Help`) }),
  }));
  const chosen = offered.find(({ id }) => id === source);
  return (
    <>
      {isSimulated || options.length > 0 ? (
        <RadioGroup
          label={t('studies.agree.data')}
          layout="cards"
          value={source}
          onChange={rows.setSource}
          options={isSimulated ? [...options, ...trials] : options}
        />
      ) : null}
      {labels.length === 0 ? null : (
        <p className="t2 sm">
          {t('studies.agree.answers', {
            answers: format.list(labels.map((label) => t('studies.agree.answer', { label }))),
          })}
        </p>
      )}
      <NoDatasets isSimulated={isSimulated} hasSome={options.length > 0} />
      {chosen === undefined ? null : <Permit study={study} record={rows.record} {...chosen} />}
      {source === 'file' ? <TablePick table={table} onTable={rows.setTable} /> : null}
      {source === 'file' && table !== null ? (
        <ColumnPick study={study} table={table} columns={columns} onColumns={rows.setColumns} />
      ) : null}
      <LabelPick study={study} labels={rows.labels} />
    </>
  );
}

function useDatasetOptions(offered: readonly Offered[]): readonly RadioOption<string>[] {
  const { t, say, format } = useTexts();
  const words = usePermissionWords();
  return offered.map(({ id, card, fit }) => ({
    id,
    title: card.title,
    tag: <Tag>{t('data.list.version', { version: format.count(card.version) })}</Tag>,
    ...(fit.kind === 'fits'
      ? { help: fit.permission === null ? t('governance.noConsent') : words(fit.permission) }
      : {
          blockedReason: t(`studies.agree.${fit.kind}`, {
            use: fit.kind === 'other-use' ? say(termKey(fit.use)) : '',
          }),
        }),
  }));
}

/** Where there is none to choose: why, and the way on. */
function NoDatasets(props: { readonly isSimulated: boolean; readonly hasSome: boolean }): ReactElement | null {
  const { t } = useTexts();
  const isLocked = useApp(({ vault }) => vault?.state === 'locked');
  if (props.hasSome || (props.isSimulated && !isLocked)) return null;
  return (
    <p>
      {t(isLocked ? 'runs.newSimulation.locked' : 'studies.agree.noDatasets')}{' '}
      <Link href={formatPlace(isLocked ? { kind: 'data' } : { kind: 'import', id: null, page: null })}>
        {t(isLocked ? 'governance.vault.unlock' : 'data.import')}
      </Link>
    </p>
  );
}

type PermitProps = Offered & { readonly study: StudyView; readonly record: StudyEntry | null };

/** What is still missing before the chosen dataset may be used: the study among the records, then a consent. */
function Permit({ study, record, card, fit }: PermitProps): ReactElement | null {
  const { t } = useTexts();
  const [isAsked, setAsked] = useState(false);
  if (fit.kind !== 'fits' || fit.permission?.kind === 'permitted') return null;
  const close = (): void => setAsked(false);
  return (
    <div className="stack">
      <p>{t(record === null ? 'studies.agree.noRecord' : 'studies.agree.noPermission')}</p>
      <div>
        <Button onPress={() => setAsked(true)}>
          {t(record === null ? 'studies.agree.addStudy' : 'common.givePermission')}
        </Button>
      </div>
      {!isAsked ? null : record === null ? (
        <NewStudyDialog invitation={study} onClose={close} onAdded={close} />
      ) : (
        <GivePermission card={card} studyId={record.id} onClose={close} />
      )}
    </div>
  );
}
