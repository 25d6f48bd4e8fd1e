// Checks a model's family and tokenizer before its weights are available.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { Failure } from '../../common/base/failure.ts';
import type { ModelConfig } from './config.ts';
import { parseModelConfig } from './parse-config.ts';
import { loadFolderTokenizer } from './tokenizer/load.ts';

/**
 * @param folder A folder with config.json and the tokenizer's files.
 * @throws Failure model-unsupported, tokenizer-invalid. Other problems are left to the model store, which reports them better.
 */
export function expectUsable(folder: string): void {
  const path = join(folder, 'config.json');
  if (!existsSync(path)) return;
  let config: ModelConfig;
  try {
    config = parseModelConfig(JSON.parse(readFileSync(path, 'utf8')), 'config.json');
  } catch (error) {
    if (error instanceof Failure && error.code === 'model-unsupported') throw error;
    return;
  }
  loadFolderTokenizer(folder, config.vocabSize);
}
