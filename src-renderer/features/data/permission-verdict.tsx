// Shows whether a dataset may be used, as an icon and a sentence that includes the reason for a refusal.

import type { ReactElement } from 'react';
import type { DatasetEntry, Permission } from '../../../src-main/contract/index.ts';
import { Verdict } from '../../components/verdict.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type PermissionWords = (permission: Permission) => string;

export function usePermissionMessages(): PermissionWords {
  const { t, format } = useTexts();
  return (permission) => {
    // `untilMs` is exclusive, so one millisecond is subtracted to get the last valid day.
    const until = permission.untilMs === null ? '' : format.dateOf(permission.untilMs - 1);
    const from = permission.untilMs === null ? '' : format.dateOf(permission.untilMs);
    if (permission.kind === 'refused')
      return t(`governance.refusals.${permission.reason}`, { record: permission.record ?? '', from, until });
    return permission.endsSoon ? t('governance.endsSoon', { until }) : t('governance.permitted', { until });
  };
}

export function PermissionVerdict({ entry }: { readonly entry: DatasetEntry }): ReactElement {
  const { t } = useTexts();
  const words = usePermissionMessages();
  const all = entry.permissions.map(({ permission }) => permission);
  const permitted = all.filter((one) => one.kind === 'permitted').toSorted((a, b) => b.untilMs - a.untilMs)[0];
  const shown = permitted ?? all.at(-1);
  if (shown === undefined) return <Verdict kind="notChecked">{t('governance.noConsent')}</Verdict>;
  return <PermissionLine permission={shown} words={words} />;
}

export function PermissionLine({
  permission,
  words,
}: {
  readonly permission: Permission;
  readonly words: PermissionWords;
}): ReactElement {
  const kind = permission.kind === 'refused' ? 'failed' : permission.endsSoon ? 'caution' : 'proved';
  return <Verdict kind={kind}>{words(permission)}</Verdict>;
}
