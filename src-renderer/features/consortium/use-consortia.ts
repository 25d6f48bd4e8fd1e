// Hooks for the consortia that this hospital belongs to. Reading them contacts no server.

import { useEffect, useState } from 'react';
import type { Consortia } from '../../../src-main/contract/index.ts';
import { toasts } from '../../components/toast.tsx';
import { api, listen } from '../../app/api.ts';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { currentTexts } from '../../i18n/use-texts.ts';

/** Reads the consortia again after each change, when the stored data is unlocked, and when a study has met its members. */
export function useConsortia(): ReturnType<typeof useCallResult<Consortia>> {
  const [changes, setChanges] = useState(0);
  useEffect(() => listen('consortia.changed', () => setChanges((count) => count + 1)), []);
  const causes = useApp(({ vault, link, studies }) =>
    [vault?.state, link.sinceMs, studies?.map(({ progress }) => progress.members?.state)].join(),
  );
  return useCallResult(async () => await api.consortia.get(), `${changes} ${causes}`, true);
}

/** Announces each study that the hourly check finds. Home lists it until the user has answered. */
export function useOfferToasts(): void {
  useEffect(
    () =>
      listen('consortia.offered', ({ id }) => {
        const { t } = currentTexts();
        const action = { label: t('waiting.invited.button'), onPress: () => go({ kind: 'study', id, tab: 'terms' }) };
        toasts.show({ message: t('consortia.offers.announced'), tone: 'info', action, timeoutMs: 20_000 });
      }),
    [],
  );
}
