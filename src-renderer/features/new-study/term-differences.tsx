// Shows how the terms of a repeated study differ from the earlier ones, before the study is created.

import type { ReactElement } from 'react';
import {
  changedFields,
  changedTopics,
  renderMessage,
  sentence,
  type StudyTerms,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function TermDifferences({ earlier, terms }: Readonly<Record<'earlier' | 'terms', StudyTerms>>): ReactElement {
  const { t, language } = useTexts();
  const fields = changedFields(earlier, terms);
  if (fields.length === 0) return <Note tone="info">{t('newStudy.repeat.same')}</Note>;
  const topics = changedTopics(earlier, terms, language).map((changed) => ({
    term: renderMessage(sentence(`terms.topics.${changed.topic}`), language),
    value: (
      <div className="stack tight">
        {(['earlier', 'now'] as const).flatMap((side) =>
          changed[side].map((text) => (
            <p key={text} className={side === 'earlier' ? 't2' : undefined}>
              <span className="med">{t(`newStudy.repeat.${side}`)}</span> {text}
            </p>
          )),
        )}
      </div>
    ),
  }));
  return (
    <Card title={t('newStudy.repeat.differences')}>
      <KeyValues items={[...topics, { term: t('newStudy.repeat.fields'), value: fields.join(', '), isMono: true }]} />
    </Card>
  );
}
