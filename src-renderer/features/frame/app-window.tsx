// Connects the app's frame to the current route and the store. It renders the title bar, sidebar, current screen and boundary bar, plus the
// dialogs and banners that can appear on any page.

import { useEffect, type ReactElement } from 'react';
import { AppFrame } from '../../components/app-frame.tsx';
import { BoundaryBar } from '../../components/boundary-bar.tsx';
import { MenuBar } from '../../components/menu-bar.tsx';
import { Sidebar } from '../../components/sidebar.tsx';
import { TitleBar } from '../../components/title-bar.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { formatPlace, go, usePlace, type Place } from '../../app/places.ts';
import { liveRun } from '../../app/run-facts.ts';
import { connectionSummaryOf, currentStudy } from '../../app/study-facts.ts';
import { allStudies, findStudy } from '../../app/study-roles.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { startPageOf } from '../home/start-page.ts';
import { useOfferToasts } from '../consortium/use-consortia.ts';
import { BackupDialogs } from '../data/backup-dialogs.tsx';
import { RecoverySheetOffer } from '../data/recovery-sheet.tsx';
import { Banners } from './banners.tsx';
import { usePrediction } from '../models/use-prediction.ts';
import { insideOf, outsideOf, processState } from './boundary.ts';
import { CloseDialog } from './close-dialog.tsx';
import { RunDialogs } from './run-dialogs.tsx';
import { SearchDialog } from './search-dialog.tsx';
import { Screen } from './screen.tsx';
import { isSimulatedPlace, placeName } from './title.ts';
import { useIsRail } from './use-is-rail.ts';
import { useJobToasts } from './use-job-toasts.ts';
import { useMenuKeys, useTitleMenus } from './use-menus.ts';
import './frame.css';

const items = [
  { id: 'home', icon: 'home', group: 'work' },
  { id: 'studies', icon: 'study', group: 'work' },
  { id: 'trust', icon: 'trust', group: 'oversight' },
  { id: 'activity', icon: 'log', group: 'oversight' },
] as const;
type ItemId = (typeof items)[number]['id'];

const placeOfItem = (id: ItemId): Place => (id === 'trust' ? { kind: 'trust', tab: 'server' } : { kind: id });
const isItemId = (id: string): id is ItemId => items.some((item) => item.id === id);

function itemOf(place: Place): ItemId | null {
  switch (place.kind) {
    case 'home':
    case 'run':
    case 'comparison':
    case 'new-simulation':
    case 'trial':
    case 'try':
    case 'dataset':
    case 'review':
    case 'import-trial':
    case 'import':
      return 'home';
    case 'paper':
      return place.subject.of === 'run' ? 'home' : 'studies';
    case 'study':
    case 'new-study':
    case 'withdraw':
      return 'studies';
    case 'studies':
    case 'trust':
    case 'activity':
      return place.kind;
    case 'settings':
    case 'add-model':
    case 'help':
      return null;
  }
}

export function AppWindow(): ReactElement {
  const place = usePlace((state) => state.place);
  const startPage = useApp(startPageOf);
  const zoom = useApp(({ settings }) => settings?.settings.zoom ?? 1);
  const shell = useApp(({ info }) => info?.shell ?? 'browser');
  // Electron zooms the page itself, so the window's width in CSS pixels already reflects the zoom.
  const isRail = useIsRail(shell === 'browser' ? zoom : 1) || place.kind === 'import';
  useMenuKeys();
  useJobToasts();
  useOfferToasts();
  const isWelcome = place.kind === 'home' && startPage === 'welcome';
  return (
    <>
      <AppFrame
        isRail={isRail && !isWelcome}
        titleBar={<WindowTitle isWelcome={isWelcome} />}
        sidebar={isWelcome ? undefined : <Places isRail={isRail} />}
        boundary={<Boundary />}
      >
        <Banners />
        {place.kind !== 'import' && place.kind !== 'review' && <RecoverySheetOffer />}
        <Screen />
      </AppFrame>
      <RunDialogs />
      <BackupDialogs />
      <SearchDialog />
      <CloseDialog />
    </>
  );
}

