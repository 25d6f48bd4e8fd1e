// Schedules screen reader announcements. Polite messages are limited to one per 15 seconds (the newest wins) unless the topic changes;
// assertive ones are immediate. The clock is injected and the DOM is left to live-regions.tsx.

export type Announcement = { readonly text: string; readonly isAssertive: boolean; readonly id: number };

export type AnnounceOptions = {
  readonly isAssertive?: boolean;
  /** What the message is about, such as a verdict or a step. A message on a new topic skips the rate limit. */
  readonly topic?: string;
};

type Announcer = {
  readonly say: (text: string, options?: AnnounceOptions) => void;
  /** Empties the assertive region if it still holds this text, which a user could otherwise read there after it has ceased to be true. */
  readonly retract: (text: string) => void;
  readonly listen: (listener: (announcement: Announcement) => void) => () => void;
};

type AnnouncerClock = {
  readonly now: () => number;
  /** Runs the callback once after the delay. Returns a function that cancels it. */
  readonly later: (run: () => void, delayMs: number) => () => void;
};

const politeGapMs = 15_000;

export function createAnnouncer(clock: AnnouncerClock): Announcer {
  const listeners = new Set<(announcement: Announcement) => void>();
  let nextId = 1;
  let lastPoliteAt = Number.NEGATIVE_INFINITY;
  let lastTopic: string | undefined;
  let lastAssertive = '';
  let cancelPending: (() => void) | undefined;

  const emit = (text: string, isAssertive: boolean): void => {
    const announcement = { text, isAssertive, id: nextId };
    nextId += 1;
    if (isAssertive) lastAssertive = text;
    for (const listener of listeners) listener(announcement);
  };
  const emitPolite = (text: string, topic: string | undefined): void => {
    cancelPending?.();
    cancelPending = undefined;
    lastPoliteAt = clock.now();
    lastTopic = topic;
    emit(text, false);
  };

  return {
    say: (text, { isAssertive = false, topic } = {}) => {
      if (text === '') return;
      if (isAssertive) {
        cancelPending?.();
        cancelPending = undefined;
        lastTopic = topic;
        emit(text, true);
        return;
      }
      const waitMs = lastPoliteAt + politeGapMs - clock.now();
      if (waitMs <= 0 || topic !== lastTopic) {
        emitPolite(text, topic);
        return;
      }
      cancelPending?.();
      cancelPending = clock.later(() => emitPolite(text, topic), waitMs);
    },
    retract: (text) => {
      if (text !== '' && text === lastAssertive) emit('', true);
    },
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

export const announcer: Announcer = createAnnouncer({
  now: () => Date.now(),
  later: (run, delayMs) => {
    const timer = setTimeout(run, delayMs);
    return () => clearTimeout(timer);
  },
});
