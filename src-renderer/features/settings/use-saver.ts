// A hook that saves a setting and confirms it, with a brief "Saved" in the card's header and an announcement for screen readers. attempt.ts
// reports failures.

import { useCallback, useEffect, useState } from 'react';
import { announcer } from '../../components/announcer.ts';
import { succeeds } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';

const shownForMs = 4000;

export type Saver = {
  readonly isSaved: boolean;
  readonly save: (call: Promise<void>) => Promise<boolean>;
};

/** @param card The card's title, used in the announcement. */
export function useSaver(card: string): Saver {
  const { t } = useTexts();
  /** A count of saves, so that each one restarts the timer. The confirmation is hidden at 0. */
  const [shown, setShown] = useState(0);
  useEffect(() => {
    if (shown === 0) return undefined;
    const timer = window.setTimeout(() => setShown(0), shownForMs);
    return () => window.clearTimeout(timer);
  }, [shown]);
  const save = useCallback(
    async (call: Promise<void>): Promise<boolean> => {
      const isSaved = await succeeds(call);
      if (isSaved) {
        setShown((count) => count + 1);
        announcer.say(t('settings.savedSpoken', { card }), { topic: `saved ${card}` });
      }
      return isSaved;
    },
    [t, card],
  );
  return { isSaved: shown > 0, save };
}
