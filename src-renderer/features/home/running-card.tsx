// Lists the studies, runs and imports that are in progress, each with a button to open it.

import type { ReactElement, ReactNode } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { SimulatedTag } from '../../components/tag.tsx';
import { go, type Place } from '../../app/places.ts';
import { isLive } from '../../app/run-facts.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { allStudies, listedTitle } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useStudyStatusMessages } from '../studies/study-status-line.tsx';
import { stateKey } from '../studies/study-tag.tsx';
import { nextSteps } from '../study-page/next-steps.ts';
import './home.css';

type Work = {
  readonly id: string;
  readonly name: string;
  readonly state: ReactNode;
  readonly isSimulated: boolean;
  readonly place: Place;
};

const StudySentence = ({ study }: { readonly study: StudyView }): string =>
  useStudyStatusMessages(study, Date.now()).firstLine;

export function RunningCard(): ReactElement | null {
  const { t, format } = useTexts();
  const words = useRunMessages();
  const runs = useApp((state) => state.runs) ?? [];
  const imports = useApp((state) => state.imports) ?? [];
  const studies = useApp((state) => state.studies);
  const offices = useApp((state) => state.offices);
  // A study that needs the user is listed under "Waiting for you" instead.
  const active = allStudies(studies, offices).filter(
    (roles) =>
      (roles.study?.state === 'running' || (roles.office !== null && roles.office.state !== 'over')) &&
      nextSteps(roles, Date.now()).length === 0,
  );
  const all: readonly Work[] = [
    ...active.map((roles): Work => ({
      id: roles.id,
      name: listedTitle(roles, studies),
      state: roles.study?.state === 'running' ? <StudySentence study={roles.study} /> : t(stateKey(roles)),
      isSimulated: roles.terms?.isSimulated === true,
      place: { kind: 'study', id: roles.id, tab: null },
    })),
    ...runs
      .filter(({ state }) => isLive(state))
      .map((run): Work => ({
        id: run.id,
        name: words.name(run),
        state:
          run.state === 'running' && run.roundsDone > 0
            ? t('home.running.rounds', { done: format.count(run.roundsDone), rounds: format.count(run.rounds) })
            : words.state(run.state),
        isSimulated: run.kind === 'simulate',
        place: { kind: 'run', id: run.id, isLive: true },
      })),
    ...imports
      .filter(({ state }) => state === 'working')
      .map(({ id, answers, fileName }): Work => ({
        id,
        name: answers.task?.title ?? fileName,
        state: t('home.running.importing'),
        isSimulated: false,
        place: { kind: 'import', id, page: null },
      })),
  ];
  if (all.length === 0) return null;
  return (
    <Card title={t('home.running.title')}>
      <ul className="plain-list waiting-list">
        {all.map(({ id, name, state, isSimulated, place }) => (
          <li className="row between" key={id}>
            <span>
              <span className="name-with-tag">
                <b className="med">{name}</b>
                {isSimulated && <SimulatedTag />}
              </span>
              <span className="t2">{state}</span>
            </span>
            <Button onPress={() => go(place)}>{t('home.running.open')}</Button>
          </li>
        ))}
      </ul>
    </Card>
  );
}
