// Shows a toast when adding a model succeeds or fails while the user is on another page. The Models page shows the outcome itself.

import { useEffect, useRef } from 'react';
import { toasts } from '../../components/toast.tsx';
import { go, usePlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { newlyEnded } from '../models/model-facts.ts';

export function useJobToasts(): void {
  const { t } = useTexts();
  const jobs = useApp((state) => state.jobs);
  const isShown = usePlace(({ place }) => place.kind === 'models');
  const before = useRef(jobs);
  useEffect(() => {
    const ended = newlyEnded(before.current, jobs);
    before.current = jobs;
    if (isShown) return;
    const action = { label: t('app.places.models'), onPress: () => go({ kind: 'models' }) };
    for (const { state, title, model } of ended) {
      if (state === 'done') toasts.show({ message: t('models.jobs.done', { model: model ?? title }), action });
      if (state === 'failed') toasts.show({ message: t('models.jobs.failed', { title }), tone: 'caution', action });
    }
  }, [jobs, isShown, t]);
}
