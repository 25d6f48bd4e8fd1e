// How well noise hides the people in the data, chosen before anything is learned: what a level means for one of them, and what such
// noise has cost elsewhere.

import type { ReactElement } from 'react';
import {
  costSentence,
  inWords,
  rightOfHundred,
  sizeSentence,
  usualDelta,
  usualGuesses,
  type NoisyRun,
} from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

/** Those that docs/privacy.md has measured. */
const levels = [8, 3, 1] as const;

/** In words, of 100 guesses who was in the data. */
export const guessedOf = (epsilon: number): number =>
  rightOfHundred({ rightGuesses: usualGuesses(epsilon, usualDelta) });

type HidingChoiceProps = {
  /** Null: as asked for, or no noise. */
  readonly value: number | null;
  readonly onChange: (epsilon: number | null) => void;
  /** ε that the terms of a study ask for; null: none. More can be chosen, not less. */
  readonly asked?: number | null;
  /** Of all hospitals together; null where that is not known yet. */
  readonly people: number | null;
  readonly trained: Omit<NoisyRun, 'epsilon'>;
};

export function HidingChoice({ value, onChange, asked = null, people, trained }: HidingChoiceProps): ReactElement {
  const { t, format } = useTexts();
  const first =
    asked === null ? t('privacy.choice.none') : t('privacy.choice.asAsked', { epsilon: format.epsilon(asked) });
  const offered = levels.filter((level) => asked === null || level < asked);
  const epsilon = value ?? asked;
  return (
    <div className="stack">
      <Select
        label={t('privacy.choice.label')}
        value={value === null ? 'first' : String(value)}
        onChange={(id) => onChange(id === 'first' ? null : Number(id))}
        options={[
          { id: 'first', label: first },
          ...offered.map((level) => ({
            id: String(level),
            label: t('privacy.choice.level', { epsilon: format.epsilon(level) }),
          })),
        ]}
      />
      {epsilon === null ? (
        <p className="t2 sm">{t('privacy.choice.noneHelp')}</p>
      ) : (
        <>
          <p>{t('privacy.choice.guesses', { right: format.count(guessedOf(epsilon)) })}</p>
          <Cost run={{ ...trained, epsilon }} people={people} />
        </>
      )}
    </div>
  );
}

function Cost({ run, people }: { readonly run: NoisyRun; readonly people: number | null }): ReactElement {
  const { language } = useTexts();
  const size = sizeSentence(run, people);
  return (
    <>
      <p className="t2 sm">{inWords(costSentence(run, people), language)}</p>
      {size === null ? null : <Note tone={people === null ? 'neutral' : 'caution'}>{inWords(size, language)}</Note>}
    </>
  );
}
