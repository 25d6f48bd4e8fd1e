// Shows the code over the members' keys, and lets the user confirm it after comparing it with the other hospitals. If the study office
// issues the keys, a note says what that allows it to do.

import { useState, type ReactElement } from 'react';
import {
  areVerified,
  renderMessage,
  issuedKeysCaution,
  membersSentences,
  onlyLacksMembers,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function MembersCard({ study }: { readonly study: StudyView }): ReactElement | null {
  const { t, language } = useTexts();
  const { id, terms, state, progress } = study;
  const { members } = progress;
  if (members === undefined) {
    const caution = issuedKeysCaution(terms, study);
    return caution && <Note>{`${renderMessage(caution, language)}.`}</Note>;
  }
  return (
    <Card title={t('studies.members.title')}>
      <div className="stack">
        <span className="key-code mono">{members.code}</span>
        <ul className="sentences">
          {membersSentences(members, terms)
            .map((says) => `${renderMessage(says, language)}.`)
            .map((text) => (
              <li key={text}>{text}</li>
            ))}
        </ul>
        {areVerified(members) || state !== 'running' ? null : (
          // A new code must be compared again, so it resets the form.
          <Confirmation id={id} members={members} key={members.code} />
        )}
      </div>
    </Card>
  );
}

function Confirmation(props: {
  readonly id: string;
  readonly members: NonNullable<StudyView['progress']['members']>;
}): ReactElement {
  const { id, members } = props;
  const answer = (code: string): void => void attempt(api.studies.confirmMembers({ id, code }));
  const { t } = useTexts();
  const [isCompared, setCompared] = useState(false);
  // A hospital that is only late may still arrive, so starting without it is not the main action.
  if (onlyLacksMembers(members))
    return (
      <div>
        <Button variant={members.state === 'awaiting' ? 'secondary' : 'primary'} onPress={() => answer(members.code)}>
          {t('studies.members.confirm')}
        </Button>
      </div>
    );
  return (
    <>
      <Checkbox isSelected={isCompared} onChange={setCompared} help={t('studies.members.differs')}>
        {t('studies.members.compared')}
      </Checkbox>
      <div className="row wrap">
        <Button
          variant="primary"
          blockedReason={isCompared ? undefined : t('studies.members.compareFirst')}
          onPress={() => answer(members.code)}
        >
          {t('studies.members.confirm')}
        </Button>
        {members.canTrust && (
          <Button variant="quiet" onPress={() => answer('trust')}>
            {t('studies.members.trust')}
          </Button>
        )}
      </div>
      {members.canTrust && <p className="t2 sm">{t('studies.members.trustRisk')}</p>}
    </>
  );
}
