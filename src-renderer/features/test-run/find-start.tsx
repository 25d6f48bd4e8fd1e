// The start of "Find something". A file without a label column gets the quick start for labelling. For a file with one, it sets up a test
// run: it previews three rows, and the user checks the columns and confirms that the file may be used.

import { useState, type ReactElement } from 'react';
import {
  samples,
  testRunHospitals,
  testRunRows,
  testRun,
  type TextLengths,
  type TestRunReading,
  type TestRunView,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { watchRun } from '../../app/places.ts';
import { liveRun } from '../../app/run-facts.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { QuickStartForm } from '../dataset-import/quick-start-form.tsx';
import { FoldsChoice, useFolds } from '../new-simulation/folds-choice.tsx';
import { KindChoice, type RunKind } from '../new-simulation/kind-choice.tsx';
import { LengthField } from '../new-simulation/length-field.tsx';
import { TimeAhead } from '../new-simulation/duration-estimate.tsx';
import { EpsilonChoice } from '../privacy/epsilon-choice.tsx';
import { LabelDescriptionFields, useLabelDescriptions } from '../privacy/label-descriptions.tsx';
import { ColumnPreview } from './column-preview.tsx';
import { FileReading, useFileReading } from './file-reading.tsx';
import {
  labelColumnProblem,
  columnsOf,
  hasLabelColumn,
  possibleLabelColumns,
  withFittingTask,
  type TestRunColumns,
} from './test-run-columns.ts';
import { TestRunKept } from './test-run-kept.tsx';
import { chooseForTestRun, type OwnSource } from './test-run-store.ts';
import './test-run.css';

export function FindStart({ source }: { readonly source: OwnSource }): ReactElement {
  const { t } = useTexts();
  const { view, isSample } = source;
  const known = isSample ? samples.letters.columns.label : null;
  const [path, setPath] = useState<Path>(
    isSample || hasLabelColumn(view) ? { kind: 'trial', answer: known } : { kind: 'label' },
  );
  if (path.kind === 'label')
    return (
      <>
        <div className="quick-start">
          <QuickStartForm {...source} />
        </div>
        <LabelColumnOffer view={view} onChoose={(answer) => setPath({ kind: 'trial', answer })} />
      </>
    );
  const readingChoice = (
    <span className="row">
      {source.readingChoice}
      <Button size="sm" onPress={() => setPath({ kind: 'label' })}>
        {t('trial.label')}
      </Button>
    </span>
  );
  return <TestRunForm {...source} answer={path.answer} readingChoice={readingChoice} />;
}

/** What the user chose to do with the file: label it, or start a test run with the labels in the column `answer`. */
type Path = { readonly kind: 'label' } | { readonly kind: 'trial'; readonly answer: string | null };

type LabelColumnOfferProps = { readonly view: TestRunView; readonly onChoose: (column: string | null) => void };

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

type TestRunFormProps = OwnSource & {
  /** The label column that the user has already chosen, if any. */
  readonly answer: string | null;
};

function TestRunForm({
  view,
  answer: chosen,
  ticket,
  reading,
  readingChoice,
  isSample,
}: TestRunFormProps): ReactElement {
  const { t } = useTexts();
  const [columns, setColumns] = useState(() => columnsOf(view, chosen));
  const [mayUse, setMayUse] = useState(isSample);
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
  const { rows, testShare } = testRunRows(source.rowsEstimate);
  const heldOut = Math.floor(testShare * rows);
  const folds = useFolds(kind === 'train' && epsilon === null, lengths, heldOut);
  const labels = understood.checked?.labels.map(({ label }) => label) ?? [];
  const descriptions = useLabelDescriptions(answer, labels, { task, adapter: 'head', epsilon });
  const asked = { kind, maxTokens, epsilon, crossValidates: folds.crossValidates, ...descriptions.choice };
  const trained = {
    task: columns.pair === null ? 'classification' : 'pair',
    labels: source.columns.find(({ name }) => name === columns.answer)?.distinct ?? 0,
    adapter: 'head',
    mode: kind === 'train' ? 'central' : 'steps',
    hospitals: testRunHospitals,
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
    const choice = { reading, task, text, pair, answer, answers: understood.asking.answers, mayUse: true as const };
    const started = await attempt(
      api.trials.start({ ticket, choice, confirmsReading: understood.isConfirmed, ...asked }),
    );
    setStarting(false);
    if (started === undefined) return;
    chooseForTestRun(null);
    watchRun(started);
  };
  return (
    <>
      <Card title={t('trial.rows')} end={readingChoice}>
        <div className="stack loose">
          <ColumnPreview view={view} columns={columns} onChange={(next) => setColumns(withFittingTask(view, next))} />
          <FileReading {...understood} />
          <LabelDescriptionFields {...descriptions} />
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
            run={{ choice: testRun(asked, columns.task), task: columns.task, train: rows - heldOut, heldOut }}
            lengths={lengths}
          />
          <p className="t2 sm">
            <TestRunKept />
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
              />
              {epsilon === null ? null : <p className="t2 sm">{t('trial.rowsHidden')}</p>}
            </div>
            <LengthField value={maxTokens} onChange={setMaxTokens} lengths={lengths} />
          </div>
        </div>
      </Card>
    </>
  );
}

/** Returns the lengths of the chosen texts, or null until they are measured or if measuring fails. */
function useLengths(
  ticket: string,
  reading: TestRunReading,
  { task, text, pair, answer }: TestRunColumns,
): TextLengths | null {
  return useCallResult(
    async () =>
      text === null || answer === null ? null : await api.trials.lengths({ ticket, reading, task, text, pair, answer }),
    JSON.stringify({ ticket, reading, task, text, pair, answer }),
  ).answer;
}
