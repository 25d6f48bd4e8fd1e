// The short table of a study's terms, for the person who has to decide. It marks what differs from the consortium's last study. The full
// terms are shown separately.

import type { ReactElement } from 'react';
import {
  hospitalNameIn,
  renderMessage,
  saySoftware,
  sentence,
  shortTerms,
  termChanges,
  type Sentence,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { Tag } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

/** The study office has only the terms. A hospital also has its invitation's details. */
export type ReadStudy = Pick<StudyView, 'terms' | 'hidingEpsilon' | 'validates' | 'software' | 'previous'> &
  Partial<Pick<StudyView, 'hospital'>>;

export function ChangedTag(): ReactElement {
  const { language } = useTexts();
  return (
    <Tag tone="caution" verdict="caution">
      {renderMessage(sentence('shortTerms.changes.mark'), language)}
    </Tag>
  );
}

export function PlainTerms({ study }: { readonly study: ReadStudy }): ReactElement {
  const { t, language } = useTexts();
  const { terms, hospital, software, previous } = study;
  const changes = previous && termChanges(previous, study);
  const say = (parts: readonly Sentence[]): string => parts.map((part) => renderMessage(part, language)).join(' ');
  const rows = shortTerms(study).map(({ topic, statements }) => {
    const texts = statements.map((statement) => renderMessage(statement, language));
    // The study office wrote the first statement of these rows, and it need not end with a full stop.
    const paragraphs = topic === 'purpose' || topic === 'hospitals' ? texts : [texts.join(' ')];
    const notes = changes?.notes.get(topic);
    return {
      term: say([sentence(`shortTerms.topics.${topic}`)]),
      value: (
        <>
          {paragraphs.map((text) => (
            <p key={text}>{text}</p>
          ))}
          {notes && (
            <p className="med">
              <ChangedTag /> {say(notes)}
            </p>
          )}
        </>
      ),
    };
  });
  const isTesting = study.validates ?? terms.counts?.given !== undefined;
  return (
    <Card
      className="short-terms"
      title={t(isTesting ? 'studies.plain.asksValidator' : 'studies.plain.asks', { office: terms.office })}
      help={hospital && t('studies.plain.invitedAs', { hospital: hospitalNameIn(terms, hospital) })}
    >
      <div className="stack loose">
        {changes && <Note tone="info">{say(changes.summary)}</Note>}
        <KeyValues items={rows} />
        {software && !terms.isSimulated && (
          <p className="t2 sm">{t('studies.software.runs', { software: saySoftware(software, language) })}</p>
        )}
      </div>
    </Card>
  );
}
