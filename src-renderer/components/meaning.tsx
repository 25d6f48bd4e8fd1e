// A small question-mark button next to a term, which opens a one- or two-sentence explanation.

import type { ReactElement } from 'react';
import { Button } from 'react-aria-components/Button';
import { Dialog, DialogTrigger } from 'react-aria-components/Dialog';
import { Popover } from 'react-aria-components/Popover';
import { useTexts } from '../i18n/use-texts.ts';
import '../styles/overlay.css';

type MeaningProps = {
  /** The term being explained, as it appears next to the button. */
  readonly of: string;
  readonly text: string;
};

export function Meaning({ of: word, text }: MeaningProps): ReactElement {
  const { t } = useTexts();
  const label = t('components.meaning', { word });
  return (
    <DialogTrigger>
      <Button className="meaning" aria-label={label}>
        ?
      </Button>
      <Popover className="popover meaning-text" placement="bottom start" offset={4}>
        <Dialog aria-label={label}>{text}</Dialog>
      </Popover>
    </DialogTrigger>
  );
}
