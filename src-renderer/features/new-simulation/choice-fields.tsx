// The fields of the new-run form that map directly to its schema, and their out-of-range messages.

import type { ReactElement, ReactNode } from 'react';
import { Controller, type Control, type FieldErrors } from 'react-hook-form';
import type { z } from 'zod';
import {
  defaultModel,
  formRanges,
  secureAggregation,
  usualMethod,
  simulationChoiceSchema,
  whyRefused,
  type Choices,
  type SimulationChoice,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Note } from '../../components/note.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type NumberName = keyof typeof formRanges;

export const initial: SimulationChoice = simulationChoiceSchema.parse({
  model: defaultModel('classification'),
  method: usualMethod,
});

export type Fields = z.input<typeof simulationChoiceSchema>;
type FormControl = Control<Fields, unknown, SimulationChoice>;
type PartProps = { readonly control: FormControl };

export function BasicFields({
  control,
  isSimulation,
  hasRounds,
  children,
}: PartProps & {
  readonly children: ReactNode;
  readonly isSimulation: boolean;
  readonly hasRounds: boolean;
}): ReactElement {
  const { t } = useTexts();
  return (
    <Card title={t('runs.tabs.training')}>
      <div className="field-pair">
        {children}
        {isSimulation ? (
          <>
            <NumberChoice
              control={control}
              name="hospitals"
              label={t('runs.newSimulation.hospitals')}
              help={t('runs.newSimulation.hospitalsHelp')}
            />
            {hasRounds && (
              <NumberChoice
                control={control}
                name="rounds"
                label={t('common.rounds')}
                help={t('runs.newSimulation.roundsHelp')}
              />
            )}
          </>
        ) : null}
      </div>
    </Card>
  );
}

export function HospitalFields({ control, choices }: PartProps & { readonly choices: Choices }): ReactElement {
  const { t, language } = useTexts();
  const whyNotSecure = whyRefused(
    { ...choices, aggregate: secureAggregation },
    language,
    choices.method === 'split' ? 'aggregate' : 'secure',
  );
  return (
    <Card title={t('common.hospitals')}>
      <div className="stack loose">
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
        <Controller
          control={control}
          name="method"
          render={({ field: { value = initial.method, onChange } }) => (
            <Checkbox
              isSelected={value.kind !== 'split' && value.isMasked === true && whyNotSecure === undefined}
              isDisabled={whyNotSecure !== undefined}
              onChange={(isMasked) => onChange({ ...value, isMasked })}
              help={whyNotSecure ?? t('method.masksHelp')}
            >
              {t('method.masks')}
            </Checkbox>
          )}
        />
      </div>
    </Card>
  );
}

export function AdapterFields({
  control,
  adapter,
  children,
}: PartProps & { readonly adapter: SimulationChoice['adapter']; readonly children: ReactNode }): ReactElement {
  const { t } = useTexts();
  return (
    <Card title={t('common.adapter')}>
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
    </Card>
  );
}

export function CompareFields({ control }: PartProps): ReactElement {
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

/** Summarises the invalid fields at the top of the form, in addition to the error next to each. */
export function FormErrors({ errors }: { readonly errors: FieldErrors<Fields> }): ReactElement | null {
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
