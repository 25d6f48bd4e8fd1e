// Two collapsible sections of a study's terms: who can learn what, and the full list of terms as the command line shows it.

import type { ReactElement } from 'react';
import {
  decodeTerms,
  fallbackDelta,
  limitParagraphs,
  renderMessage,
  sentence,
  termRows,
  type StudyView,
  type TermRow,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { KeyValues, type KeyValueList } from '../../components/key-values.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { WhoSees } from '../privacy/who-sees.tsx';
import type { TermsReader } from '../counts/study-count-messages.ts';

type AllTermsProps = { readonly study: Pick<StudyView, 'hidingEpsilon'> & TermsReader; readonly more?: KeyValueList };

/** Shows each sentence of the limits on its own line, and the maxima as a list. */
function Limits({ says }: Pick<TermRow, 'says'>): ReactElement {
  const { language } = useTexts();
  return (
    <div className="stack tight">
      {limitParagraphs(says, language).map(({ text, items }) => (
        <div key={text}>
          {text}
          {items.length > 0 && (
            <ul className="sentences">
              {items.map((item) => (
                <li key={item}>{item}</li>
              ))}
            </ul>
          )}
        </div>
      ))}
    </div>
  );
}

export function AllTerms({ study, more = [] }: AllTermsProps): ReactElement {
  const { t, language } = useTexts();
  const { terms, hidingEpsilon: epsilon } = study;
  const privacy = epsilon === null ? undefined : { epsilon, delta: decodeTerms(terms).privacy?.delta ?? fallbackDelta };
  const meanings: Partial<Record<TermRow['topic'], string>> = {
    ...(!study.validates && { trains: t('runs.meaning.adapter') }),
    people: t('runs.meaning.epsilon'),
    ...(terms.channel === 'pad' && { channel: t('studies.terms.padMeaning') }),
  };
  const rows = termRows(terms, privacy, study).map(({ topic, says }) => ({
    term: renderMessage(sentence(`terms.topics.${topic}`), language),
    value: topic === 'limits' ? <Limits says={says} /> : renderMessage(says, language),
    ...(meanings[topic] !== undefined && { meaning: meanings[topic] }),
  }));
  return (
    <>
      {study.validates ? null : (
        <Disclosure title={t('privacy.sees.title')}>
          <WhoSees study={study} />
        </Disclosure>
      )}
      <Disclosure title={t('studies.terms.details')}>
        <Card label={t('studies.terms.details')}>
          <p className="t2 sm">{t('studies.agree.help')}</p>
          <KeyValues items={[...rows, ...more]} />
        </Card>
      </Disclosure>
    </>
  );
}
