// The cards that make up the new-study form. Their validation is in src-enclave/common/schemas/study/study-form.ts.

import { useState, type ReactElement } from 'react';
import {
  assumedSize,
  choicesOfForm,
  classifiesOneText,
  epsilonObstacleOf,
  hasFields,
  isBinaryForm,
  isLinearExtractor,
  maxExpected,
  minTargetSensitivity,
  noisyForm,
  reasonText,
  specOf,
  studyDefaults,
  taskSchema,
  nameInList,
  namesOnLines,
  whyRefused,
  isGenerative,
  type StudyForm,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { Note } from '../../components/note.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { Select } from '../../components/select.tsx';
import { Tag } from '../../components/tag.tsx';
import { TextArea } from '../../components/text-area.tsx';
import { TextField, type TextFieldProps } from '../../components/text-field.tsx';
import { Verdict } from '../../components/verdict.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { EpsilonChoice } from '../privacy/epsilon-choice.tsx';
import { FormSource } from '../forms/form-source.tsx';
import { StatedUseFields } from '../governance/stated-use-fields.tsx';
import { fittingModel } from '../new-simulation/model-fit.ts';
import { ModelSelect } from '../new-simulation/model-select.tsx';
import { addressHere, licenceOf } from './first-form.ts';
import { Labels } from './label-list.tsx';
import { PatientLevelChoice } from '../new-simulation/patient-level-choice.tsx';
import { canAsk, QuestionField } from '../new-simulation/question-field.tsx';
import type { FieldsProps } from './fields-props.ts';
import { ModelOwnerFields } from './model-owner-fields.tsx';
import { PolicyPick } from './policy-pick.tsx';

type TextName = 'title' | 'office' | 'purpose' | 'licence' | 'hospitals' | 'validators' | 'server';

function useField({ form, onChange, errorOf }: FieldsProps): (name: TextName, maxLength?: number) => TextFieldProps {
  const { t } = useTexts();
  return (name, maxLength = 300) => ({
    label: t(`newStudy.fields.${name}`),
    value: form[name] ?? '',
    onChange: (value) => onChange({ [name]: value }),
    error: errorOf(name),
    maxLength,
  });
}

export function AboutCard(props: FieldsProps): ReactElement {
  const { t } = useTexts();
  const field = useField(props);
  return (
    <Card label={t('common.study')}>
      <div className="stack loose">
        <div className="study-fields">
          <TextField {...field('title')} />
          <TextField {...field('office')} />
        </div>
        <TextArea {...field('purpose', 4000)} rows={2} />
        <StatedUseFields value={props.form.uses ?? {}} onChange={(uses) => props.onChange({ uses })} />
      </div>
    </Card>
  );
}

/** Resets the settings that are hidden for structured extraction. Only the user may decline the default ε. */
const withoutTuning = ({ isEpsilonDefault }: StudyForm) =>
  ({
    like: null,
    maxTokens: null,
    method: { kind: 'federated' },
    ...(!isEpsilonDefault && { epsilon: null }),
  }) as const;

export function LearnedCard(props: FieldsProps): ReactElement {
  const { form, onChange, errorOf } = props;
  const { t, language } = useTexts();
  const field = useField(props);
  const models = useApp((state) => state.models) ?? [];
  const [startsWithLimit] = useState(form.maxTokens !== null);
  const isForm = hasFields(form.task);
  const isAskable = (model: string, task = form.task): boolean =>
    canAsk(
      task,
      models.find(({ name }) => name === model),
    );
  const withModel = (model: string, task = form.task) => ({
    model,
    licence: model === form.model ? form.licence : licenceOf(model),
    ...(!isAskable(model, task) && { question: '' }),
  });
  return (
    <Card title={t('newStudy.learned')}>
      <div className="stack loose">
        <Select
          label={t('newStudy.fields.task')}
          value={form.task}
          onChange={(task) =>
            onChange({
              task,
              ...withModel(fittingModel(task, form.model, models), task),
              ...(hasFields(task) && withoutTuning(form)),
            })
          }
          options={taskSchema.options.map((id) => ({
            id,
            label: specOf(id).words[language].choice,
            help: specOf(id).words[language].example,
          }))}
        />
        {isForm ? (
          <FormSource
            value={form.extracted}
            onChange={(extracted) => onChange({ extracted })}
            error={errorOf('extracted')}
          />
        ) : isGenerative(form.task) ? null : (
          <Labels labels={form.labels} error={props.errorOf('labels')} onChange={onChange} />
        )}
        {classifiesOneText(form.task) && (
          <PatientLevelChoice value={form.patientLevel} onChange={(patientLevel) => onChange({ patientLevel })} />
        )}
        <div className="study-fields">
          <ModelSelect
            choices={{ ...choicesOfForm(form), task: form.task, model: form.model }}
            onChange={(model) =>
              onChange({
                ...withModel(model),
                ...(isLinearExtractor({ task: form.task, model }) && withoutTuning(form)),
              })
            }
            help={form.licence === null ? undefined : t('newStudy.modelHelp')}
            error={errorOf('model')}
          />
          {form.licence === null ? null : <TextField {...field('licence')} />}
        </div>
        {isAskable(form.model) && (
          <QuestionField question={form.question ?? ''} adapter={form.adapter} onChange={onChange} />
        )}
        {isForm ? null : (
          <Disclosure title={t('newStudy.more')} isOpen={startsWithLimit}>
            {form.method.kind !== 'split' && (
              <RadioGroup
                label={t('newStudy.fields.together')}
                layout="list"
                value={form.together}
                onChange={(together) => onChange({ together })}
                options={(['steps', 'rounds'] as const).map((id) => ({
                  id,
                  title: t(`newStudy.${id}`),
                  help: t(`newStudy.${id}Help`),
                }))}
              />
            )}
            <NumberField
              label={t('newStudy.fields.maxTokens')}
              help={t('newStudy.maxTokensHelp')}
              min={8}
              max={100_000}
              format={{ maximumFractionDigits: 0 }}
              value={form.maxTokens}
              onChange={(maxTokens) => onChange({ maxTokens })}
            />
          </Disclosure>
        )}
      </div>
    </Card>
  );
}

export function HospitalsCard(props: FieldsProps): ReactElement {
  const { form, onChange, errorOf } = props;
  const { t, format, language } = useTexts();
  const field = useField(props);
  const helpOf = (typed: string): string => {
    const names = namesOnLines(typed);
    return names.length === 0
      ? t('newStudy.namesHelp')
      : t('newStudy.names', { count: names.length, names: format.list(names.map(nameInList)) });
  };
  const sizeField = (name: 'expectedRows' | 'expectedTokens', size: keyof typeof assumedSize) => (
    <NumberField
      label={t(`newStudy.fields.${name}`)}
      help={t(`newStudy.${name}Help`, { assumed: format.count(assumedSize[size]) })}
      min={1}
      max={maxExpected[size]}
      format={{ maximumFractionDigits: 0 }}
      value={form[name] ?? null}
      onChange={(value) => onChange({ [name]: value ?? undefined })}
    />
  );
  return (
    <Card title={t('common.hospitals')}>
      <div className="stack loose">
        <div className="study-fields">
          <TextArea {...field('hospitals', 100_000)} rows={3} help={helpOf(form.hospitals)} />
          <TextArea {...field('validators', 100_000)} rows={3} help={helpOf(form.validators)} />
        </div>
        <div className="study-fields">
          {sizeField('expectedRows', 'rows')}
          {sizeField('expectedTokens', 'tokens')}
        </div>
        <Checkbox isSelected={form.feasibility} onChange={(feasibility) => onChange({ feasibility })}>
          {t('newStudy.fields.feasibility')}
        </Checkbox>
        <Select
          label={t('newStudy.fields.results')}
          value={form.results}
          onChange={(results) => onChange({ results })}
          error={errorOf('results')}
          options={(['pooled', 'by-hospital', 'none'] as const).map((id) => ({
            id,
            label: t(`newStudy.results.${id}`),
            blockedReason: whyRefused(choicesOfForm({ ...form, results: id }), language, 'byHospital'),
          }))}
        />
        <Checkbox isSelected={form.compareAlone} onChange={(compareAlone) => onChange({ compareAlone })}>
          {t('newStudy.fields.compareAlone')}
        </Checkbox>
        {isBinaryForm(form) && (
          <div className="study-fields">
            <NumberField
              label={t('newStudy.fields.targetSensitivity')}
              help={t('newStudy.targetSensitivityHelp')}
              error={errorOf('targetSensitivity')}
              min={minTargetSensitivity}
              max={100}
              format={{ maximumFractionDigits: 0 }}
              value={form.targetSensitivity ?? null}
              onChange={(value) => onChange({ targetSensitivity: value ?? undefined })}
            />
            {form.results !== 'none' && (
              <TextField
                label={t('newStudy.fields.subgroups')}
                help={t('newStudy.subgroupsHelp')}
                value={form.subgroups ?? ''}
                onChange={(subgroups) => onChange({ subgroups })}
                maxLength={4000}
              />
            )}
          </div>
        )}
        {isGenerative(form.task) && form.results !== 'none' && (
          <TextField
            label={t('newStudy.fields.jsonFields')}
            help={t('newStudy.jsonFieldsHelp')}
            value={form.jsonFields ?? ''}
            onChange={(jsonFields) => onChange({ jsonFields })}
            maxLength={4000}
          />
        )}
      </div>
    </Card>
  );
}

export function ProtectionCard({ form, onChange, errorOf }: FieldsProps): ReactElement {
  const { t, language } = useTexts();
  const isSplit = form.method.kind === 'split';
  const isUnattested = form.serving === 'unattested';
  const error = errorOf('epsilon');
  return (
    <Card title={t('newStudy.protection')}>
      <div className="stack loose">
        {!isSplit && (
          <RadioGroup
            label={t('newStudy.fields.secureAggregation')}
            layout="cards"
            value={form.secureAggregation || isUnattested ? 'masks' : 'sealed'}
            onChange={(id) => onChange({ secureAggregation: id === 'masks' })}
            options={(['masks', 'sealed'] as const).map((id) => ({
              id,
              title: t(`newStudy.${id}`),
              help: t(`newStudy.${id}Help`),
              blockedReason:
                id === 'sealed'
                  ? whyRefused(
                      { ...choicesOfForm(form), secureAggregation: false },
                      language,
                      'notSecure',
                      'unattested',
                    )
                  : undefined,
            }))}
          />
        )}
        <RadioGroup
          label={t('newStudy.fields.channel')}
          layout="cards"
          value={form.channel}
          onChange={(channel) => onChange({ channel })}
          options={(['keystream', 'pad'] as const).map((id) => ({
            id,
            title: t(`newStudy.${id}`),
            help: t(`newStudy.${id}Help`),
            blockedReason: whyRefused(choicesOfForm({ ...form, channel: id }), language, 'pad'),
          }))}
        />
        {isLinearExtractor(form) ? (
          <p className="t2 sm">{reasonText('linearIsExact', language)}</p>
        ) : (
          <EpsilonChoice
            value={form.epsilon}
            onChange={(epsilon) => onChange({ epsilon })}
            people={null}
            isDescribed={form.labels.some(({ meaning }) => meaning.trim() !== '')}
            trained={noisyForm(form)}
          />
        )}
        {error === undefined ? null : <Verdict kind="failed">{error}</Verdict>}
        {error === undefined || epsilonObstacleOf(form) === null ? null : (
          <div>
            <Button onPress={() => onChange({ epsilon: studyDefaults.epsilon })}>{t('newStudy.keepEpsilon')}</Button>
          </div>
        )}
        <ModelOwnerFields form={form} onChange={onChange} errorOf={errorOf} />
      </div>
    </Card>
  );
}

export function ServerCard(props: FieldsProps): ReactElement {
  const { form, onChange } = props;
  const { t, language } = useTexts();
  const field = useField(props);
  const usual = addressHere(useApp((state) => state.offices) ?? []);
  const choose = (serving: StudyForm['serving']): void => {
    const isTyped = form.server !== usual && form.server !== '';
    onChange({ serving, ...(isTyped ? {} : { server: serving === 'here' ? usual : '' }) });
  };
  return (
    <Card title={t('common.server')}>
      <div className="stack loose study-server">
        <RadioGroup
          label={t('newStudy.fields.serving')}
          layout="cards"
          value={form.serving}
          onChange={choose}
          options={(['attested', 'unattested', 'here', 'simulated'] as const).map((id) => ({
            tag: id === 'attested' ? <Tag tone="accent">{t('newStudy.recommended')}</Tag> : undefined,
            blockedReason: whyRefused(choicesOfForm({ ...form, serving: id }), language, 'split', 'unattested'),
            id,
            title: t(`newStudy.${id}`),
            help: t(`newStudy.${id}Help`),
          }))}
        />
        {form.serving === 'unattested' ? (
          <Note tone="caution">
            {t('newStudy.unattestedNeeds')}{' '}
            {t(form.epsilon === null ? 'newStudy.unattestedWithoutDp' : 'newStudy.unattestedWithDp')}
          </Note>
        ) : null}
        <TextField
          {...field('server')}
          isMono
          help={t(form.serving === 'here' ? 'newStudy.addressHere' : 'newStudy.address')}
        />
        {form.serving === 'attested' ? (
          <PolicyPick {...props} label={t('newStudy.fields.policy')} help={t('newStudy.policyHelp')} />
        ) : null}
      </div>
    </Card>
  );
}
