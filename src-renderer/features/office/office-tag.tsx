// A badge with a study's state as the study office sees it.

import type { ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Tag, type TagTone } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { officeState } from './office-status.ts';

const tones: Readonly<Record<ReturnType<typeof officeState>, TagTone>> = {
  connecting: 'neutral',
  connected: 'neutral',
  offline: 'caution',
  stopped: 'caution',
  failed: 'danger',
  over: 'proved',
  waiting: 'neutral',
  running: 'accent',
  paused: 'caution',
  finished: 'proved',
};

export function OfficeTag({ record }: { readonly record: OfficeRecord }): ReactElement {
  const { t } = useTexts();
  const state = officeState(record);
  return <Tag tone={tones[state]}>{t(`office.states.${state === 'connected' ? 'connecting' : state}`)}</Tag>;
}
