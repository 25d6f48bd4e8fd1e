// A study's one status: its pooled result, or what is happening and, if the study is waiting for this user, the button for the next step.

import type { ReactElement } from 'react';
import { decodeTerms, describeCount, sayEnding, sayKept, withHospitalNames } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { StatusLine } from '../../components/status-line.tsx';
import { go } from '../../app/places.ts';
import type { StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { save } from '../office/office-commands.ts';
import { OfficeStatusLine } from '../office/office-status-line.tsx';
import { StudyStatusLine } from '../studies/study-status-line.tsx';
import { headlineCount } from './main-result.ts';
import { hospitalAccount, leadingAccount, leadingOffice, nextSteps } from './next-steps.ts';
import { StudyProblem } from './study-problem.tsx';
import { takeStep } from './take-step.ts';

const doubtTones = { few: 'idle', guessing: 'learnedNothing' } as const;

export function StatusCard({ roles }: { readonly roles: StudyRoles }): ReactElement {
  const { t, language } = useTexts();
  const { study, terms } = roles;
  const count = headlineCount(roles);
  const names = roles.office?.names ?? terms?.names;
  const result = count && terms && describeCount(withHospitalNames({ names }, count), terms, language);
  const outcome = roles.office?.view?.fineTuning ? roles.office.view : study?.progress.test;
  const kept = sayKept(outcome?.fineTuning, language, outcome?.keptRound);
  const office = leadingOffice(roles);
  const account = leadingAccount(roles);
  const [ending] = account === null ? [] : sayEnding(account, language);
  const own = study && hospitalAccount(study);
  const isLocked = own?.cause.kind === 'locked';
  const problem = own?.next === 'failed' ? study : null;
  // The forms to unlock the vault and to confirm the members' code are on this page, so those steps need no button.
  const steps = nextSteps(roles, Date.now()).filter(({ kind }) => !['unlock', 'compare', 'confirm'].includes(kind));
  const step = steps.find(({ id }) => office === null || id === office.id);
  const action =
    step === undefined ? (
      <Suggestion roles={roles} />
    ) : (
      <Button variant="primary" onPress={() => void takeStep(step)}>
        {t(`waiting.${step.kind}.button`)}
      </Button>
    );
  return (
    <>
      {result ? (
        <StatusLine
          tone={result.doubt ? doubtTones[result.doubt.kind] : ending === undefined ? 'finished' : 'endedEarly'}
          firstLine={result.headline}
          secondLine={[ending ?? [], result.doubt?.text ?? [], kept].flat().join(' ') || undefined}
          action={action}
        />
      ) : office === null ? (
        study && problem === null && <StudyStatusLine study={study} action={action} />
      ) : (
        <OfficeStatusLine record={office} action={action} />
      )}
      {problem && <StudyProblem study={problem} />}
      {isLocked ? <VaultUnlock /> : null}
    </>
  );
}

/** Offers something useful while nothing is required: saving or querying the finished model, or inspecting the connected server. */
function Suggestion({ roles: { study, office } }: { readonly roles: StudyRoles }): ReactElement | null {
  const { t } = useTexts();
  if (study === null)
    return office?.state === 'over' && office.view?.completed.at(-1)?.hasAdapter === true ? (
      <Button icon="save" onPress={() => void save(office.id, 'results')}>
        {t('office.actions.saveResult')}
      </Button>
    ) : null;
  const { id, state, progress, terms } = study;
  if (state === 'finished' && decodeTerms(terms).keepsModel)
    return (
      <Button variant="primary" onPress={() => go({ kind: 'study', id, tab: 'ask' })}>
        {t('studies.actions.ask')}
      </Button>
    );
  if (state !== 'running' || progress.link.state !== 'open') return null;
  return (
    <Button size="sm" variant="quiet" onPress={() => go({ kind: 'trust', tab: 'server' })}>
      {t(terms.unattested ? 'studies.unattested.view' : 'studies.actions.trust')}
    </Button>
  );
}
