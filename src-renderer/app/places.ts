// The router. A `Place` is a route: one of the four main sections, a detail view or a standalone page. It is stored in the URL hash, so
// that back, forward and reload work in every shell.

import { create } from 'zustand';
import { importPages, type ImportPage, type PaperSubject } from '../../src-main/contract/index.ts';

export const trustTabs = ['server', 'hospitals', 'computer', 'left', 'pad', 'checkup'] as const;
export const studyTabs = ['progress', 'ask', 'terms', 'hospitals', 'leave'] as const;
/** `review` is the tab of the letters, with only those that need a review. */
const datasetTabs = ['letters', 'review', 'mistakes', 'agreement', 'models', 'details'] as const;
/** The review view shows the table's filtered rows, or a second annotator's sample. */
const reviewQueues = ['table', 'second'] as const;
export const helpTopics = ['guide', 'errors', 'threats', 'limits', 'about'] as const;
export type TrustTab = (typeof trustTabs)[number];
export type StudyTab = (typeof studyTabs)[number];
export type DatasetTab = (typeof datasetTabs)[number];
export type ReviewQueue = (typeof reviewQueues)[number];
export type HelpTopic = (typeof helpTopics)[number];

export type Place =
  | { readonly kind: 'home' }
  /** Without a `tab` it shows the details, which contain no text of a row. */
  | { readonly kind: 'dataset'; readonly name: string; readonly tab?: DatasetTab }
  /** Without a `queue` it shows the letters that are still to be labelled. */
  | { readonly kind: 'review'; readonly dataset: string; readonly queue?: ReviewQueue }
  /** `id` is null if no file has been chosen yet. A null `page` opens the import's current page. */
  | { readonly kind: 'import'; readonly id: string | null; readonly page: ImportPage | null }
  /** `dataset` is null if none has been chosen yet. */
  | { readonly kind: 'withdraw'; readonly dataset: string | null }
  | { readonly kind: 'studies' }
  | { readonly kind: 'study'; readonly id: string; readonly tab: StudyTab | null }
  /** `from` names the dataset, run or earlier study that prefills the form. `after` supplies only its consortium. */
  | {
      readonly kind: 'new-study';
      readonly from:
        | { readonly dataset: string }
        | { readonly run: string }
        | { readonly study: string }
        | { readonly after: string }
        | null;
    }
  | { readonly kind: 'paper'; readonly subject: PaperSubject }
  /** `isLive` keeps the live view on screen after the run has finished, instead of its result. */
  | { readonly kind: 'run'; readonly id: string; readonly isLive?: true }
  | { readonly kind: 'comparison'; readonly id: string }

  /** `dataset` preselects a dataset. */
  | { readonly kind: 'new-simulation'; readonly dataset?: string }
  /** The setup of a test run on the user's own file, which may not have been chosen yet. */
  | { readonly kind: 'trial' }
  | { readonly kind: 'import-trial'; readonly run: string }
  | { readonly kind: 'add-model' }
  /** If `isStudy` is set, `runId` identifies a study instead of a run. */
  | { readonly kind: 'try'; readonly runId: string | null; readonly isStudy?: true }
  | { readonly kind: 'trust'; readonly tab: TrustTab }
  | { readonly kind: 'activity' }
  | { readonly kind: 'settings' }
  | { readonly kind: 'help'; readonly topic: HelpTopic; readonly code: string | null };

const oneOf = <T extends string>(known: readonly T[], text: string | undefined): T | null =>
  known.find((one) => one === text) ?? null;

