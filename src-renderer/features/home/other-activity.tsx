// Lists the active runs and studies other than the one that the home page features, each with a button to open it.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { go, type Place } from '../../app/places.ts';
import { isLive } from '../../app/run-facts.ts';
import { useRunWords } from '../../app/run-words.ts';
import { isTakingPart } from '../../app/study-facts.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useStatusWords } from './status-words.ts';
import { studyStatus } from '../studies/study-status.ts';

type Other = { readonly id: string; readonly name: string; readonly state: string; readonly place: Place };

/** @param shown The ID of the run or study that the page already features. */
export function AlsoGoingOn({ shown }: { readonly shown: string }): ReactElement | null {
  const { t } = useTexts();
  const words = useRunWords();
  const say = useStatusWords('studies.status');
  const runs = useApp((state) => state.runs) ?? [];
  const studies = useApp((state) => state.studies) ?? [];
  const others: readonly Other[] = [
    ...studies.filter(isTakingPart).map((study): Other => ({
      id: study.id,
      name: study.terms.title,
      state: say(studyStatus(study, Date.now()).first),
      place: { kind: 'study', id: study.id, tab: null },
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