function useTitle(isWelcome: boolean): { readonly title: string; readonly isSimulated: boolean } {
  const { t } = useTexts();
  const words = useRunMessages();
  const place = usePlace((state) => state.place);
  const runs = useApp((state) => state.runs);
  const studies = useApp((state) => state.studies);
  const offices = useApp((state) => state.offices);
  const known = runs ?? [];
  const shown = place.kind === 'run' ? known.find(({ id }) => id === place.id) : undefined;
  const name = placeName(place, isWelcome);
  const isSimulated = isSimulatedPlace(place, known, studies ?? []);
  const ofStudy = place.kind === 'study' ? findStudy(allStudies(studies, offices), place.id) : undefined;
  if (ofStudy !== undefined) return { title: ofStudy.title, isSimulated: ofStudy.terms?.isSimulated === true };
  const title = name === 'run' ? (shown === undefined ? t('common.run') : words.name(shown)) : t(`app.places.${name}`);
  return { title, isSimulated };
}

const windowControls = {
  onMinimise: () => void attempt(api.window.minimise()),
  onMaximise: () => void attempt(api.window.toggleMaximised()),
  onClose: () => void attempt(api.window.close()),
};

function WindowTitle({ isWelcome }: { readonly isWelcome: boolean }): ReactElement {
  const { t } = useTexts();
  const { title, isSimulated } = useTitle(isWelcome);
  const menus = useTitleMenus();
  const info = useApp((state) => state.info);
  const appName = t('common.appName');
  const mark = t('components.simulatedMark');
  useEffect(() => {
    document.title = [appName, title, ...(isSimulated ? [mark] : [])].join(' — ');
  }, [appName, title, isSimulated, mark]);
  const isKnown = info !== null;
  useEffect(() => {
    // Failing to set the title is not worth an error message.
    if (isKnown) api.window.setTitle({ title, isSimulated }).catch(() => undefined);
  }, [isKnown, title, isSimulated]);
  const hasButtons = info !== null && info.shell === 'electron' && !info.hasNativeFrame;
  const hasNativeMenu = info?.shell === 'electron' && info.platform === 'darwin';
  return (
    <TitleBar
      appName={appName}
      place={title}
      isSimulated={isSimulated}
      menuBar={
        hasNativeMenu ? undefined : <MenuBar label={t('menu.label')} menus={menus.menus} onAction={menus.onAction} />
      }
      windowControls={hasButtons ? windowControls : undefined}
    />
  );
}

function Places({ isRail }: { readonly isRail: boolean }): ReactElement {
  const { t } = useTexts();
  const place = usePlace((state) => state.place);
  const isEnclaveFailed = useApp(({ enclave }) => enclave?.state === 'failed');
  const process = useApp(({ enclave, runs, link, studies }) =>
    processState(enclave, runs, link.isConnected, studies ?? []),
  );
  const isRefused = useApp(({ studies }) => connectionSummaryOf(studies ?? []).state === 'failed');
  const current = itemOf(place);
  return (
    <Sidebar
      label={t('components.frame.navigation')}
      isRail={isRail}
      items={items.map(({ id, icon, group }) => ({
        id,
        icon,
        group,
        label: t(`app.places.${id}`),
        href: formatPlace(placeOfItem(id)),
        isCurrent: id === current,
        ...(id === 'trust' && isRefused
          ? { badge: { kind: 'failed' as const, label: t('studies.status.refused') } }
          : {}),
        ...(id === 'trust' && isEnclaveFailed
          ? { badge: { kind: 'failed' as const, label: t('app.computer.failed') } }
          : {}),
      }))}
      onSelect={(id) => {
        if (isItemId(id)) go(placeOfItem(id));
      }}
      foot={{
        name: t('app.computer.name'),
        role: t(`app.computer.${process}`),
        onSettings: () => go({ kind: 'settings' }),
        isSettingsCurrent: place.kind === 'settings' || place.kind === 'add-model',
      }}
    />
  );
}

