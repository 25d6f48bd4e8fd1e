// A badge with an icon and a word for an entry's outcome, used in both the audit log and the activity log.

import type { ReactElement } from 'react';
import { Tag } from '../../components/tag.tsx';

const looks = {
  done: { tone: 'proved', verdict: 'proved' },
  cancelled: { tone: 'neutral', verdict: 'notChecked' },
  refused: { tone: 'danger', verdict: 'failed' },
  failed: { tone: 'danger', verdict: 'failed' },
} as const;

type OutcomeTagProps = { readonly outcome: keyof typeof looks; readonly children: string };

export function OutcomeTag({ outcome, children }: OutcomeTagProps): ReactElement {
  return <Tag {...looks[outcome]}>{children}</Tag>;
}
