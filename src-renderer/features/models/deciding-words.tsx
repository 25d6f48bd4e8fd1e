// Shows word attributions for a prediction: the words that influenced it are highlighted in the text and listed in a sentence.

import type { ReactElement } from 'react';
import type { DecidingWords as Words, TriedModel } from '../../../src-main/contract/index.ts';
import { Delayed } from '../../components/delayed.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { api } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import type { TypedCase } from './case-fields.tsx';

/** The minimum attribution for a word to be listed in the sentence. Weaker words are only highlighted. */
const minListedAttribution = 0.25;
const maxListedWords = 5;

type WordAttributionsProps = {
  readonly tried: TriedModel;
  readonly typed: TypedCase;
  readonly hasPair: boolean;
  /** Returns a label's display name, as used in the table above. */
  readonly wordOf: (label: string) => string;
};

export function WordAttributions({ tried, typed, hasPair, wordOf }: WordAttributionsProps): ReactElement | null {
  const { t } = useTexts();
  const { text, pair } = typed;
  const { id, from } = tried;
  const asked = { id, from, text, pair: hasPair ? pair : null };
  const { answer, failure } = useCallResult(
    async () => ({ words: await api.models.decidingWords(asked) }),
    JSON.stringify(asked),
  );
  if (answer === null && failure === null)
    return (
      <Delayed>
        <ProgressLine label={t('results.words.finding')} />
      </Delayed>
    );
  // Attribution is optional, so the prediction is still shown if it fails.
  if (answer === null || answer.words === null) return <p className="t2 sm">{t('results.words.none')}</p>;
  return <Marked words={answer.words} wordOf={wordOf} />;
}

function Marked({ words, wordOf }: Pick<WordAttributionsProps, 'wordOf'> & { readonly words: Words }): ReactElement {
  const { t, format } = useTexts();
  const { answer, against, texts } = words;
  const named = (sign: 1 | -1): string => {
    const strong = texts
      .flat()
      .filter(({ share }) => share * sign >= minListedAttribution)
      .toSorted((a, b) => (b.share - a.share) * sign);
    const known = new Set(
      strong.map(({ text }) => text.replaceAll(/^\p{P}+|\p{P}+$/gu, '')).filter((text) => text !== ''),
    );
    return format.list([...known].slice(0, maxListedWords).map((word) => t('results.words.quoted', { word })));
  };
  const [pro, contra] = [named(1), named(-1)];
  return (
    <section className="stack" aria-label={t('results.words.title')}>
      <h3 className="med">{t('results.words.title')}</h3>
      <p>
        {pro === '' ? null : t('results.words.for', { answer: wordOf(answer), against: wordOf(against), words: pro })}{' '}
        {contra === '' ? null : t('results.words.against', { words: contra })}
      </p>
      {texts.map((ofText, index) => (
        <p key={index} className="marked-text">
          {ofText.map(({ text, share }, place) => (
            <span key={place}>
              <span
                className={share < 0 ? 'marked against' : 'marked'}
                style={{ ['--share' as string]: String(Math.round(Math.abs(share) * 100)) }}
              >
                {text}
              </span>{' '}
            </span>
          ))}
        </p>
      ))}
      <p className="t2 xs">{t('results.words.key')}</p>
    </section>
  );
}
