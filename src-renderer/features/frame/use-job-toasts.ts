// Shows a toast when adding a model succeeds or fails while the user is on another page. The Settings page shows the outcome itself,
// and so does the setup of a test run for the model that it downloads.

import { useEffect, useRef } from 'react';
import { toasts } from '../../components/toast.tsx';
import { go, usePlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { newlyEnded, suggestedGenerator } from '../models/model-facts.ts';

export function useJobToasts(): void {
  const { t } = useTexts();
  const jobs = useApp((state) => state.jobs);
  const page = usePlace(({ place }) => place.kind);
  const before = useRef(jobs);
  useEffect(() => {
    const ended = newlyEnded(before.current, jobs);
    before.current = jobs;
    if (page === 'settings') return;
    const action = { label: t('app.places.settings'), onPress: () => go({ kind: 'settings' }) };
    for (const { state, title, model } of ended) {
      if (page === 'trial' && title === suggestedGenerator?.repo) continue;
      if (state === 'done') toasts.show({ message: t('models.jobs.done', { model: model ?? title }), action });
      if (state === 'failed') toasts.show({ message: t('models.jobs.failed', { title }), tone: 'caution', action });
    }
  }, [jobs, page, t]);
}
