// The field for the maximum number of tokens per text, with a warning about how much a limit cuts off. All forms that start a run share it.

import type { ReactElement } from 'react';
import { cutBy, lengthLimits, type TextLengths } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type LengthFieldProps = {
  /** The token limit, or null to read texts in full. */
  readonly value: number | null;
  readonly onChange: (value: number | null) => void;
  /** The lengths of the dataset's texts, or null if they are not known yet. */
  readonly lengths: TextLengths | null;
};

export function LengthField({ value, onChange, lengths }: LengthFieldProps): ReactElement {
  const { t, format } = useTexts();
  const cut = lengths === null ? null : cutBy(lengths, value);
  // The share that the token limit cuts off is shown as at least 1%, so that it never rounds to 0%.
  const share = (part: number): string => format.percent(Math.max(0.01, part), 0);
  return (
    <div className="stack">
      <NumberField
        label={t('runs.length.limit')}
        help={t(value === null ? 'runs.length.whole' : cut?.texts === 0 ? 'runs.length.cutNone' : 'runs.length.help')}
        name="maxTokens"
        value={value}
        onChange={(limit) => onChange(limit === null ? null : Math.round(limit))}
        format={{ maximumFractionDigits: 0 }}
        {...lengthLimits}
      />
      {cut === null || cut.texts === 0 ? null : (
        <Note tone="caution" title={t('runs.length.unread', { share: share(cut.tokens) })}>
          {t('runs.length.cut', { share: share(cut.texts) })}
        </Note>
      )}
    </div>
  );
}
