// The files with which a sentence-transformers model declares its pooling.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export function poolingFiles(config: object, lastModule = 'Normalize'): Readonly<Record<string, string>> {
  const modules = ['Transformer', 'Pooling', lastModule].map((name, idx) => ({
    idx,
    path: idx === 0 ? '' : `${idx}_${name}`,
    type: `sentence_transformers.models.${name}`,
  }));
  return { 'modules.json': JSON.stringify(modules), '1_Pooling/config.json': JSON.stringify(config) };
}

export const firstTokenFiles = poolingFiles({ pooling_mode_cls_token: true, pooling_mode_mean_tokens: false });

export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}
