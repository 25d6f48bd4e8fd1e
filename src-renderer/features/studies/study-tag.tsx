// A badge with a study's state, as seen by the role that supplies the study's status.

import type { ReactElement } from 'react';
import { Tag, type TagTone } from '../../components/tag.tsx';
import type { StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { leadingAccount } from '../study-page/next-steps.ts';

/** Returns the i18n key of the study's state. */
export function stateKey(roles: StudyRoles) {
  const { party, state, cause } = leadingAccount(roles) ?? ({ party: 'office', state: 'connecting' } as const);
  if (cause?.kind === 'elsewhere') return 'unattended.elsewhere.tag' as const;
  if (state === 'blocked' || state === 'ended-early' || state === 'cancelled') return `office.states.${state}` as const;
  if (state === 'invited' || state === 'left') return `studies.states.${state}` as const;
  if (party === 'hospital')
    return `studies.states.${state === 'paused' || state === 'failed' || state === 'finished' ? state : 'running'}` as const;
  return `office.states.${cause?.kind === 'locked' ? 'locked' : cause?.kind === 'disconnected' ? 'stopped' : state}` as const;
}

const tones: Readonly<Partial<Record<ReturnType<typeof stateKey>, TagTone>>> = {
  'studies.states.invited': 'accent',
  'studies.states.running': 'proved',
  'studies.states.failed': 'danger',
  'office.states.running': 'proved',
  'office.states.offline': 'caution',
  'office.states.stopped': 'caution',
  'office.states.paused': 'caution',
  'office.states.blocked': 'caution',
  'office.states.ended-early': 'caution',
  'office.states.failed': 'danger',
};

export function StudyTag({ roles }: { readonly roles: StudyRoles }): ReactElement {
  const { t } = useTexts();
  const key = stateKey(roles);
  return <Tag tone={tones[key] ?? 'neutral'}>{t(key)}</Tag>;
}
