// A run of one's own: on a dataset here, or a simulation with so many hospitals and such data; what is trained. The schema of the
// contract decides what is allowed; this form only asks.

import { useEffect, useState, type ReactElement, type ReactNode } from 'react';
import { zodResolver } from '@hookform/resolvers/zod';
import { Controller, useForm, type Control, type FieldErrors } from 'react-hook-form';
import type { z } from 'zod';
import {
  simulationChoiceSchema,
  trainingChoiceSchema,
  type ChosenRun,
  type SimulationChoice,
  formRanges,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Note } from '../../components/note.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { Select } from '../../components/select.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { formatPlace, go } from '../../app/places.ts';
import { liveRun } from '../../app/run-facts.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { SimulationBanner } from '../home/simulation-banner.tsx';
import { DataFields, useDataChoice, useDataRefusal, useRows } from './data-fields.tsx';
import { FoldsChoice, useFolds } from './folds-choice.tsx';
import { KindChoice, type RunKind } from './kind-choice.tsx';
import { LengthField } from './length-field.tsx';
import { chosenFirst, MethodCard, useCutProblem } from './method-card.tsx';
import { PeopleCard } from './people-card.tsx';
import { TimeAhead } from './time-ahead.tsx';
import { useTextLengths } from './use-text-lengths.ts';
import './new-simulation.css';

type NumberName = keyof typeof formRanges;

const initial: SimulationChoice = simulationChoiceSchema.parse({ method: chosenFirst.federated });

type Fields = z.input<typeof simulationChoiceSchema>;
type FormControl = Control<Fields, unknown, SimulationChoice>;

/** @param chosen A dataset that the person comes from. */
export function NewSimulationScreen({ chosen }: { readonly chosen: string | null }): ReactElement {
  const { t } = useTexts();
  const { control, handleSubmit, watch, setValue, formState } = useForm<Fields, unknown, SimulationChoice>({
    // What the fields hold is what the schema gives: its defaults are filled in from the start.
    resolver: zodResolver(simulationChoiceSchema),
    defaultValues: initial,
    mode: 'onTouched',
  });
  const [isStarting, setStarting] = useState(false);
  const runs = useApp((state) => state.runs);
  const isBusy = liveRun(runs ?? []) !== null && liveRun(runs ?? [])?.state !== 'paused';
  const fields = watch();
  const [ownKind, setOwnKind] = useState<RunKind>('train');
  // The sample is there to show hospitals.
  const isSimulation = (fields.dataset ?? null) === null || ownKind === 'simulate';
  const runOf = (asked: SimulationChoice): ChosenRun =>
    isSimulation
      ? asked
      : trainingChoiceSchema.strip().parse({ ...asked, kind: 'train', crossValidates: folds.crossValidates });
  const start = async (asked: SimulationChoice): Promise<void> => {
    setStarting(true);
    const started = await attempt(api.runs.start(runOf(asked)));
    if (started === undefined) setStarting(false);
    else go({ kind: 'home' });
  };
  const data = { dataset: fields.dataset ?? null, study: fields.study ?? null };
  const rows = useRows(data.dataset);
  const parsed = simulationChoiceSchema.safeParse(fields);
  const refusal = useDataRefusal(data);
  const comesWith = useDataChoice(chosen);
  useEffect(() => {
    if (comesWith === null) return;
    setValue('dataset', comesWith.dataset);
    setValue('study', comesWith.study);
  }, [comesWith?.dataset, comesWith?.study, setValue]);
  const lengths = useTextLengths(data.dataset, fields.model ?? initial.model);
  const own = useApp(({ registered }) => registered?.find(({ card }) => card.dataset === data.dataset)?.card);
  const testRows = own?.rows.test ?? 0;
  const folds = useFolds(!isSimulation && (fields.epsilon ?? null) === null, lengths, testRows);
  const models = useApp((state) => state.models);
  const model = models?.find(({ name }) => name === (fields.model ?? initial.model)) ?? null;
  const cutProblem = useCutProblem(fields.method ?? initial.method, model);
  const blockedReason = isBusy ? t('runs.newSimulation.busy') : (refusal ?? (isSimulation ? cutProblem : undefined));
  const submit = handleSubmit(start);
  const setEpsilon = (epsilon: number | null): void => {
    const [hadNoise, hasNoise] = [(fields.epsilon ?? null) !== null, epsilon !== null];
    // Few trained values bear noise best; a model that writes has no head to train.
    if (hadNoise !== hasNoise && own?.labels.length !== 0 && fields.adapter === (hasNoise ? 'lora' : 'head'))
      setValue('adapter', hasNoise ? 'head' : 'lora');
    setValue('epsilon', epsilon);
  };
  return (
    <form className="page" onSubmit={(event) => void submit(event)} noValidate>
      {isSimulation ? (
        <SimulationBanner hospitals={fields.hospitals ?? initial.hospitals} dataset={data.dataset} />
      ) : null}
      <PageHeader
        title={t(isSimulation ? 'runs.newSimulation.title' : 'runs.newTraining.title')}
        help={t(isSimulation ? 'runs.newSimulation.help' : 'runs.newTraining.help')}
        breadcrumb={[{ label: t('runs.title'), href: formatPlace({ kind: 'runs' }) }]}
        actions={
          <Button variant="primary" type="submit" icon="play" isPending={isStarting} blockedReason={blockedReason}>
            {t(isSimulation ? 'common.startSimulation' : 'runs.newTraining.start')}
          </Button>
        }
      />
      {formState.submitCount > 0 ? <FormErrors errors={formState.errors} /> : null}
      <TimeAhead run={rows && parsed.success ? { ...rows, choice: runOf(parsed.data) } : null} lengths={lengths} />
      <DataFields
        value={data}
        onChange={({ dataset, study }) => {
          setValue('dataset', dataset);
          setValue('study', study);
        }}
      />
      {data.dataset === null ? null : <KindChoice value={ownKind} onChange={setOwnKind} />}
      <FoldsChoice {...folds} />
      {isSimulation ? (
        <Controller
          control={control}
          name="method"
          render={({ field }) => (
            <MethodCard
              value={field.value ?? initial.method}
              onChange={field.onChange}
              model={model}
              hospitals={fields.hospitals ?? initial.hospitals}
            />
          )}
        />
      ) : null}
      <div className={isSimulation ? 'split even' : undefined}>
        {isSimulation ? <HospitalFields control={control} /> : null}
        <TrainingFields control={control} adapter={fields.adapter ?? initial.adapter}>
          <LengthField
            value={fields.maxTokens ?? null}
            onChange={(limit) => setValue('maxTokens', limit)}
            lengths={lengths}
          />
        </TrainingFields>
      </div>
      <PeopleCard
        dataset={data.dataset}
        hospitals={isSimulation ? (fields.hospitals ?? initial.hospitals) : 1}
        adapter={fields.adapter ?? initial.adapter}
        method={isSimulation ? (fields.method ?? initial.method) : null}
        value={fields.epsilon ?? null}
        onChange={setEpsilon}
      />
      {isSimulation ? <CompareFields control={control} /> : null}
    </form>
  );
}

