// A run's options as earlier versions wrote them where no data was named.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

export function asOfFormerSample(runFolder: string): void {
  const file = join(runFolder, 'options.json');
  const { sample: _, ...options } = z.record(z.string(), z.unknown()).parse(JSON.parse(readFileSync(file, 'utf8')));
  writeFileSync(file, JSON.stringify({ ...options, data: null, text: null, pair: null, label: null, split: null }));
}
