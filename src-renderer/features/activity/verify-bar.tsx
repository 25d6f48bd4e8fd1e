// Shows whether the audit log is intact and offers its export in Cloister's own format or as FHIR. The log is verified when the page opens
// and whenever it grows.

import { useCallback, useEffect, useState, type ReactElement } from 'react';
import type { AuditVerdict } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function VerifyBar({ newest }: { readonly newest: number }): ReactElement {
  const { t, format } = useTexts();
  const [verdict, setVerdict] = useState<AuditVerdict | 'checking' | 'unknown'>('checking');
  const verify = useCallback(async (): Promise<void> => {
    setVerdict(await api.audit.verify().catch(() => 'unknown' as const));
  }, []);
  useEffect(() => void verify(), [verify, newest]);
  const save = async (isFhir: boolean): Promise<void> =>
    showSavedToast(await attempt(api.audit.export({ isFhir })), 'common.savedTo');
  if (verdict === 'checking') return <Note>{t('activity.audit.verifying')}</Note>;
  if (verdict === 'unknown')
    return (
      <Note tone="caution" action={<VerifyButton onPress={() => void verify()} />}>
        {t('activity.audit.unverified')}
      </Note>
    );
  if (verdict.kind === 'broken')
    return (
      <Note
        tone="danger"
        title={t('activity.audit.broken', { index: format.count(verdict.index) })}
        isAlert
        action={<VerifyButton onPress={() => void verify()} />}
      >
        {t('activity.audit.brokenText', { count: verdict.intactBefore, entries: format.count(verdict.intactBefore) })}
      </Note>
    );
  if (verdict.kind === 'empty') return <Note>{t('activity.audit.empty')}</Note>;
  const { entries, lastSignedAtMs } = verdict;
  return (
    <Note
      tone="proved"
      title={t('activity.audit.intact', { count: entries, entries: format.count(entries) })}
      action={
        <span className="activity-tools">
          <VerifyButton onPress={() => void verify()} />
          <MenuButton
            size="sm"
            label={t('activity.audit.export')}
            items={[
              { id: 'own', label: t('activity.audit.exportOwn') },
              { id: 'fhir', label: t('activity.audit.exportFhir') },
            ]}
            onAction={(id) => void save(id === 'fhir')}
          />
        </span>
      }
    >
      {lastSignedAtMs === null
        ? t('activity.audit.unsigned')
        : t('activity.audit.signed', { time: format.dateTime(lastSignedAtMs) })}
    </Note>
  );
}

function VerifyButton({ onPress }: { readonly onPress: () => void }): ReactElement {
  const { t } = useTexts();
  return (
    <Button size="sm" onPress={onPress}>
      {t('activity.audit.verify')}
    </Button>
  );
}
