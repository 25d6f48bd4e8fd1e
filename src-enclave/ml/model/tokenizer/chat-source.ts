// Reads a model folder's chat template from chat_template.jinja or from its older location in tokenizer_config.json.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';

import { orFail } from '../../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import type { ChatSource } from './chat-format.ts';

const MAX_FILE_BYTES = 16_000_000;

const token = z.union([z.string(), z.looseObject({ content: z.string() }).transform(({ content }) => content)]);

const configSchema = z.looseObject({
  chat_template: z
    .union([z.string(), z.array(z.looseObject({ name: z.string(), template: z.string() })).min(1)])
    .nullish(),
  bos_token: token.nullish(),
  eos_token: token.nullish(),
});

/** @throws Failure tokenizer-invalid if a file exists but is damaged. */
export function readChatSource(folder: string): ChatSource {
  const text = readSmall(folder, 'tokenizer_config.json');
  const config = text === null ? {} : parseConfig(text, folder);
  const listed = config.chat_template ?? null;
  const named = Array.isArray(listed) ? (listed.find(({ name }) => name === 'default') ?? listed[0])?.template : listed;
  return {
    template: readSmall(folder, 'chat_template.jinja') ?? named ?? null,
    bosToken: config.bos_token ?? '',
    eosToken: config.eos_token ?? '',
  };
}

function parseConfig(text: string, folder: string): z.infer<typeof configSchema> {
  return orFail('tokenizer-invalid', failureMessage('tokenizerConfigDamaged', { folder: basename(folder) }), () =>
    configSchema.parse(JSON.parse(text)),
  );
}

function readSmall(folder: string, name: string): string | null {
  const path = join(folder, name);
  if (!existsSync(path)) return null;
  if (statSync(path).size > MAX_FILE_BYTES)
    throw failureFor('tokenizer-invalid', 'tokenizerFileTooLarge', { folder: basename(folder), name });
  return readFileSync(path, 'utf8');
}
