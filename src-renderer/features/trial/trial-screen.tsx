// The page that follows the choice of a file. A file without a label column gets the quick start for labelling. For a file with one, it
// sets up a test run: it previews three rows, and the user checks the columns and confirms that the file may be used.

import { useState, type ReactElement } from 'react';
import {
  encodingOptions,
  encodings,
  hasPair,
  trialHospitals,
  trialRows,
  trialRun,
  type ChosenFile,
  type TextLengths,
  type TrialReading,
  type TrialView,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Select } from '../../components/select.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { liveRun } from '../../app/run-facts.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { QuickStartForm } from '../dataset-import/quick-start-form.tsx';
import { SheetSelect } from '../dataset-import/sheet-select.tsx';
import { SourceRefused } from '../dataset-import/source-choosing.tsx';
import { Loading } from '../frame/loading.tsx';
import { FoldsChoice, useFolds } from '../new-simulation/folds-choice.tsx';
import { KindChoice, type RunKind } from '../new-simulation/kind-choice.tsx';
import { LengthField } from '../new-simulation/length-field.tsx';
import { TimeAhead } from '../new-simulation/duration-estimate.tsx';
import { EpsilonChoice } from '../privacy/epsilon-choice.tsx';
import { LabelDescriptionFields, useLabelDescriptions } from '../privacy/label-descriptions.tsx';
import { FileReading, useFileReading } from './file-reading.tsx';
import { OwnFileCard } from './own-file-card.tsx';
import {
  labelColumnProblem,
  columnsOf,
  hasLabelColumn,
  possibleLabelColumns,
  withFittingTask,
  type TrialColumns,
} from './trial-columns.ts';
import { TrialKept } from './trial-kept.tsx';
import { chooseForTrial, useTrial } from './trial-store.ts';
import './trial.css';

export function TrialScreen(): ReactElement {
  const { t } = useTexts();
  const file = useTrial((state) => state.file);
  if (file !== null) return <ChosenTrial key={file.ticket} file={file} />;
  return (
    <div className="page">
      <PageHeader title={t('app.places.trial')} />
      <OwnFileCard />
    </div>
  );
}

const asFound: TrialReading = { encoding: null, sheet: null };

function ChosenTrial({ file }: { readonly file: ChosenFile }): ReactElement {
  const { t } = useTexts();
  const [reading, setReading] = useState(asFound);
  const { ticket, fileName } = file;
  const { answer: view, failure } = useCallResult(
    async () => await api.trials.look({ ticket, reading }),
    JSON.stringify({ ticket, reading }),
    true,
  );
  const [path, setPath] = useState<Path | null>(null);
  const isLabelling = view !== null && (path === null ? !hasLabelColumn(view) : path.kind === 'label');
  const importInFull = (): void => {
    useTrial.setState({ toBeImported: { ticket, reading } });
    go({ kind: 'import', id: null, page: null });
  };
  if (view === null)
    return (
      <div className="page">
        <PageHeader title={fileName} />
        <SourceRefused failure={failure} />
        {failure === null ? <Loading shapes={['table']} /> : <OwnFileCard />}
      </div>
    );
  const readingChoice = <ReadOtherwise view={view} reading={reading} onReading={setReading} />;
  const answer = path?.kind === 'trial' ? path.answer : null;
  return (
    <div className={isLabelling ? 'page quick-start' : 'page'}>
      <PageHeader
        title={t(isLabelling ? 'trial.quick.title' : 'trial.title', { file: fileName })}
        help={isLabelling ? undefined : t('trial.help')}
        actions={
          <>
            {isLabelling ? null : <Button onPress={() => setPath({ kind: 'label' })}>{t('trial.label')}</Button>}
            <Button onPress={importInFull}>{t('trial.fullImport')}</Button>
          </>
        }
      />
      <SourceRefused failure={failure} />
      {isLabelling ? (
        <>
          <QuickStartForm view={view} ticket={ticket} reading={reading} readingChoice={readingChoice} />
          <LabelColumnOffer view={view} onChoose={(name) => setPath({ kind: 'trial', answer: name })} />
        </>
      ) : (
        <TrialForm
          key={view.source.columns.map(({ name }) => name).join('\n')}
          view={view}
          answer={answer}
          ticket={ticket}
          reading={reading}
          readingChoice={readingChoice}
        />
      )}
    </div>
  );
}

