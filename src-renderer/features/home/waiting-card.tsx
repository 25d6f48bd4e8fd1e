// The card at the top of the home page that lists what is waiting for this user, each item with one button.

import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Link } from '../../components/link.tsx';
import { formatPlace, go, type Place } from '../../app/places.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useSeenResults } from '../../app/seen-results.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { resumeRun } from '../frame/run-commands.ts';
import { takeStep } from '../study-page/take-step.ts';
import { waitingItems, type WaitingItem } from './waiting.ts';
import './home.css';

function placeOf({ kind, id }: WaitingItem): Place {
  switch (kind) {
    case 'run':
    case 'runResult':
      return { kind: 'run', id };
    case 'import':
    case 'signImport':
      return { kind: 'import', id, page: null };
    case 'signDataset':
      return { kind: 'dataset', name: id };
    case 'label':
    case 'labelMore':
      return { kind: 'review', dataset: id };
    default:
      return { kind: 'study', id, tab: null };
  }
}

async function act(item: WaitingItem): Promise<void> {
  const { kind, id } = item;
  switch (kind) {
    case 'run':
      return await resumeRun(id);
    case 'runResult':
    case 'import':
    case 'signImport':
    case 'signDataset':
    case 'label':
    case 'labelMore':
    case 'result':
    case 'start':
      return go(placeOf(item));
    default:
      return await takeStep({ kind, id });
  }
}

export function WaitingForYou(): ReactElement | null {
  const { t } = useTexts();
  const words = useRunMessages();
  const seen = useSeenResults(({ ids }) => ids);
  const state = useApp(
    useShallow(({ studies, offices, runs, imports, registered, info }) => ({
      studies,
      offices,
      runs,
      imports,
      registered,
      info,
    })),
  );
  const items = waitingItems(state, seen, Date.now());
  if (items.length === 0) return null;
  const titleOf = (item: WaitingItem): string => ('run' in item ? words.name(item.run) : item.title);
  return (
    <Card title={t('waiting.title')}>
      <ul className="plain-list waiting-list">
        {items.map((item, at) => (
          <li className="row between" key={`${item.kind} ${item.id}`}>
            <span>
              <b className="med">
                <Link isQuiet href={formatPlace(placeOf(item))}>
                  {titleOf(item)}
                </Link>
              </b>
              <span className="t2">{t(`waiting.${item.kind}.text`)}</span>
            </span>
            <Button variant={at === 0 ? 'primary' : 'secondary'} onPress={() => void act(item)}>
              {t(item.kind === 'start' ? 'waiting.seeCounts' : `waiting.${item.kind}.button`)}
            </Button>
          </li>
        ))}
      </ul>
    </Card>
  );
}
