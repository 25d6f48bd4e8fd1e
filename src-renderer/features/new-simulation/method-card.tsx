// Lets the user choose the training method of a simulation (federated, split or shielded) and that method's options.

import type { ReactElement } from 'react';
import {
  secureAggregation,
  whyRefused,
  type Choices,
  type ModelRecord,
  type SimulationChoice,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Note } from '../../components/note.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { ShieldingCostNote } from './shielding-cost.tsx';

type Method = SimulationChoice['method'];
type SplitMethod = Extract<Method, { kind: 'split' }>;

export const chosenFirst: Readonly<Record<Method['kind'], Method>> = {
  federated: { kind: 'federated', isMasked: true },
  split: { kind: 'split', cut: null, spf: null },
  shielded: { kind: 'shielded', isMasked: true },
};

type CutModel = Pick<ModelRecord, 'name' | 'layers'> | null;

/**
 * Returns the maximum number of layers that can stay at the hospitals. If the layer count is unknown (a model added by an older version),
 * the enclave checks it when the run starts.
 */
const deepestCut = (model: CutModel): number => (model?.layers == null ? 1000 : model.layers - 1);

/** Returns why the model cannot be split at the chosen layer, or undefined if it can. */
export function useCutProblem(method: Method, model: CutModel): string | undefined {
  const { t, format } = useTexts();
  const deepest = deepestCut(model);
  if (method.kind !== 'split' || (method.cut ?? 1) <= deepest) return undefined;
  return deepest === 0 ? t('method.oneLayer') : t('method.tooDeep', { most: format.count(deepest) });
}

type MethodCardProps = {
  readonly value: Method;
  readonly onChange: (value: Method) => void;
  /** The model to be trained, or null while the models are loading. */
  readonly model: CutModel;
  /** The rest of the form, which can rule out a method or secure aggregation. */
  readonly choices: Choices;
};

export function MethodCard({ value, onChange, model, choices }: MethodCardProps): ReactElement {
  const { t, language } = useTexts();
  const whyNotSecure = whyRefused({ ...choices, aggregate: secureAggregation }, language, 'secure');
  return (
    <Card title={t('method.title')}>
      <div className="stack">
        <RadioGroup
          label={t('method.title')}
          isLabelHidden
          value={value.kind}
          onChange={(kind) => onChange(chosenFirst[kind])}
          options={[
            { id: 'federated', title: t('method.federated'), help: t('method.federatedHelp') },
            {
              id: 'split',
              title: t('method.split'),
              help: t('method.splitHelp'),
              blockedReason:
                deepestCut(model) === 0
                  ? t('method.oneLayer')
                  : whyRefused({ ...choices, method: 'split' }, language, 'split'),
            },
            { id: 'shielded', title: t('shielding.method'), help: t('shielding.methodHelp') },
          ]}
        />
        {value.kind !== 'split' ? (
          <Checkbox
            isSelected={value.isMasked === true && whyNotSecure === undefined}
            isDisabled={whyNotSecure !== undefined}
            onChange={(isMasked) => onChange({ ...value, isMasked })}
            help={whyNotSecure ?? t('method.masksHelp')}
          >
            {t('method.masks')}
          </Checkbox>
        ) : null}
        {value.kind === 'split' ? <SplitFields value={value} onChange={onChange} model={model} /> : null}
        {value.kind === 'shielded' ? <ShieldingCostNote /> : null}
      </div>
    </Card>
  );
}

type SplitFieldsProps = Pick<MethodCardProps, 'model'> & {
  readonly value: SplitMethod;
  readonly onChange: (value: SplitMethod) => void;
};

function SplitFields({ value, onChange, model }: SplitFieldsProps): ReactElement {
  const { t, format } = useTexts();
  const problem = useCutProblem(value, model);
  return (
    <>
      <div className="field-pair">
        <NumberField
          label={t('method.cut')}
          help={
            model?.layers == null
              ? t('method.cutHelp')
              : t('method.cutHelpOf', { model: model.name, layers: format.count(model.layers) })
          }
          value={value.cut}
          min={1}
          max={Math.max(1, deepestCut(model))}
          error={problem}
          onChange={(cut) => onChange({ ...value, cut })}
        />
        <NumberField
          label={t('method.spf')}
          help={t('method.spfHelp')}
          value={value.spf}
          min={0.01}
          max={1}
          step={0.01}
          format={{ style: 'percent' }}
          onChange={(spf) => onChange({ ...value, spf })}
        />
      </div>
      <Note>{t('method.splitLeaves')}</Note>
    </>
  );
}