/** Parses a URL hash such as `#/runs/ID`. An unknown route leads to Home. */
export function parsePlace(hash: string): Place {
  const parts = hash
    .replace(/^#?\/?/, '')
    .split('/')
    .map((part) => decodeURIComponent(part));
  const [first = '', second = '', third] = parts;
  switch (first) {
    case 'data': {
      const tab = oneOf(datasetTabs, third);
      return second === '' ? { kind: 'home' } : { kind: 'dataset', name: second, ...(tab && { tab }) };
    }
    case 'review': {
      const queue = oneOf(reviewQueues, third);
      return second === '' ? { kind: 'home' } : { kind: 'review', dataset: second, ...(queue && { queue }) };
    }
    case 'withdraw':
      return { kind: 'withdraw', dataset: second === '' ? null : second };
    case 'import':
      return { kind: 'import', id: second === '' ? null : second, page: oneOf(importPages, third) };
    case 'activity':
    case 'settings':
    case 'add-model':
    case 'trial':
      return { kind: first };
    case 'new-simulation':
      return second === '' ? { kind: first } : { kind: 'new-simulation', dataset: second };
    case 'import-trial':
      return second === '' ? { kind: 'home' } : { kind: 'import-trial', run: second };
    case 'studies':
      return second === '' ? { kind: 'studies' } : { kind: 'study', id: second, tab: oneOf(studyTabs, third) };
    case 'new-study':
      if (third === undefined) return { kind: first, from: null };
      if (second === 'run') return { kind: first, from: { run: third } };
      if (second === 'after') return { kind: first, from: { after: third } };
      return { kind: first, from: second === 'study' ? { study: third } : { dataset: third } };
    case 'comparison':
      return second === '' ? { kind: 'home' } : { kind: first, id: second };
    case 'runs':
      return second === '' ? { kind: 'home' } : { kind: 'run', id: second, ...(third === 'live' && { isLive: true }) };
    case 'paper':
      return { kind: first, subject: { of: oneOf(['study', 'office'], second) ?? 'run', id: third ?? '' } };

    case 'try':
      return {
        kind: 'try',
        runId: second === '' ? null : second,
        ...(third === 'study' ? { isStudy: true as const } : {}),
      };
    case 'trust':
      return { kind: 'trust', tab: oneOf(trustTabs, second) ?? 'server' };
    case 'help':
      return { kind: 'help', topic: oneOf(helpTopics, second) ?? 'guide', code: third ?? null };
    default:
      return { kind: 'home' };
  }
}

export function formatPlace(place: Place): string {
  const parts = ((): readonly string[] => {
    switch (place.kind) {
      case 'study':
        return ['studies', place.id, ...(place.tab === null ? [] : [place.tab])];
      case 'withdraw':
        return ['withdraw', ...(place.dataset === null ? [] : [place.dataset])];
      case 'review':
        return [place.kind, place.dataset, ...(place.queue ? [place.queue] : [])];
      case 'dataset':
        return ['data', place.name, ...(place.tab ? [place.tab] : [])];
      case 'import':
        return ['import', ...(place.id === null ? [] : [place.id]), ...(place.page === null ? [] : [place.page])];
      case 'import-trial':
        return ['import-trial', place.run];
      case 'new-simulation':
        return [place.kind, ...(place.dataset === undefined ? [] : [place.dataset])];
      case 'new-study':
        return ['new-study', ...Object.entries(place.from ?? {}).flat()];
      case 'comparison':
        return [place.kind, place.id];
      case 'run':
        return ['runs', place.id, ...(place.isLive ? ['live'] : [])];
      case 'paper':
        return ['paper', place.subject.of, place.subject.id];

      case 'try':
        return ['try', ...(place.runId === null ? [] : [place.runId]), ...(place.isStudy ? ['study'] : [])];
      case 'trust':
        return ['trust', place.tab];
      case 'help':
        return place.code === null ? ['help', place.topic] : ['help', place.topic, place.code];
      default:
        return [place.kind];
    }
  })();
  return `#/${parts.map((part) => encodeURIComponent(part)).join('/')}`;
}

type PlaceStore = { readonly place: Place };

export const usePlace = create<PlaceStore>(() => ({ place: parsePlace(window.location.hash) }));

window.addEventListener('hashchange', () => usePlace.setState({ place: parsePlace(window.location.hash) }));

/** Returns a test for whether the user is still on the present page. A slow action asks it before navigating. */
export function rememberPlace(): () => boolean {
  const { place } = usePlace.getState();
  return () => usePlace.getState().place === place;
}

/** Opens the live view of a run that has just been started. */
export function watchRun({ id }: { readonly id: string }): void {
  go({ kind: 'run', id, isLive: true });
}

/** Navigates to a route and adds an entry to the browser's history. */
export function go(place: Place): void {
  window.location.hash = formatPlace(place);
}
