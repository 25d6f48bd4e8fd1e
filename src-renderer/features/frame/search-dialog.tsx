// The search dialog (Ctrl+K), which finds a run, dataset, study or page by name. The arrow keys select a result and Enter opens it.

import type { ReactElement } from 'react';
import { Autocomplete, useFilter } from 'react-aria-components/Autocomplete';
import { Input } from 'react-aria-components/Input';
import { Menu, MenuItem } from 'react-aria-components/Menu';
import { SearchField } from 'react-aria-components/SearchField';
import { create } from 'zustand';
import { Dialog } from '../../components/dialog.tsx';
import { go, type Place } from '../../app/places.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { allStudies, listedTitle } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import '../../styles/overlay.css';

const useSearch = create<{ readonly isOpen: boolean }>(() => ({ isOpen: false }));

export const openSearch = (): void => useSearch.setState({ isOpen: true });
const close = (): void => useSearch.setState({ isOpen: false });

type Found = { readonly id: string; readonly name: string; readonly kind: string; readonly place: Place };

const places = ['home', 'studies', 'activity', 'settings'] as const;

function useEverything(): readonly Found[] {
  const { t } = useTexts();
  const words = useRunMessages();
  const runs = useApp((state) => state.runs) ?? [];
  const studies = useApp((state) => state.studies);
  const offices = useApp((state) => state.offices);
  const registered = useApp((state) => state.registered) ?? [];
  return [
    ...allStudies(studies, offices).map((roles): Found => ({
      id: `study ${roles.id}`,
      name: listedTitle(roles, studies),
      kind: t('common.study'),
      place: { kind: 'study', id: roles.id, tab: null },
    })),
    ...runs.map((run): Found => ({
      id: `run ${run.id}`,
      name: words.name(run),
      kind: t('common.run'),
      place: { kind: 'run', id: run.id },
    })),
    ...registered.map(({ card }): Found => ({
      id: `dataset ${card.dataset}`,
      name: card.title,
      kind: t('common.dataset'),
      place: { kind: 'dataset', name: card.dataset, tab: 'letters' },
    })),
    ...places.map((kind): Found => ({
      id: `place ${kind}`,
      name: t(`app.places.${kind}`),
      kind: t('app.search.place'),
      place: { kind },
    })),
  ];
}

export function SearchDialog(): ReactElement | null {
  const isOpen = useSearch((state) => state.isOpen);
  return isOpen ? <Search /> : null;
}

function Search(): ReactElement {
  const { t } = useTexts();
  const { contains } = useFilter({ sensitivity: 'base' });
  const all = useEverything();
  return (
    <Dialog size="md" title={t('app.search.title')} onClose={close}>
      <Autocomplete filter={contains}>
        <div className="stack">
          <SearchField aria-label={t('app.search.field')} autoFocus>
            <Input className="input" placeholder={t('app.search.placeholder')} />
          </SearchField>
          <Menu
            className="menu search-results"
            aria-label={t('app.search.results')}
            items={all}
            renderEmptyState={() => <p className="t2">{t('app.search.nothing')}</p>}
            onAction={(key) => {
              const found = all.find(({ id }) => id === key);
              close();
              if (found !== undefined) go(found.place);
            }}
          >
            {({ id, name, kind }) => (
              <MenuItem id={id} textValue={`${name} ${kind}`}>
                <span className="menu-label">{name}</span>
                <span className="xs t2">{kind}</span>
              </MenuItem>
            )}
          </Menu>
        </div>
      </Autocomplete>
    </Dialog>
  );
}