type PartProps = { readonly control: FormControl };

function HospitalFields({ control }: PartProps): ReactElement {
  const { t } = useTexts();
  return (
    <Card title={t('common.hospitals')}>
      <div className="stack loose">
        <NumberChoice
          control={control}
          name="hospitals"
          label={t('runs.newSimulation.hospitals')}
          help={t('runs.newSimulation.hospitalsHelp')}
        />
        <Controller
          control={control}
          name="data"
          render={({ field }) => (
            <RadioGroup
              label={t('runs.newSimulation.data')}
              layout="list"
              value={field.value ?? initial[field.name]}
              onChange={(value) => field.onChange(value)}
              options={[
                { id: 'alike', title: t('runs.newSimulation.alike'), help: t('runs.newSimulation.alikeHelp') },
                {
                  id: 'different',
                  title: t('runs.newSimulation.different'),
                  help: t('runs.newSimulation.differentHelp'),
                },
                {
                  id: 'very-different',
                  title: t('runs.newSimulation.veryDifferent'),
                  help: t('runs.newSimulation.veryDifferentHelp'),
                },
              ]}
            />
          )}
        />
        <NumberChoice
          control={control}
          name="rounds"
          label={t('common.rounds')}
          help={t('runs.newSimulation.roundsHelp')}
        />
      </div>
    </Card>
  );
}

