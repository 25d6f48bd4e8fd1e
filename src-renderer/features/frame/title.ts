// Determines the parts of the window title: the current page, and whether it shows something simulated. The title never includes patient
// data.

import type { RunSummary, StudyView } from '../../../src-main/contract/index.ts';
import { isTakingPart } from '../../app/study-facts.ts';
import type { Place } from '../../app/places.ts';

/** Returns the i18n key of the page's name, under `app.places`. */
export function placeName(place: Place, isWelcome: boolean): Place['kind'] | 'welcome' {
  return place.kind === 'home' && isWelcome ? 'welcome' : place.kind;
}

export function isSimulatedPlace(place: Place, runs: readonly RunSummary[], studies: readonly StudyView[]): boolean {
  switch (place.kind) {
    case 'study':
      return studies.find(({ id }) => id === place.id)?.terms.isSimulated === true;
    case 'trust':
    case 'studies':
      return studies.some((study) => isTakingPart(study) && study.terms.isSimulated);
    case 'comparison':
      return true;
    case 'run':
      return runs.find(({ id }) => id === place.id)?.kind === 'simulate';
    case 'try':
      return place.isStudy === true
        ? studies.find(({ id }) => id === place.runId)?.terms.isSimulated === true
        : runs.find(({ id }) => id === place.runId)?.kind === 'simulate';
    default:
      return false;
  }
}
