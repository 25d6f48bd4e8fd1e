// Lists the settings that a repeated study takes over although the form has no field for them, and lets the user decline each.

import type { ReactElement } from 'react';
import {
  optionsOfFields,
  renderMessage,
  sentence,
  withHiddenOptions,
  type HiddenOptions,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { FieldsProps } from './fields-props.ts';

type Entry = HiddenOptions['options'][number];

export function HiddenOptionsCard({ form, onChange }: FieldsProps): ReactElement | null {
  const { t, language } = useTexts();
  const { hidden } = form;
  if (hidden === undefined || hidden.options.length === 0) return null;
  const { unfit } = withHiddenOptions(optionsOfFields(form), hidden);
  const valueOf = ({ name, value }: Entry): string => {
    if (name === 'together') return t(value === 'rounds' ? 'newStudy.rounds' : 'newStudy.steps');
    if (name === 'deadline' && value === 'none') return t('newStudy.repeat.noDeadline');
    return typeof value === 'number' ? value.toLocaleString(language, { maximumSignificantDigits: 10 }) : String(value);
  };
  const labelOf = (entry: Entry): string => {
    const name = renderMessage(sentence(`options.${entry.name}`), language);
    return typeof entry.value === 'boolean' ? name : `${name}: ${valueOf(entry)}`;
  };
  return (
    <Card title={t('newStudy.repeat.hidden')}>
      <div className="stack">
        <p className="t2 sm">{t('newStudy.repeat.hiddenHelp')}</p>
        {hidden.options.map((entry, at) => {
          const isUnfit = unfit.includes(entry.name);
          return (
            <Checkbox
              key={entry.name}
              isSelected={entry.isWanted && !isUnfit}
              isDisabled={isUnfit}
              help={isUnfit ? t('newStudy.repeat.unfit') : undefined}
              onChange={(isWanted) =>
                onChange({ hidden: { ...hidden, options: hidden.options.with(at, { ...entry, isWanted }) } })
              }
            >
              {labelOf(entry)}
            </Checkbox>
          );
        })}
      </div>
    </Card>
  );
}
