// Maps each route to its screen. Most screens are loaded lazily, with placeholders if loading takes a moment.

import { lazy, Suspense, type ReactElement, type ReactNode } from 'react';
import { Delayed } from '../../components/delayed.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { formatPlace, usePlace, type Place } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { HomeScreen } from '../home/home-screen.tsx';
import { startPageOf } from '../home/start-page.ts';
import { WelcomeScreen } from '../welcome/welcome-screen.tsx';
import { Arrival } from './arrival.tsx';
import { CrashBoundary } from './crash-boundary.tsx';
import { Loading } from './loading.tsx';

const RunScreen = lazy(async () => ({ default: (await import('../runs/run-screen.tsx')).RunScreen }));
const ComparisonScreen = lazy(async () => ({
  default: (await import('../comparison/comparison-screen.tsx')).ComparisonScreen,
}));
const AddModelScreen = lazy(async () => ({ default: (await import('../models/add-model-screen.tsx')).AddModelScreen }));
const TryScreen = lazy(async () => ({ default: (await import('../models/try-screen.tsx')).TryScreen }));
const TrustScreen = lazy(async () => ({ default: (await import('../trust/trust-screen.tsx')).TrustScreen }));
const DatasetScreen = lazy(async () => ({ default: (await import('../data/dataset-screen.tsx')).DatasetScreen }));
const ImportScreen = lazy(async () => ({
  default: (await import('../dataset-import/import-screen.tsx')).ImportScreen,
}));
const ReviewScreen = lazy(async () => ({ default: (await import('../review/review-screen.tsx')).ReviewScreen }));
const WithdrawScreen = lazy(async () => ({
  default: (await import('../withdrawal/withdraw-screen.tsx')).WithdrawScreen,
}));
const StudiesScreen = lazy(async () => ({ default: (await import('../studies/studies-screen.tsx')).StudiesScreen }));
const StudyScreen = lazy(async () => ({ default: (await import('../studies/study-screen.tsx')).StudyScreen }));
const NewStudyScreen = lazy(async () => ({
  default: (await import('../new-study/new-study-screen.tsx')).NewStudyScreen,
}));
const ActivityScreen = lazy(async () => ({
  default: (await import('../activity/activity-screen.tsx')).ActivityScreen,
}));
const SettingsScreen = lazy(async () => ({
  default: (await import('../settings/settings-screen.tsx')).SettingsScreen,
}));
const PaperScreen = lazy(async () => ({ default: (await import('../paper/paper-screen.tsx')).PaperScreen }));
const HelpScreen = lazy(async () => ({ default: (await import('../help/help-screen.tsx')).HelpScreen }));
const TestRunScreen = lazy(async () => ({ default: (await import('../test-run/test-run-screen.tsx')).TestRunScreen }));
const ImportTestRunScreen = lazy(async () => ({
  default: (await import('../test-run/import-test-run-screen.tsx')).ImportTestRunScreen,
}));
const NewSimulationScreen = lazy(async () => ({
  default: (await import('../new-simulation/new-simulation-screen.tsx')).NewSimulationScreen,
}));

function screenOf(place: Place): ReactNode {
  switch (place.kind) {
    case 'home':
      return <HomePlace />;
    case 'run':
      return <RunScreen id={place.id} isWatched={place.isLive === true} key={place.id} />;
    case 'comparison':
      return <ComparisonScreen id={place.id} key={place.id} />;
    case 'new-simulation':
      return <NewSimulationScreen chosen={place.dataset ?? null} key={place.dataset ?? ''} />;
    case 'trial':
      return <TestRunScreen />;
    case 'import-trial':
      return <ImportTestRunScreen run={place.run} key={place.run} />;
    case 'add-model':
      return <AddModelScreen />;
    case 'try':
      return <TryScreen id={place.runId} isStudy={place.isStudy === true} />;
    case 'trust':
      return <TrustScreen tab={place.tab} />;
    case 'dataset':
      return <DatasetScreen name={place.name} tab={place.tab ?? 'details'} key={place.name} />;
    case 'import':
      return <ImportScreen id={place.id} page={place.page} />;
    case 'review':
      return <ReviewScreen dataset={place.dataset} queue={place.queue} key={`${place.dataset} ${place.queue}`} />;
    case 'withdraw':
      return <WithdrawScreen dataset={place.dataset} />;
    case 'studies':
      return <StudiesScreen />;
    case 'study':
      return <StudyScreen id={place.id} tab={place.tab} key={place.id} />;
    case 'new-study':
      return <NewStudyScreen from={place.from} />;
    case 'paper':
      return <PaperScreen subject={place.subject} key={`${place.subject.of} ${place.subject.id}`} />;
    case 'activity':
      return <ActivityScreen />;
    case 'settings':
      return <SettingsScreen />;
    case 'help':
      return <HelpScreen topic={place.topic} code={place.code} />;
  }
}

function HomePlace(): ReactElement {
  const { t } = useTexts();
  const page = useApp(startPageOf);
  if (page !== null) return page === 'welcome' ? <WelcomeScreen /> : <HomeScreen />;
  return (
    <div className="page">
      <Delayed>
        <PageHeader title={t('app.places.home')} />
      </Delayed>
      <Loading shapes={['table']} />
    </div>
  );
}

function keyOf(place: Place): string {
  switch (place.kind) {
    case 'run':
      return formatPlace(place);
    case 'study':
      return `study ${place.id}`;
    case 'dataset':
      return `dataset ${place.name}`;
    case 'import':
      return `import ${place.id ?? ''}`;
    default:
      return place.kind;
  }
}

export function Screen(): ReactElement {
  const place = usePlace((state) => state.place);
  const placeKey = keyOf(place);
  return (
    <CrashBoundary key={placeKey}>
      <Suspense fallback={<Loading shapes={['table']} />}>
        {screenOf(place)}
        <Arrival placeKey={placeKey} />
      </Suspense>
    </CrashBoundary>
  );
}
