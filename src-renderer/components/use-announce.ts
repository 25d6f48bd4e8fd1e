// A hook that announces a message to screen readers whenever it changes. Use it for whole sentences that change visibly, never for a
// ticking counter.

import { useEffect } from 'react';
import { announcer, type AnnounceOptions } from './announcer.ts';

/** A null message announces nothing. */
export function useAnnounce(message: string | null, options: AnnounceOptions = {}): void {
  const { isAssertive = false, topic } = options;
  useEffect(() => {
    if (message === null) return;
    announcer.say(message, { isAssertive, ...(topic === undefined ? {} : { topic }) });
    return () => announcer.retract(message);
  }, [message, isAssertive, topic]);
}
