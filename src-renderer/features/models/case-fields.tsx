// What a person types to ask a model: one text, or two where the task compares them.

import type { ReactElement } from 'react';
import { mostTyped } from '../../../src-main/contract/index.ts';
import { TextArea } from '../../components/text-area.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { useTryFields } from './try-fields.ts';

export type TypedCase = { readonly text: string; readonly pair: string };

type CaseFieldsProps = {
  readonly fields: ReturnType<typeof useTryFields>;
  readonly value: TypedCase;
  readonly onChange: (value: TypedCase) => void;
};

/** Why it cannot be asked yet. A field has no limit of its own, which would cut what is pasted without a word. */
export function useCaseProblem({ second }: CaseFieldsProps['fields'], { text, pair }: TypedCase): string | undefined {
  const { t, format } = useTexts();
  const texts = second === null ? [text] : [text, pair];
  if (texts.some((one) => one.trim() === '')) return t('models.trying.empty');
  if (texts.every(({ length }) => length <= mostTyped)) return undefined;
  return t('models.trying.tooLong', { most: format.count(mostTyped) });
}

export function CaseFields({ fields, value, onChange }: CaseFieldsProps): ReactElement {
  const { first, second } = fields;
  return (
    <div className={second === null ? 'stack' : 'split even'}>
      <TextArea {...first} value={value.text} onChange={(text) => onChange({ ...value, text })} />
      {second === null ? null : (
        <TextArea {...second} value={value.pair} onChange={(pair) => onChange({ ...value, pair })} />
      )}
    </div>
  );
}
