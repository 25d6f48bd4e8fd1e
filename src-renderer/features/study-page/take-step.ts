// The commands behind the buttons of the steps that a study needs from this user.

import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { give, save, serve, tryAgain } from '../office/office-commands.ts';
import { resumeStudy } from '../studies/study-commands.ts';
import type { StudyStep } from './next-steps.ts';

/** Carries out the step, or opens the page on which the user can. Its button's label is `waiting.KIND.button`. */
export async function takeStep({ kind, id }: StudyStep): Promise<void> {
  switch (kind) {
    case 'invited':
      return go({ kind: 'study', id, tab: 'terms' });
    case 'resume':
      return await resumeStudy(id);
    case 'reconnect':
      return await tryAgain(id);
    case 'serve':
      return await serve(id, true);
    case 'start':
      return await attempt(api.office.order({ id, wish: { kind: 'resume' } }));
    case 'resumeAll':
      return void (await give(id, { kind: 'resume' }));
    case 'send':
      return await save(id, 'send');
    case 'shortage':
      return go({ kind: 'study', id, tab: 'hospitals' });
    case 'unlock':
    case 'compare':
    case 'confirm':
    case 'failed':
    case 'officeFailed':
    case 'officeLocked':
      return go({ kind: 'study', id, tab: 'progress' });
  }
}
