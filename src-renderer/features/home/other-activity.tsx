// Lists the active runs and studies other than the one that the home page features, each with a button to open it.

import type { ReactElement, ReactNode } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { go, type Place } from '../../app/places.ts';
import { isLive } from '../../app/run-facts.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { allStudies, listedTitle } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useStudyStatusMessages } from '../studies/study-status-line.tsx';
import { stateKey } from '../studies/study-tag.tsx';
import { nextSteps } from '../study-page/next-steps.ts';

type Other = { readonly id: string; readonly name: string; readonly state: ReactNode; readonly place: Place };

const StudySentence = ({ study }: { readonly study: StudyView }): string =>
  useStudyStatusMessages(study, Date.now()).firstLine;

/** @param shown The ID of the run or study that the page already features. */
export function AlsoGoingOn({ shown }: { readonly shown?: string }): ReactElement | null {
  const { t } = useTexts();
  const words = useRunMessages();
  const runs = useApp((state) => state.runs) ?? [];
  const studies = useApp((state) => state.studies);
  const offices = useApp((state) => state.offices);
  // A study that needs the user is listed under "Waiting for you" instead.
  const active = allStudies(studies, offices).filter(
    (roles) =>
      (roles.study?.state === 'running' || (roles.office !== null && roles.office.state !== 'over')) &&
      nextSteps(roles, Date.now()).length === 0,
  );
  const others: readonly Other[] = [
    ...active.map((roles): Other => ({
      id: roles.id,
      name: listedTitle(roles, studies),
      state: roles.study?.state === 'running' ? <StudySentence study={roles.study} /> : t(stateKey(roles)),
      place: { kind: 'study', id: roles.id, tab: null },
    })),
    ...runs
      .filter(({ state }) => isLive(state))
      .map((run): Other => ({
        id: run.id,
        name: words.name(run),
        state: words.state(run.state),
        place: { kind: 'run', id: run.id },
      })),
  ].filter(({ id }) => id !== shown);
  if (others.length === 0) return null;
  return (
    <Card title={t('home.also.title')}>
      <ul className="plain-list">
        {others.map(({ id, name, state, place }) => (
          <li className="row between" key={id}>
            <span>
              <b className="med">{name}</b> <span className="t2">{state}</span>
            </span>
            <Button size="sm" onPress={() => go(place)}>
              {t('home.idle.open')}
            </Button>
          </li>
        ))}
      </ul>
    </Card>
  );
}
