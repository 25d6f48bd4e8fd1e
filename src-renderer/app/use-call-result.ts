// A hook that fetches the result of a call when a component mounts, and again whenever its key changes.

import { useEffect, useState } from 'react';
import type { FailureRecord } from '../../src-main/contract/index.ts';
import { failureOf } from './failures.ts';

type CallResult<T> = {
  /** The call's result, or null until it arrives. */
  readonly answer: T | null;
  readonly failure: FailureRecord | null;
};

/**
 * @param key Encodes everything that the call depends on. The call is repeated when it changes.
 * @param keepsBefore If true, the previous result is returned until the next one arrives.
 */
export function useCallResult<T>(ask: () => Promise<T>, key = '', keepsBefore = false): CallResult<T> {
  const [answered, setAnswered] = useState<CallResult<T> & { readonly key: string }>({
    key,
    answer: null,
    failure: null,
  });
  useEffect(() => {
    let isWanted = true;
    ask().then(
      (answer) => (isWanted ? setAnswered({ key, answer, failure: null }) : undefined),
      (error: unknown) =>
        isWanted ? setAnswered(({ answer }) => ({ key, answer, failure: failureOf(error) })) : undefined,
    );
    return () => {
      isWanted = false;
    };
  }, [key]);
  const isCurrent = answered.key === key;
  return {
    answer: keepsBefore || (isCurrent && answered.failure === null) ? answered.answer : null,
    failure: isCurrent ? answered.failure : null,
  };
}
