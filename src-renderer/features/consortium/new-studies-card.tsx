// The card on the Studies page with which a hospital asks the servers of its consortia for new studies.

import { useState, type ReactElement } from 'react';
import { renderMessage, sentence, type ServerCheck, type StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { describeFailure, detailOf } from '../../app/failures.ts';
import { hospitalNameOf, listedTitle, rolesOfHospital } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { showOpened } from '../studies/study-commands.ts';
import { hospitalAccount } from '../study-page/next-steps.ts';
import { useConsortia } from './use-consortia.ts';

const isWaiting = (study: StudyView): boolean =>
  study.terms.consortium?.isSubmitted === true && hospitalAccount(study).next === 'invited';

/** While the stored data is locked, only its studies show that this hospital belongs to a real consortium. */
const isOfRealConsortium = ({ terms, agreement }: StudyView): boolean =>
  !terms.isSimulated && terms.consortium !== undefined && agreement !== null;

/** Opens the terms at once if the check has found one study and has nothing else to report. */
async function check(): Promise<void> {
  const servers = await api.consortia.check();
  const [id, ...others] = servers.flatMap(({ studies }) => studies);
  if (others.length > 0 || servers.some(({ failure, problems }) => failure !== null || problems.length > 0)) return;
  const study = (await api.studies.list()).find((one) => one.id === id);
  if (study !== undefined) showOpened(study);
}

export function NewStudiesCard({ studies }: { readonly studies: readonly StudyView[] }): ReactElement | null {
  const { t, format } = useTexts();
  const { answer, failure } = useConsortia();
  const isHourly = useApp(({ settings }) => settings?.settings.checksForStudies === true);
  const isLocked = useApp(({ vault }) => vault?.state === 'locked') && studies.some(isOfRealConsortium);
  const [isUnlocking, setUnlocking] = useState(false);
  if (failure !== null)
    return (
      <Note tone="danger" title={t('consortia.offers.unreadable')}>
        {detailOf(failure)}
      </Note>
    );
  if (answer === null || (answer.consortia.length === 0 && !isLocked)) return null;
  const { consortia, last, isChecking, isSuspended } = answer;
  const waiting = studies.filter(isWaiting);
  const offices = format.list([...new Set(consortia.map(({ office }) => office))]);
  const isAllClear = !isLocked && last?.servers.every((one) => one.failure === null && one.problems.length === 0);
  const status = [
    isAllClear === true && waiting.length === 0 && t('consortia.offers.none'),
    last !== null && t('consortia.offers.checked', { time: format.dateTime(last.atMs) }),
    consortia.length > 0 &&
      t(`consortia.offers.${isHourly ? (isSuspended ? 'suspended' : 'hourly') : 'onRequest'}`, { offices }),
  ].filter((text) => text !== false);
  const unlock = (
    <Button size="sm" onPress={() => setUnlocking(true)}>
      {t('waiting.unlock.button')}
    </Button>
  );
  return (
    <>
      <Card
        title={t('consortia.offers.title')}
        end={
          <Button
            size="sm"
            icon="redo"
            isPending={isChecking}
            blockedReason={consortia.length === 0 ? t('consortia.offers.locked') : undefined}
            reasonPlacement="hidden"
            onPress={() => void attempt(check())}
          >
            {t('consortia.offers.check')}
          </Button>
        }
      >
        <div className="stack">
          {waiting.map((study) => (
            <OfferedStudy study={study} studies={studies} key={study.id} />
          ))}
          {last?.servers.map((server, at) => (
            <CheckProblems server={server} key={at} />
          ))}
          {isLocked && (
            <Note tone="caution" action={isUnlocking ? undefined : unlock}>
              {t('consortia.offers.locked')}
            </Note>
          )}
          {status.length > 0 && (
            <p className="t2 sm" role="status">
              {status.join(' ')}
            </p>
          )}
        </div>
      </Card>
      {isLocked && isUnlocking && <VaultUnlock />}
    </>
  );
}

function OfferedStudy(props: { readonly study: StudyView; readonly studies: readonly StudyView[] }): ReactElement {
  const { t, format } = useTexts();
  const { study, studies } = props;
  const roles = rolesOfHospital(study, null);
  const title = listedTitle(roles, studies);
  return (
    <Note
      tone="info"
      title={title}
      action={
        <Button
          variant="primary"
          size="sm"
          label={`${t('waiting.invited.button')}: ${title}`}
          onPress={() => showOpened(study)}
        >
          {t('waiting.invited.button')}
        </Button>
      }
    >
      <br />
      {t('consortia.offers.offered', {
        office: study.terms.office,
        hospital: hospitalNameOf(roles, study.hospital),
        date: format.dateOf(Date.parse(study.invitedUntil)),
      })}
    </Note>
  );
}

function CheckProblems({ server: { office, problems, failure } }: { readonly server: ServerCheck }): ReactElement {
  const { t, language } = useTexts();
  const texts = problems.map(({ code, name }) =>
    renderMessage(sentence(`consortium.problems.${code}`, { name }), language),
  );
  return (
    <>
      {failure && (
        <Note tone="danger" title={t('consortia.offers.failed', { office })} isAlert>
          {failure.code === 'cancelled' ? describeFailure(t, failure).title : detailOf(failure)}
        </Note>
      )}
      {[...new Set(texts)].map((text) => (
        <Note tone="caution" key={text} isAlert>
          {text}
        </Note>
      ))}
    </>
  );
}
