// The fields for choosing the rows that a study uses: a registered dataset whose permission and purpose match, with a reason for each one
// that does not. A simulated study can also use the sample or a file.

import type { ReactElement } from 'react';
import {
  hospitalNameIn,
  isActivelySampled,
  knownSigning,
  signed,
  studyOfTerms,
  type ColumnChoice,
  type DatasetEntry,
  type GovernanceRecord,
  type Permission,
  type Signing,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { consentShareOf, sayConsent } from '../../../src-main/contract/patient-consent.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Note } from '../../components/note.tsx';
import { RadioGroup, type RadioOption } from '../../components/radio-group.tsx';
import { Tag } from '../../components/tag.tsx';
import { api } from '../../app/api.ts';
import { go } from '../../app/places.ts';
import { isOfficeOf } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { DatasetNeeds } from '../data/give-permission.tsx';
import { usePermissionMessages } from '../data/permission-verdict.tsx';
import { termKey } from '../governance/record-facts.ts';
import { FileReading, studyFile, useFileReading, type FileReadingState } from '../test-run/file-reading.tsx';
import { isComplete, suggestColumns } from './columns.ts';
import { fitOf, type DatasetFit } from './dataset-fit.ts';
import { ImportOffer } from './import-offer.tsx';
import { changeDraft, datasetSource, forgetDraft, useDraft } from './joining-draft.ts';
import { LabelPick } from './label-pick.tsx';
import { SigningFields, type SigningProps } from './signing-fields.tsx';
import { ColumnPick, TablePick, type Table } from './table-pick.tsx';
import { useLabelMap, type LabelChoice } from './use-label-map.ts';

type Offered = DatasetEntry & { readonly id: string; readonly fit: DatasetFit };

const isLabelledHere = ({ card, hasNewLabels }: DatasetEntry): boolean =>
  hasNewLabels === true || (card.toLabel ?? card.labelled) !== undefined;
const hasNoLabels = ({ card, hasNewLabels }: DatasetEntry): boolean => card.toLabel !== undefined && !hasNewLabels;
const hasProposedRows = ({ card, toLabel, hasNewLabels }: DatasetEntry): boolean =>
  hasNewLabels ? toLabel?.proposes === true : isActivelySampled(card);

type Agreed = Parameters<typeof api.studies.agree>[0];

export type Rows = {
  /** Adds any missing governance records and then agrees to the study with the chosen rows. Do not call it while `problem` is set. */
  readonly agree: (rest: Omit<Agreed, 'data' | 'labelMap'>) => Promise<StudyView>;
  readonly problem: string | undefined;
  readonly labels: LabelChoice;
  readonly reading: FileReadingState;
  /** The chosen source: `sample`, `file` or the `id` of an offered dataset. Null if none is chosen. */
  readonly source: string | null;
  readonly setSource: (source: string) => void;
  readonly table: Table | null;
  readonly setTable: (table: Table) => void;
  readonly columns: ColumnChoice;
  readonly setColumns: (columns: ColumnChoice) => void;
  readonly offered: readonly Offered[];
  readonly chosen: Offered | undefined;
  /** The form for signing a permission. Null unless the chosen dataset lacks a valid permission for these terms. */
  readonly signing: SigningProps | null;
};

type RowsSelection = { readonly data: Agreed['data']; readonly records?: readonly GovernanceRecord[] } | string;

export function useRows(study: StudyView): Rows {
  const { t } = useTexts();
  const { id: studyId, terms, termsHash } = study;
  const { source: picked, publicSource, signing: typed, table, columns } = useDraft(studyId);
  const office = useApp(({ offices }) => offices?.find((one) => isOfficeOf(one, study))?.id);
  const createdFrom = useDraft(office ?? '').source;
  const registered = useApp((state) => state.registered) ?? [];
  const known = { terms, termsHash, records: useApp((state) => state.governanceRecords) ?? [], atMs: Date.now() };
  const record = studyOfTerms(known);
  const offered = registered
    .filter(({ state }) => state === 'ready')
    .map((entry) => ({
      ...entry,
      id: datasetSource(entry.card.dataset),
      fit: fitOf(entry, study, record, known),
      isOfStudy: entry.permissions.some((one) => one.study === record?.id),
    }));
  const fitting = offered.filter(({ fit }) => fit.kind === 'fits');
  const signedFor = fitting.filter(({ isOfStudy }) => isOfStudy);
  const likely = signedFor.length > 0 ? signedFor : fitting;
  // The sample is never preselected: matching labels such as “yes” and “no” do not show that the study is about the same subject.
  // Nor is a dataset in a simulated study, whose server is not for patient data.
  const proposed = terms.isSimulated ? null : (createdFrom ?? (likely.length === 1 ? likely[0]?.id : null));
  const source = picked ?? proposed ?? null;
  const chosen = fitting.find(({ id }) => id === source);
  const isPermitted = chosen?.fit.kind === 'fits' && chosen.fit.permission?.kind === 'permitted';
  // The permission is asked for after the sign-off, so that the steward's name is already known.
  const isUnsigned = chosen?.card.signatures.length === 0;
  const joining = chosen === undefined || isPermitted || isUnsigned ? null : { ...known, card: chosen.card };
  const signing = joining && {
    joining,
    form: { ...knownSigning(joining, hospitalNameIn(terms, study.hospital)), ...typed },
    onChange: (changed: Partial<Signing>) => changeDraft(studyId, { signing: { ...typed, ...changed } }),
  };
  const isTableReady = source === 'file' && table !== null && isComplete(terms.recipe.task, columns);
  const labels = useLabelMap(
    study,
    isTableReady ? { ticket: table.file.ticket, columns } : ((chosen?.card.toLabel ?? chosen?.card)?.labels ?? null),
  );
  const answer = ((): RowsSelection => {
    if (source === 'sample') return { data: null };
    if (source === 'file')
      return isTableReady ? { data: { ticket: table.file.ticket, columns } } : t('studies.agree.blockedData');
    if (chosen === undefined) return t('studies.agree.blockedRows');
    if (terms.isSimulated && publicSource !== source) return t('joining.blockedPublic');
    if (hasNoLabels(chosen)) return t('studies.agree.blockedUnlabelled');
    if (isUnsigned) return t('studies.agree.blockedUnsigned');
    const records = signing === null ? [] : signed(signing.joining, signing.form);
    if (typeof records === 'string') return t(`studies.sign.needs.${records}`);
    const under = records.find((one) => one.kind === 'consent')?.study ?? record?.id ?? '';
    return { data: { dataset: `${chosen.card.dataset}@${chosen.card.version}`, study: under }, records };
  })();
  const reading = useFileReading(isTableReady ? studyFile(terms.recipe, table.file.ticket, columns) : null);
  const labelProblem = useLabelProblem(labels) ?? reading.problem;
  return {
    problem: typeof answer === 'string' ? answer : answer.data === null ? undefined : labelProblem,
    agree: async (rest) => {
      if (typeof answer === 'string') throw new TypeError('the rows are not chosen yet');
      for (const one of answer.records ?? []) await api.records.add({ record: one });
      const data = chosen && isLabelledHere(chosen) ? await withNewestLabels(chosen, answer.data) : answer.data;
      const agreed = await api.studies.agree({
        ...rest,
        data,
        labelMap: labels.map,
        confirmsReading: reading.isConfirmed,
      });
      forgetDraft(studyId);
      return agreed;
    },
    labels,
    reading,
    source,
    setSource: (next) => changeDraft(studyId, { source: next }),
    table,
    setTable: (next) => changeDraft(studyId, { table: next, columns: suggestColumns(terms.recipe.task, next.columns) }),
    columns,
    setColumns: (next) => changeDraft(studyId, { columns: next }),
    chosen,
    offered,
    signing,
  };
}

/** Saves the labels given so far as a dataset version, if they have changed, and selects it. The permission also covers that version. */
async function withNewestLabels({ card: { dataset } }: DatasetEntry, data: Agreed['data']): Promise<Agreed['data']> {
  if (data === null || !('dataset' in data)) return data;
  const { version } = await api.labelling.keep({ dataset });
  return { ...data, dataset: `${dataset}@${version}` };
}

/** Returns why the rows' labels cannot be used yet, or undefined if they can. */
function useLabelProblem({ isReading, others, foreign, similar, map, mayLeaveOut }: LabelChoice): string | undefined {
  const { t, format } = useTexts();
  if (isReading) return t('studies.agree.labelsReading');
  if (similar.some(({ label }) => map[label] === undefined)) return t('labelForms.similar.blocked');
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
  const { t, language } = useTexts();
  const { isSimulated } = study.terms;
  const { source, table, columns, offered, chosen } = rows;
  const { publicSource } = useDraft(study.id);
  const fitsSample = useFitsSample(study);
  const options = useDatasetOptions(offered);
  // A form's columns are chosen in the import wizard, and there is no sample with forms. A model for the office needs the stored data's key.
  const trials = (
    study.terms.recipe.form === undefined && !study.terms.modelForOffice ? (['sample', 'file'] as const) : []
  ).map((id) => ({
    id,
    title: t(`studies.agree.${id}`),
    ...(id === 'sample' && !fitsSample
      ? { blockedReason: t('studies.agree.other-answers') }
      : { help: t(`studies.agree.${id}Help`) }),
  }));
  return (
    <>
      {(isSimulated && trials.length > 0) || options.length > 0 ? (
        <RadioGroup
          label={t(study.validates ? 'studies.agree.dataValidator' : 'studies.agree.data')}
          layout="cards"
          value={source}
          onChange={rows.setSource}
          options={isSimulated ? [...options, ...trials] : options}
        />
      ) : null}
      {(chosen !== undefined || source === 'file') && <p>{sayConsent(consentShareOf(chosen?.consent), language)}</p>}
      {isSimulated && chosen !== undefined && (
        <Checkbox
          isSelected={publicSource === source}
          onChange={(isPublic) => changeDraft(study.id, { publicSource: isPublic ? source : null })}
          help={t('joining.isPublicHelp')}
        >
          {t('joining.isPublic')}
        </Checkbox>
      )}
      {chosen !== undefined && hasNoLabels(chosen) ? (
        <div>
          <Button onPress={() => go({ kind: 'review', dataset: chosen.card.dataset })}>{t('labelling.start')}</Button>
        </div>
      ) : null}
      {study.validates && chosen !== undefined && hasProposedRows(chosen) ? (
        <Note tone="caution">{t('studies.agree.notRandom')}</Note>
      ) : null}
      {chosen === undefined ? null : <DatasetNeeds dataset={chosen.card.dataset} isSignOffOnly />}
      <ImportOffer study={study} hasFitting={offered.some(({ fit }) => fit.kind === 'fits')} />
      {rows.signing === null ? null : <SigningFields {...rows.signing} />}
      {source === 'file' ? <TablePick table={table} onTable={rows.setTable} /> : null}
      {source === 'file' && table !== null ? (
        <ColumnPick study={study} table={table} columns={columns} onColumns={rows.setColumns} />
      ) : null}
      <FileReading {...rows.reading} />
      <LabelPick study={study} labels={rows.labels} />
    </>
  );
}

function useDatasetOptions(offered: readonly Offered[]): readonly RadioOption<string>[] {
  const { t, say, format } = useTexts();
  const words = usePermissionMessages();
  const helpOf = (entry: Offered, permission: Permission | null): string | undefined => {
    if (hasNoLabels(entry)) return t('studies.agree.unlabelled');
    if (isLabelledHere(entry) && (entry.hasNewLabels || permission === null)) return t('studies.agree.newestLabels');
    return permission === null ? undefined : words(permission);
  };
  return offered.map((entry) => {
    const { id, card, fit } = entry;
    return {
      id,
      title: card.title,
      tag: isLabelledHere(entry) ? undefined : (
        <Tag>{t('data.list.version', { version: format.count(card.version) })}</Tag>
      ),
      ...(fit.kind === 'fits'
        ? { help: helpOf(entry, fit.permission) }
        : {
            blockedReason: t(`studies.agree.${fit.kind}`, {
              use: fit.kind === 'other-use' ? say(termKey(fit.use)) : '',
            }),
          }),
    };
  });
}
