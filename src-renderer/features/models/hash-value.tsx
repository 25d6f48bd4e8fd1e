// Shows a SHA-256 hash shortened to three groups of four digits, with a button that copies the full value.

import type { ReactElement } from 'react';
import { IconButton } from '../../components/icon-button.tsx';
import { copyText } from '../../app/copy-text.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import './models.css';

/** @param name What the hash belongs to, used in the button's accessible name. */
export function HashValue({ value, name }: { readonly value: string; readonly name: string }): ReactElement {
  const { t, format } = useTexts();
  return (
    <span className="hash-value">
      <span className="mono" title={value}>
        {format.hash(value)}
      </span>
      <IconButton
        icon="copy"
        size="sm"
        label={t('models.copyHash', { name })}
        onPress={() => void copyText(value, t('models.hashCopied', { name }))}
      />
    </span>
  );
}
