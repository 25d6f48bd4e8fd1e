// Says which models a backup or a restore has brought along and what it lacks, for the app and the terminal.

import type { BackupContents, Recovered } from '../schemas/datasets/backup-contents.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

export function contentsMessages(
  { models, missingModels, damaged, recovered }: BackupContents,
  language: ResultLanguage,
): string[] {
  const say = messagesOf('prompts')[language].backup;
  const naming = (message: typeof say.models, names: readonly string[]): string[] =>
    names.length === 0 ? [] : [message({ names: names.join(', ') })];
  return [
    ...naming(say.models, models),
    ...naming(say.missingModels, missingModels),
    ...naming(
      say.damaged,
      damaged.map(({ name }) => name),
    ),
    ...(recovered ? recoveredMessages(recovered, language) : []),
  ];
}

export function recoveredMessages(recovered: Recovered, language: ResultLanguage): string[] {
  const say = messagesOf('prompts')[language].backup.recovered;
  return (['certificates', 'erased', 'runs'] as const)
    .filter((kind) => recovered[kind].length > 0)
    .map((kind) => say[kind]({ names: recovered[kind].join(', ') }));
}
