// Describes the software that a study's server may run, for the terminal and the app.

import type { StudySoftware } from '../schemas/study/study-record.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

export function saySoftware(
  { releases, hasUnnamed, server, isSimulated }: StudySoftware,
  language: ResultLanguage,
): string {
  const words = messagesOf('software')[language];
  if (isSimulated) return words.simulated;
  const named = releases.map(({ version, digest, isOwn }) =>
    (isOwn ? words.own : words.other)({ version, digest: digest.slice(0, 12) }),
  );
  return [
    ...named,
    ...(named.length > 0 ? [words.claimed] : []),
    ...(hasUnnamed || named.length === 0 ? [words.unnamed] : []),
    words.servers[server],
  ].join(' ');
}