/** What the user chose to do with the file: label it, or start a test run with the labels in the column `answer`. */
type Path = { readonly kind: 'label' } | { readonly kind: 'trial'; readonly answer: string | null };

type LabelColumnOfferProps = { readonly view: TrialView; readonly onChoose: (column: string | null) => void };

/** Leads to a test run if the labels are in a column whose name does not reveal that. */
function LabelColumnOffer({ view, onChoose }: LabelColumnOfferProps): ReactElement | null {
  const { t } = useTexts();
  if (view.source.columns.length < 2) return null;
  const possible = possibleLabelColumns(view).slice(0, 3);
  return (
    <div className="row wrap">
      <span className="t2 sm">{t('trial.quick.hasLabels')}</span>
      {possible.map((column) => (
        <Button key={column} size="sm" onPress={() => onChoose(column)}>
          {t('trial.quick.useColumn', { column })}
        </Button>
      ))}
      <Button size="sm" variant="quiet" onPress={() => onChoose(null)}>
        {t('trial.quick.chooseColumn')}
      </Button>
    </div>
  );
}

type TrialFormProps = {
  readonly view: TrialView;
  /** The label column that the user has already chosen, if any. */
  readonly answer: string | null;
  readonly ticket: string;
  readonly reading: TrialReading;
  readonly readingChoice: ReactElement;
};

function TrialForm({ view, answer: chosen, ticket, reading, readingChoice }: TrialFormProps): ReactElement {
  const { t } = useTexts();
  const [columns, setColumns] = useState(() => columnsOf(view, chosen));
  const [mayUse, setMayUse] = useState(false);
  const [epsilon, setEpsilon] = useState<number | null>(null);
  const [kind, setKind] = useState<RunKind>('train');
  const [maxTokens, setMaxTokens] = useState<number | null>(null);
  const lengths = useLengths(ticket, reading, columns);
  const [isStarting, setStarting] = useState(false);
  const live = useApp((state) => liveRun(state.runs ?? []));
  const problem = labelColumnProblem(view, columns);
  const { text, pair, answer, task } = columns;
  const isChosen = problem === null && text !== null && answer !== null;
  const understood = useFileReading(isChosen ? { ticket, reading, task, text, pair, answer } : null);
  const { source } = view;
  const { rows, testShare } = trialRows(source.rowsEstimate);
  const heldOut = Math.floor(testShare * rows);
  const folds = useFolds(kind === 'train' && epsilon === null, lengths, heldOut);
  const labels = understood.checked?.labels.map(({ label }) => label) ?? [];
  const descriptions = useLabelDescriptions(answer, labels, { task, adapter: 'head', epsilon });
  const asked = { kind, maxTokens, epsilon, crossValidates: folds.crossValidates, ...descriptions.choice };
  const trained = {
    task: columns.pair === null ? 'classification' : 'pair',
    labels: source.columns.find(({ name }) => name === columns.answer)?.distinct ?? 0,
    adapter: 'head',
    noise: kind === 'train' ? 'once' : 'each',
    hospitals: trialHospitals,
  } as const;
  const blockedReason =
    problem !== null
      ? t(`trial.problems.${problem}`)
      : live !== null && live.state !== 'paused'
        ? t('runs.newSimulation.busy')
        : mayUse
          ? understood.problem
          : t('trial.untold');
  const start = async (): Promise<void> => {
    if (!isChosen) return;
    setStarting(true);
    const choice = { reading, task, text, pair, answer, mayUse: true as const };
    const started = await attempt(
      api.trials.start({ ticket, choice, confirmsReading: understood.isConfirmed, ...asked }),
    );
    setStarting(false);
    if (started === undefined) return;
    chooseForTrial(null);
    go({ kind: 'home' });
  };
  return (
    <>
      <Card title={t('trial.rows')} end={readingChoice}>
        <div className="stack loose">
          <Rows view={view} columns={columns} onChange={setColumns} />
          <FileReading {...understood} />
        </div>
      </Card>
      <Card label={t('trial.start')}>
        <div className="stack loose">
          <div className="trial-start">
            <Checkbox isSelected={mayUse} onChange={setMayUse}>
              {t('trial.mayUse')}
            </Checkbox>
            <Button
              variant="primary"
              icon="play"
              isPending={isStarting}
              onPress={() => void start()}
              blockedReason={blockedReason}
            >
              {t('trial.start')}
            </Button>
          </div>
          <TimeAhead
            run={{ choice: trialRun(asked, columns.task), task: columns.task, train: rows - heldOut, heldOut }}
            lengths={lengths}
          />
          <p className="t2 sm">
            <TrialKept />
          </p>
        </div>
      </Card>
      <Card title={t('trial.how')}>
        <div className="stack loose">
          <KindChoice value={kind} onChange={setKind} />
          <FoldsChoice {...folds} />
          <div className="split even">
            <div className="stack">
              <EpsilonChoice
                value={epsilon}
                onChange={setEpsilon}
                people={rows - heldOut}
                trained={trained}
                isDescribed={descriptions.choice.meanings !== undefined}
              >
                <LabelDescriptionFields {...descriptions} />
              </EpsilonChoice>
              {epsilon === null ? null : <p className="t2 sm">{t('trial.rowsHidden')}</p>}
            </div>
            <LengthField value={maxTokens} onChange={setMaxTokens} lengths={lengths} />
          </div>
        </div>
      </Card>
    </>
  );
}

