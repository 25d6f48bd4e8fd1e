// The form for batch prediction. The user chooses a file of new texts, maps its columns and picks the format and folder of the output
// table.

import { useState, type ReactElement } from 'react';
import {
  allSheets,
  hasPair,
  tableFormats,
  type ChosenFile,
  type FileColumns,
  type PredictionState,
  type TableFormat,
  type TestRunReading,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Select } from '../../components/select.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useSourceChoice } from '../../app/use-source-choice.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { SourceProgress, SourceRefused, SourceTrigger } from '../dataset-import/source-choosing.tsx';
import { PredictionStatus } from './prediction-status.tsx';
import type { TriedChoice } from './tried-choice.ts';

/** The option value that means "no column". */
const none = '';

type Looked = { readonly file: ChosenFile; readonly reading: TestRunReading; readonly columns: FileColumns };

type PredictFileProps = {
  readonly choice: TriedChoice;
  /** The latest prediction, if this card is to show it. */
  readonly prediction: PredictionState | null;
  readonly blockedReason: string | undefined;
};

export function PredictFile({ choice, prediction, blockedReason }: PredictFileProps): ReactElement {
  const { t } = useTexts();
  const [looked, setLooked] = useState<Looked | null>(null);
  const look = async (file: ChosenFile, sheet: string | null = null): Promise<void> => {
    const reading = { encoding: null, sheet };
    const columns = await api.models.fileColumns({ ...choice.tried, ticket: file.ticket, reading });
    setLooked({ file, reading, columns });
  };
  const source = useSourceChoice(look);
  const isWorking = prediction?.state === 'working';
  return (
    <Card title={t('results.cases.title')} help={t('results.cases.help')}>
      <div className="stack loose">
        {isWorking ? null : (
          <div className="row wrap">
            {(['file', 'folder'] as const).map((kind) => (
              <SourceTrigger key={kind} choice={source} kind={kind}>
                {(press) => (
                  <Button
                    icon={kind === 'file' ? 'upload' : 'folder'}
                    {...press}
                    blockedReason={blockedReason}
                    reasonPlacement="hidden"
                  >
                    {t(`results.cases.choose.${kind}`)}
                  </Button>
                )}
              </SourceTrigger>
            ))}
          </div>
        )}
        <SourceProgress choice={source} />
        <SourceRefused failure={source.failure} />
        {looked !== null && !isWorking ? (
          <ColumnsForm
            key={`${looked.file.ticket} ${looked.reading.sheet}`}
            looked={looked}
            choice={choice}
            blockedReason={blockedReason}
            onSheet={(sheet) => void attempt(look(looked.file, sheet))}
            onStarted={() => setLooked(null)}
          />
        ) : prediction !== null ? (
          <PredictionStatus prediction={prediction} blockedReason={blockedReason} />
        ) : null}
      </div>
    </Card>
  );
}

type ColumnsFormProps = Omit<PredictFileProps, 'prediction'> & {
  readonly looked: Looked;
  readonly onSheet: (sheet: string) => void;
  readonly onStarted: () => void;
};

function ColumnsForm({ looked, choice, blockedReason, onSheet, onStarted }: ColumnsFormProps): ReactElement {
  const { t, language } = useTexts();
  const { file, reading, columns } = looked;
  const { names, labelled, suggested, sheets } = columns;
  const [chosen, setChosen] = useState(suggested);
  // Workbook input defaults to workbook output, because a spreadsheet that opens a CSV turns the ID 00123 into 123.
  const [format, setFormat] = useState<TableFormat>(sheets.length > 0 ? 'xlsx' : 'csv');
  const isPair = choice.task !== null && hasPair(choice.task);
  const { text, pair } = chosen;
  const isMissing = text === null || (isPair && pair === null);
  const reason = isMissing ? t('results.cases.noText') : text === pair ? t('results.cases.same') : undefined;
  const start = async (): Promise<void> => {
    if (text === null) return;
    const request = { reading, columns: { ...chosen, text }, format, language };
    if ((await attempt(api.models.predict({ ...choice.tried, ticket: file.ticket, request }))) === true) onStarted();
  };
  const select = (role: keyof typeof chosen, among: readonly string[], isOptional = false): ReactElement => (
    <Select
      label={t(`results.cases.columns.${role}`)}
      value={chosen[role] ?? (isOptional ? none : null)}
      onChange={(name) => setChosen({ ...chosen, [role]: name === none ? null : name })}
      options={[
        ...(isOptional ? [{ id: none, label: t('results.cases.noColumn') }] : []),
        ...among.map((name) => ({ id: name, label: name })),
      ]}
    />
  );
  return (
    <>
      <div className="case-columns">
        {sheets.length > 1 ? (
          <Select
            label={t('importing.source.sheet')}
            value={reading.sheet ?? sheets[0] ?? null}
            onChange={onSheet}
            options={[
              ...sheets.map((name) => ({ id: name, label: name })),
              { id: allSheets, label: t('importing.source.allSheets') },
            ]}
          />
        ) : null}
        {select('text', names)}
        {isPair ? select('pair', names) : null}
        {select('id', names, true)}
        {labelled.length > 0 ? select('label', labelled, true) : null}
        <Select
          label={t('results.cases.format')}
          value={format}
          onChange={setFormat}
          options={tableFormats.map((id) => ({ id, label: t(`results.cases.formats.${id}`) }))}
        />
      </div>
      <div className="row wrap">
        <Button variant="primary" icon="play" blockedReason={blockedReason ?? reason} onPress={() => void start()}>
          {t('results.cases.start', { file: file.fileName })}
        </Button>
        <span className="t2 sm">{t('results.cases.saveHelp')}</span>
      </div>
    </>
  );
}
