// Lets the user choose a level of differential privacy (ε) before training. It explains what the level means for one person and how much
// accuracy it has cost in other runs.

import type { ReactElement } from 'react';
import {
  costlyChoices,
  costSentence,
  renderMessage,
  attackAccuracyPercent,
  sizeSentence,
  fallbackDelta,
  gaussianAttackAccuracy,
  type NoisyRun,
} from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

/** The values of ε on offer, which are those measured in docs/accuracy.md. */
const levels = [8, 3, 1] as const;

/** Returns about how many of 100 membership inference guesses (whether a person was in the data) the best attacker gets right at this ε. */
export const correctGuessesPerHundred = (epsilon: number): number =>
  attackAccuracyPercent({ rightGuesses: gaussianAttackAccuracy(epsilon, fallbackDelta) });

type EpsilonChoiceProps = {
  /** The chosen ε. Null means the study's own ε if it has one, and otherwise no differential privacy. */
  readonly value: number | null;
  readonly onChange: (epsilon: number | null) => void;
  /** The ε that the study's terms require, or null if there is none. Only a smaller, more private ε can be chosen. */
  readonly asked?: number | null;
  /** The number of people across all hospitals, or null if it is not known yet. */
  readonly people: number | null;
  readonly trained: Omit<NoisyRun, 'epsilon'>;
  /** Whether a label has a description. It is absent if the user cannot change how the model is trained, who then gets no advice. */
  readonly isDescribed?: boolean;
};

export function EpsilonChoice({
  value,
  onChange,
  asked = null,
  people,
  trained,
  isDescribed,
}: EpsilonChoiceProps): ReactElement {
  const { t, format, language } = useTexts();
  const first =
    asked === null ? t('privacy.choice.none') : t('privacy.choice.asAsked', { epsilon: format.epsilon(asked) });
  // A repeated study can have an ε that is not one of the levels.
  const offered = [...new Set([...levels, ...(value === null ? [] : [value])])].filter(
    (level) => asked === null || level < asked,
  );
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
          <p>{t('privacy.choice.guesses', { right: format.count(correctGuessesPerHundred(epsilon)) })}</p>
          <Cost run={{ ...trained, epsilon }} people={people} />
          {isDescribed !== undefined &&
            costlyChoices(trained, isDescribed).map(({ advice }) => (
              <Note key={advice.code} tone="caution">
                {renderMessage(advice, language)}
              </Note>
            ))}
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
      <p className="t2 sm">{renderMessage(costSentence(run, people), language)}</p>
      {size === null ? null : (
        <Note tone={people === null ? 'neutral' : 'caution'}>{renderMessage(size, language)}</Note>
      )}
    </>
  );
}