type RowsProps = {
  readonly view: TrialView;
  readonly columns: TrialColumns;
  readonly onChange: (columns: TrialColumns) => void;
};

function Rows({ view, columns, onChange }: RowsProps): ReactElement {
  const { t } = useTexts();
  const { rows } = view;
  const options = rows.columns.map((id) => ({ id, label: id }));
  const uses = hasPair(columns.task) ? (['text', 'pair', 'answer'] as const) : (['text', 'answer'] as const);
  return (
    <div className={uses.length === 3 ? 'trial-rows pair' : 'trial-rows'}>
      {uses.map((use) => (
        <Select
          key={use}
          label={t(`trial.columns.${use}`)}
          value={columns[use]}
          onChange={(name) => onChange(withFittingTask(view, { ...columns, [use]: name }))}
          options={options}
        />
      ))}
      {rows.rows.flatMap((cells, row) =>
        uses.map((use) => (
          <p key={`${row} ${use}`} className="sm">
            {cells[rows.columns.indexOf(columns[use] ?? '')] ?? ''}
          </p>
        )),
      )}
    </div>
  );
}

type ReadOtherwiseProps = Pick<TrialFormProps, 'view' | 'reading'> & {
  readonly onReading: (reading: TrialReading) => void;
};

/** Lets the user choose another sheet, or another encoding if the characters look wrong. */
function ReadOtherwise({ view, reading, onReading }: ReadOtherwiseProps): ReactElement | null {
  const { t, language } = useTexts();
  const { sheets, encoding } = view.source;
  if (sheets.length > 1)
    return (
      <SheetSelect
        isSmall
        source={view.source}
        asked={reading.sheet}
        onChange={(sheet) => onReading({ ...reading, sheet })}
      />
    );
  // A file that decodes as UTF-8 is taken to be UTF-8, so no choice is offered.
  if (encoding === null || (encoding === 'utf-8' && reading.encoding === null)) return null;
  return (
    <Select
      label={t('importing.source.encoding')}
      isLabelHidden
      size="sm"
      value={encodings.find((one) => one === encoding) ?? 'utf-8'}
      onChange={(value) => onReading({ ...reading, encoding: value })}
      options={encodingOptions(language)}
    />
  );
}

/** Returns the lengths of the chosen texts, or null until they are measured or if measuring fails. */
function useLengths(
  ticket: string,
  reading: TrialReading,
  { task, text, pair, answer }: TrialColumns,
): TextLengths | null {
  return useCallResult(
    async () =>
      text === null || answer === null ? null : await api.trials.lengths({ ticket, reading, task, text, pair, answer }),
    JSON.stringify({ ticket, reading, task, text, pair, answer }),
  ).answer;
}
