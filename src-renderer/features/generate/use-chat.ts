// Holds a conversation with a trained model and its base model. Each continues from its own earlier responses. The conversation exists only
// in this hook's state.

import { useEffect, useRef, useState } from 'react';
import type { CheckedResponse, FailureRecord, TriedModel } from '../../../src-main/contract/index.ts';
import { api, listen } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { failureOf } from '../../app/failures.ts';

export const sides = ['trained', 'base'] as const;
type Side = (typeof sides)[number];

type Response = {
  readonly text: string;
  readonly state: 'waiting' | 'writing' | 'done' | 'cut' | 'redrafted' | 'stopped';
  readonly checked?: CheckedResponse | undefined;
};
/** `read` is the message after redaction. */
type Turn = Readonly<Record<Side, Response>> & { readonly text: string; readonly read: string };

const waiting: Response = { text: '', state: 'waiting' };

export function useChat(tried: TriedModel) {
  const [turns, setTurns] = useState<readonly Turn[]>([]);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const [isWriting, setWriting] = useState(false);
  const writing = useRef<AbortController | null>(null);
  const stop = (): void => {
    if (writing.current === null) return;
    writing.current.abort();
    void attempt(api.models.stopTrying());
  };
  useEffect(() => stop, []);

  /** Resolves to false if the message was refused, in which case it is not part of the conversation. */
  const send = async (text: string): Promise<boolean> => {
    writing.current = new AbortController();
    const { signal } = writing.current;
    let turn: Turn = { text, read: text, trained: waiting, base: waiting };
    const show = (change: Partial<Turn>): void => {
      turn = { ...turn, ...change };
      setTurns([...turns, turn]);
    };
    const respond = async (side: Side): Promise<void> => {
      const request = crypto.randomUUID();
      // An exchange that was stopped before its first word is no part of this side's conversation.
      const earlier = turns.flatMap((one) =>
        one[side].text === '' ? [] : [{ text: one.text, response: one[side].text }],
      );
      const unlisten = listen('models.writing', (written) => {
        if (written.request === request) show({ [side]: { text: written.response, state: 'writing' } });
      });
      show({ [side]: { text: '', state: 'writing' } });
      const { response, isCut, isRedrafted, read, checked } = await api.models
        .chat({ ...tried, request, side, earlier, text })
        .finally(unlisten);
      show({ read, [side]: { text: response, state: isCut ? 'cut' : isRedrafted ? 'redrafted' : 'done', checked } });
    };
    setFailure(null);
    setWriting(true);
    let isRefused = false;
    try {
      for (const side of sides) if (!signal.aborted) await respond(side);
    } catch (error) {
      if (!signal.aborted) setFailure(failureOf(error));
      isRefused = turn.trained.text === '';
    }
    for (const side of sides)
      if (['waiting', 'writing'].includes(turn[side].state)) show({ [side]: { ...turn[side], state: 'stopped' } });
    if (isRefused) setTurns(turns);
    writing.current = null;
    setWriting(false);
    return !isRefused;
  };
  const clear = (): void => {
    setTurns([]);
    setFailure(null);
  };
  return { turns, failure, isWriting, send, stop, clear };
}
