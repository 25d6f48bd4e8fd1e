// The paper's choices, for the forms of a new run and a new study: the training method and the adapter. The table of combinations decides
// which options are blocked, and gives the reason.

import type { ReactElement, ReactNode } from 'react';
import { whyRefused, type Choices, type ModelRecord, type StudyForm } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import './new-simulation.css';

type Method = StudyForm['method'];
type SplitMethod = Extract<Method, { kind: 'split' }>;

const methods = ['federated', 'shielded', 'split'] as const;
const adapters = ['lora', 'prefix', 'head'] as const;
const adapterNames = { lora: 'loraPlain', prefix: 'prefixPlain', head: 'head' } as const;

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
  /** Null for training on this computer alone. */
  readonly method: Method | null;
  readonly onMethod: (method: Method) => void;
  readonly adapter: StudyForm['adapter'];
  readonly onAdapter: (adapter: (typeof adapters)[number]) => void;
  /** The model to be trained, or null while the models are loading. */
  readonly model: CutModel;
  /** The whole form, which can rule out options. */
  readonly choices: Choices;
  /** Is shown while shielding is chosen. */
  readonly shieldingNote: ReactNode;
};

export function MethodCard(props: MethodCardProps): ReactElement {
  const { method, onMethod, adapter, onAdapter, model, choices } = props;
  const { t, language } = useTexts();
  const whyNot = (kind: Method['kind']): string | undefined => {
    if (kind === 'federated') return undefined;
    if (kind === 'split' && deepestCut(model) === 0) return t('method.oneLayer');
    // The settings of the current method are replaced together with it.
    return whyRefused(
      { ...choices, method: kind, together: null, aggregate: null, cut: null, spf: null },
      language,
      kind,
    );
  };
  return (
    <Card label={t('method.andAdapter')}>
      <div className="stack loose">
        {method !== null && (
          <RadioGroup
            label={t('method.title')}
            help={method.kind === 'federated' ? undefined : t('method.paper')}
            value={method.kind}
            onChange={(kind) => onMethod(kind === 'split' ? { kind, cut: null, spf: null } : { kind })}
            options={methods.map((id) => ({
              id,
              title: t(`method.${id}`),
              help: t(id === 'shielded' ? 'shielding.methodHelp' : `method.${id}Help`),
              blockedReason: whyNot(id),
            }))}
          />
        )}
        {method?.kind === 'split' && <SplitFields value={method} onChange={onMethod} model={model} />}
        {method?.kind === 'shielded' && props.shieldingNote}
        <RadioGroup
          label={t('common.adapter')}
          help={adapter === 'prompt' ? t('newStudy.repeat.prompt') : undefined}
          value={adapter === 'prompt' ? null : adapter}
          onChange={onAdapter}
          options={adapters.map((id) => ({
            id,
            title: t(`runs.adapter.${adapterNames[id]}`),
            help: t(`method.${id}Help`),
            blockedReason: id === 'lora' ? undefined : whyRefused({ ...choices, adapter: id }, language, id),
          }))}
        />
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
          step={1}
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
