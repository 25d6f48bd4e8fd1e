// Offers labels as buttons, each with its key. Of more labels than keys, it offers the likely ones and a search for the others.

import { useRef, useState, type ReactElement } from 'react';
import { labelKeys } from '../../../src-main/contract/index.ts';
import { Form } from '../../components/form.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { KeyButton, type Keys } from './keys.tsx';
import type { LabelsAnswer } from './letter.ts';

type Labels = Pick<LabelsAnswer, 'names' | 'probabilities'> & {
  /** The labels that the letter has or had, which are always offered. */
  readonly used: readonly number[];
  readonly isPressed?: ((label: number) => boolean) | undefined;
};

const maxLikelyLabels = 10;

/** Returns the keys and the buttons, each for a function that takes the chosen label. */
export function useLabelKeys({ names, probabilities, used, isPressed }: Labels) {
  const { t, format } = useTexts();
  const input = useRef<HTMLInputElement>(null);
  const [search, setSearch] = useState('');
  const hasSearch = names.length > labelKeys.length;
  const wanted = search.trim().toLowerCase();
  const likely = [...(probabilities?.keys() ?? [])].slice(0, maxLikelyLabels).map((name) => names.indexOf(name));
  const found = [...names.keys()].filter((label) => names[label]?.toLowerCase().includes(wanted));
  const offered =
    hasSearch && wanted === ''
      ? [...new Set([...likely, ...used])].filter((label) => label >= 0)
      : found.slice(0, labelKeys.length);
  const keysFor = (onLabel: (label: number) => void): Keys =>
    Object.fromEntries(
      offered.slice(0, labelKeys.length).map((label, at) => [labelKeys.charAt(at), () => onLabel(label)]),
    );
  const buttonsFor = (onLabel: (label: number) => void): ReactElement => {
    const takeFirst = (): void => {
      const label = offered.find((one) => names[one]?.toLowerCase() === wanted) ?? offered[0];
      if (wanted === '' || label === undefined) return;
      setSearch('');
      onLabel(label);
    };
    return (
      <>
        {hasSearch && (
          <Form onSubmit={takeFirst}>
            <TextField label={t('review.findLabel')} value={search} inputRef={input} onChange={setSearch} />
          </Form>
        )}
        <div className="row wrap" role="group" aria-label={t('labelling.labels')}>
          {offered.map((label, at) => {
            const probability = probabilities?.get(names[label] ?? '');
            return (
              <KeyButton
                key={label}
                name={labelKeys.charAt(at)}
                isPressed={isPressed?.(label)}
                onPress={() => onLabel(label)}
              >
                {names[label]}
                {probability !== undefined && <span className="num sm"> {format.percent(probability, 0)}</span>}
              </KeyButton>
            );
          })}
        </div>
      </>
    );
  };
  return { keysFor, buttonsFor, focusSearch: hasSearch ? () => input.current?.focus() : undefined };
}