function Boundary(): ReactElement {
  const isPredicting = usePrediction()?.state === 'working';
  const { t, format } = useTexts();
  const place = usePlace((state) => state.place);
  const enclave = useApp((state) => state.enclave);
  const runs = useApp((state) => state.runs);
  const datasets = useApp((state) => state.datasets);
  const registered = useApp((state) => state.registered);
  const isLocked = useApp(({ vault }) => vault?.state === 'locked');
  const egress = useApp((state) => state.egress);
  const startedAtMs = useApp(({ info }) => info?.startedAtMs ?? null);
  const isConnected = useApp(({ link }) => link.isConnected);
  const studies = useApp((state) => state.studies);
  const offices = useApp((state) => state.offices);
  const isDownloading = useApp(({ jobs, updates }) => [...jobs, updates].some((one) => one?.state === 'downloading'));
  const gate = connectionSummaryOf(studies ?? [], offices ?? []);
  const gateLabel = ((): string => {
    switch (gate.state) {
      case 'closed':
        if (isDownloading) return t('app.boundary.downloading');
        return t(liveRun(runs ?? [])?.kind === 'simulate' ? 'live.noNetwork' : 'app.boundary.gateClosed');
      case 'opening':
        return t('app.boundary.gateOpening');
      case 'open':
        return gate.servers === 1
          ? t('app.boundary.gateOpen')
          : t('app.boundary.gateOpenMany', { servers: format.count(gate.servers) });
      case 'openSimulated':
        return gate.servers === 1
          ? t('app.boundary.gateSimulated')
          : t('app.boundary.gateSimulatedMany', { servers: format.count(gate.servers) });
      case 'failed':
        return t('app.boundary.gateClosedAt', { time: format.time(gate.atMs) });
    }
  })();
  const study = currentStudy(studies ?? [], startedAtMs);
  const known = runs ?? [];
  const shown = place.kind === 'run' ? (known.find(({ id }) => id === place.id) ?? null) : liveRun(known);
  const inside = insideOf(shown, datasets, known, registered ?? []);
  const process = t(`app.boundary.process.${processState(enclave, runs, isConnected, studies ?? [], isPredicting)}`);
  const insideDetail = ((): string => {
    if (isLocked && shown === null) return t('app.boundary.locked', { process });
    // A study's rows describe this computer only if it stores no datasets.
    if (study?.agreement != null && shown === null && inside.kind !== 'own')
      return t(study.validates ? 'app.boundary.validator' : 'app.boundary.study', {
        rows: format.count(study.agreement[study.validates ? 'testRows' : 'trainRows']),
        process: t(`app.boundary.process.${study.isRunning ? 'working' : 'ready'}`),
      });
    switch (inside.kind) {
      case 'none':
        return t('app.boundary.noData');
      case 'own':
        return t('app.boundary.own', { count: inside.datasets, rows: format.count(inside.rows), process });
      case 'data':
        return t('app.boundary.idle', { rows: format.count(inside.rows), process });
      case 'training':
        return t('app.boundary.training', { rows: format.count(inside.rows), process });
      case 'simulation':
        return inside.rows === null
          ? t('app.boundary.simulationEarly', { hospitals: format.count(inside.hospitals), process })
          : t('app.boundary.simulation', {
              hospitals: format.count(inside.hospitals),
              rows: format.count(inside.rows),
              process,
            });
    }
  })();
  const outside = outsideOf(egress, isConnected);
  const outsideDetail = ((): string => {
    switch (outside.kind) {
      case 'unknown':
        return t('app.boundary.unknown');
      case 'nothing':
        return t('app.boundary.nothing');
      case 'sealed':
      case 'states':
        return t(`app.boundary.${outside.kind}`, { sent: format.bytes(outside.sent) });
      case 'hub':
        return t('app.boundary.hubOut', {
          sent: format.bytes(outside.sent),
          received: format.bytes(outside.received),
          host: outside.host,
        });
    }
  })();
  return (
    <BoundaryBar
      inside={{ detail: insideDetail }}
      gate={{
        state: gate.state === 'closed' && isDownloading ? 'opening' : gate.state,
        label: gateLabel,
        onPress: () => go({ kind: 'trust', tab: 'left' }),
      }}
      outside={{ detail: outsideDetail }}
    />
  );
}
