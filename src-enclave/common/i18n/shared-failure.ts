// Builds the failures of code that a server runs too. It works like failure-messages.ts, but loads only one English section.

import { Failure, translatable, type FailureCode, type FailureMessage, type Phrase } from '../base/failure.ts';
import { sharedFailures } from './en/shared-failures.ts';
import type { ArgumentsIn, KeyIn } from './message.ts';
import { render } from './render.ts';

type SharedKey = KeyIn<typeof sharedFailures>;
type ArgumentsOf<Key extends SharedKey> = ArgumentsIn<typeof sharedFailures, Key>;

const texts = { catalogue: { failures: sharedFailures }, language: 'en', isTerminal: true };

const messageOf = (key: string, args?: Phrase['args']): FailureMessage =>
  translatable(render({ code: `failures.${key}`, args }, texts), key, args);

export const sharedMessage: <Key extends SharedKey>(key: Key, ...args: ArgumentsOf<Key>) => FailureMessage = messageOf;

export function sharedFailure<Key extends SharedKey>(
  code: FailureCode,
  key: Key,
  ...rest: [...ArgumentsOf<Key>, options?: ErrorOptions]
): Failure;
export function sharedFailure(code: FailureCode, key: string, args?: Phrase['args'], options?: ErrorOptions) {
  return new Failure(code, messageOf(key, args), options);
}
