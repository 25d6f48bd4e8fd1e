// The input fields for querying a model: one text, or two if the task takes a pair.

import type { ReactElement } from 'react';
import { maxTypedCharacters } from '../../../src-main/contract/index.ts';
import { TextArea } from '../../components/text-area.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { useTryFields } from './try-fields.ts';

export type TypedCase = { readonly text: string; readonly pair: string };

type CaseFieldsProps = {
  readonly fields: ReturnType<typeof useTryFields>;
  readonly value: TypedCase;
  readonly onChange: (value: TypedCase) => void;
};

/**
 * Returns why the input cannot be submitted yet, or undefined if it can. The fields have no `maxLength`, because that would silently
 * truncate pasted text.
 */
export function useCaseProblem({ second }: CaseFieldsProps['fields'], { text, pair }: TypedCase): string | undefined {
  const { t, format } = useTexts();
  const texts = second === null ? [text] : [text, pair];
  if (texts.some((one) => one.trim() === ''))
    return t(second === null ? 'models.trying.noText' : 'models.trying.empty');
  if (texts.every(({ length }) => length <= maxTypedCharacters)) return undefined;
  return t('models.trying.tooLong', { most: format.count(maxTypedCharacters) });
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
