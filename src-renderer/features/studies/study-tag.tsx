// A badge with a study's state, as seen by the role that supplies the study's status.

import type { ReactElement } from 'react';
import { Tag, type TagTone } from '../../components/tag.tsx';
import type { StudyRoles } from '../../app/study-roles.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { isLocked, officeState } from '../office/office-status.ts';
import { leadingOffice } from '../study-page/next-steps.ts';

/** Returns the i18n key of the study's state. */
export function stateKey(roles: StudyRoles) {
  const office = leadingOffice(roles);
  if (office === null && roles.study?.state === 'paused' && roles.study.isElsewhere)
    return 'unattended.elsewhere.tag' as const;
  if (office === null && roles.study !== null) return `studies.states.${roles.study.state}` as const;
  const state = office === null ? 'connecting' : isLocked(office) ? 'locked' : officeState(office);
  return `office.states.${state === 'connected' ? 'connecting' : state}` as const;
}

const tones: Readonly<Partial<Record<ReturnType<typeof stateKey>, TagTone>>> = {
  'studies.states.invited': 'accent',
  'studies.states.running': 'proved',
  'studies.states.failed': 'danger',
  'office.states.running': 'proved',
  'office.states.offline': 'caution',
  'office.states.stopped': 'caution',
  'office.states.paused': 'caution',
  'office.states.failed': 'danger',
};

export function StudyTag({ roles }: { readonly roles: StudyRoles }): ReactElement {
  const { t } = useTexts();
  const key = stateKey(roles);
  return <Tag tone={tones[key] ?? 'neutral'}>{t(key)}</Tag>;
}
