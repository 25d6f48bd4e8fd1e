// Two collapsible sections of a study's terms: the full list of terms as the command line shows it, and who can learn what.

import type { ReactElement } from 'react';
import {
  isChangedRow,
  limitParagraphs,
  privacyOf,
  renderMessage,
  sentence,
  termChanges,
  termRows,
  type TermRow,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { KeyValues, type KeyValueList } from '../../components/key-values.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { WhoSees } from '../privacy/who-sees.tsx';
import { ChangedTag, type ReadStudy } from './plain-terms.tsx';

type AllTermsProps = { readonly study: ReadStudy; readonly more?: KeyValueList };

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
  const { terms, previous } = study;
  const changes = previous && termChanges(previous, study);
  const meanings: Partial<Record<TermRow['topic'], string>> = {
    ...(!study.validates && { trains: t('runs.meaning.adapter') }),
    people: t('runs.meaning.epsilon'),
    ...(terms.channel === 'pad' && { channel: t('studies.terms.padMeaning') }),
  };
  const topicOf = ({ topic }: TermRow): string => renderMessage(sentence(`terms.topics.${topic}`), language);
  const rows = termRows(terms, privacyOf(study), study).map((row) => ({
    term: topicOf(row),
    value: (
      <>
        {changes && isChangedRow(row, changes) && (
          <>
            <ChangedTag />{' '}
          </>
        )}
        {row.topic === 'limits' ? <Limits says={row.says} /> : renderMessage(row.says, language)}
      </>
    ),
    ...(meanings[row.topic] !== undefined && { meaning: meanings[row.topic] }),
  }));
  const fields = changes !== undefined &&
    changes.fields.length > 0 && {
      term: renderMessage(sentence('shortTerms.changes.fields'), language),
      value: changes.fields.join(', '),
      isMono: true,
    };
  const removed = (changes?.removed ?? []).map((row) => ({
    term: topicOf(row),
    value: renderMessage(row.says, language),
  }));
  return (
    <>
      <Disclosure title={t('studies.terms.details')}>
        <Card label={t('studies.terms.details')}>
          <p className="t2 sm">{t('studies.agree.help')}</p>
          <KeyValues items={[...rows, ...more, fields]} />
        </Card>
        {removed.length > 0 && (
          <Card title={renderMessage(sentence('shortTerms.changes.removed'), language)}>
            <KeyValues items={removed} />
          </Card>
        )}
      </Disclosure>
      {study.validates ? null : (
        <Disclosure title={t('privacy.sees.title')}>
          <WhoSees study={study} />
        </Disclosure>
      )}
    </>
  );
}