function TrainingFields({
  control,
  adapter,
  children,
}: PartProps & { readonly adapter: SimulationChoice['adapter']; readonly children: ReactNode }): ReactElement {
  const { t } = useTexts();
  const models = useApp((state) => state.models);
  const known = models ?? [];
  return (
    <Card title={t('runs.newSimulation.training')}>
      <div className="stack loose">
        <Controller
          control={control}
          name="model"
          render={({ field, fieldState }) => (
            <Select
              label={t('common.baseModel')}
              help={t('runs.newSimulation.modelHelp')}
              value={field.value ?? initial[field.name]}
              onChange={(value) => field.onChange(value)}
              error={fieldState.error === undefined ? undefined : t('errors.model-missing.title')}
              options={known.map(({ name, isEmbedded }) => ({
                id: name,
                label: isEmbedded ? t('runs.newSimulation.modelBuiltIn', { model: name }) : name,
              }))}
            />
          )}
        />
        <Controller
          control={control}
          name="adapter"
          render={({ field }) => (
            <RadioGroup
              label={t('runs.newSimulation.adapter')}
              layout="list"
              value={field.value ?? initial[field.name]}
              onChange={(value) => field.onChange(value)}
              options={[
                { id: 'lora', title: t('runs.adapter.loraPlain'), help: t('runs.newSimulation.loraHelp') },
                { id: 'prefix', title: t('runs.adapter.prefixPlain'), help: t('runs.newSimulation.prefixHelp') },
                { id: 'head', title: t('runs.adapter.head'), help: t('runs.newSimulation.headHelp') },
              ]}
            />
          )}
        />
        <div className="field-pair">
          {adapter === 'lora' ? (
            <NumberChoice
              control={control}
              name="rank"
              label={t('runs.newSimulation.rank')}
              help={t('runs.newSimulation.rankHelp')}
            />
          ) : null}
          {adapter === 'prefix' ? (
            <NumberChoice
              control={control}
              name="virtualTokens"
              label={t('runs.newSimulation.tokens')}
              help={t('runs.newSimulation.tokensHelp')}
            />
          ) : null}
          {children}
        </div>
      </div>
    </Card>
  );
}

function CompareFields({ control }: PartProps): ReactElement {
  const { t } = useTexts();
  return (
    <Card title={t('runs.newSimulation.compare')}>
      <div className="compare-fields">
        <Controller
          control={control}
          name="local"
          render={({ field }) => (
            <Checkbox
              isSelected={field.value ?? initial[field.name]}
              onChange={field.onChange}
              help={t('runs.newSimulation.localHelp')}
            >
              {t('runs.newSimulation.local')}
            </Checkbox>
          )}
        />
        <Controller
          control={control}
          name="compare"
          render={({ field }) => (
            <Checkbox
              isSelected={field.value ?? initial[field.name]}
              onChange={field.onChange}
              help={t('runs.newSimulation.centralHelp')}
            >
              {t('runs.newSimulation.central')}
            </Checkbox>
          )}
        />
        <NumberChoice
          control={control}
          name="seed"
          label={t('runs.record.seed')}
          help={t('runs.newSimulation.seedHelp')}
        />
      </div>
    </Card>
  );
}

type NumberChoiceProps = PartProps & { readonly name: NumberName; readonly label: string; readonly help: string };

function NumberChoice({ control, name, label, help }: NumberChoiceProps): ReactElement {
  const rangeText = useRangeText();
  return (
    <Controller
      control={control}
      name={name}
      render={({ field, fieldState }) => (
        <NumberField
          label={label}
          help={help}
          value={field.value ?? null}
          name={name}
          format={{ useGrouping: name !== 'seed', maximumFractionDigits: 0 }}
          {...formRanges[name]}
          error={fieldState.error === undefined ? undefined : rangeText(name)}
          onChange={(value) => {
            field.onChange(value);
            field.onBlur();
          }}
        />
      )}
    />
  );
}

function useRangeText(): (name: NumberName) => string {
  const { t, format } = useTexts();
  return (name) =>
    t('runs.newSimulation.range', { min: format.count(formRanges[name].min), max: format.count(formRanges[name].max) });
}

/** What needs another value, at the top, besides beside its field. */
function FormErrors({ errors }: { readonly errors: FieldErrors<Fields> }): ReactElement | null {
  const { t } = useTexts();
  const rangeText = useRangeText();
  const labels: Readonly<Record<NumberName, string>> = {
    hospitals: t('runs.newSimulation.hospitals'),
    rounds: t('common.rounds'),
    rank: t('runs.newSimulation.rank'),
    virtualTokens: t('runs.newSimulation.tokens'),
    seed: t('runs.record.seed'),
  };
  const isNumberName = (name: string): name is NumberName => Object.hasOwn(formRanges, name);
  const wrong = Object.keys(errors).filter((name) => isNumberName(name));
  if (Object.keys(errors).length === 0) return null;
  return (
    <Note tone="danger" title={t('runs.newSimulation.errors')} isAlert>
      <ul>
        {wrong.map((name) => (
          <li key={name}>
            <span className="med">{labels[name]}</span> <span>{rangeText(name)}</span>
          </li>
        ))}
      </ul>
    </Note>
  );
}
