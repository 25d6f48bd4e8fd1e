// The banners shown above every page when the main process is unreachable, the enclave is not ready or an update is available.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Delayed } from '../../components/delayed.tsx';
import { Link } from '../../components/link.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { formatPlace, usePlace } from '../../app/places.ts';
import { canPause } from '../../app/run-facts.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function Banners(): ReactElement | null {
  const { t, format } = useTexts();
  const link = useApp((state) => state.link);
  const enclave = useApp((state) => state.enclave);
  if (!link.isConnected)
    return (
      <Note tone="caution" title={t('app.banner.disconnectedTitle')} isAlert>
        {t('app.banner.disconnected', { since: format.time(link.sinceMs) })}
      </Note>
    );
  if (enclave === null) return null;
  const restart = (
    <Button size="sm" onPress={() => void attempt(api.enclave.restart())}>
      {t('app.banner.restart')}
    </Button>
  );
  switch (enclave.state) {
    case 'ready':
      return <NewVersion />;
    case 'starting':
      return (
        <Delayed afterMs={1000}>
          <Note title={t('app.banner.startingTitle')}>{t('app.banner.starting')}</Note>
        </Delayed>
      );
    case 'restarting':
      return (
        <Note tone="caution" title={t('app.banner.restartingTitle')} isAlert>
          {t('app.banner.restarting')}
        </Note>
      );
    case 'stopped':
      return (
        <Note tone="caution" title={t('app.banner.stoppedTitle')} action={restart}>
          {t('app.banner.stopped')}
        </Note>
      );
    case 'failed':
      return (
        <Note tone="danger" title={t('app.banner.failedTitle')} action={restart} isAlert>
          {enclave.restarts === 0
            ? t('app.banner.failedPlain', { since: format.time(enclave.sinceMs) })
            : t('app.banner.failed', {
                times: format.count(enclave.restarts + 1),
                since: format.time(enclave.sinceMs),
              })}
        </Note>
      );
  }
}

/** Offers an available update, but only while nothing is running, so that no run is interrupted for it. */
function NewVersion(): ReactElement | null {
  const { t } = useTexts();
  const updates = useApp((state) => state.updates);
  const isThere = usePlace(({ place }) => place.kind === 'settings');
  const isBusy = useApp(
    ({ runs, studies }) =>
      (runs ?? []).some(({ state }) => canPause(state)) || (studies ?? []).some(({ state }) => state === 'running'),
  );
  const isOffered = updates?.state === 'available' || updates?.state === 'ready';
  if (isThere || isBusy || !isOffered || updates.version === null) return null;
  return (
    <Note
      tone="info"
      title={t('app.banner.newVersion', { version: updates.version })}
      action={<Link href={formatPlace({ kind: 'settings' })}>{t('app.banner.newVersionMore')}</Link>}
    >
      {t('app.banner.newVersionText')}
    </Note>
  );
}
