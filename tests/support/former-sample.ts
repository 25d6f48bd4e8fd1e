// A run's options as earlier versions wrote them where no data was named.

import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { SimulateOptions } from '../../src-enclave/common/options/run-options.ts';
import { simulateHere } from './simulate-here.ts';

/** Simulates up to the first event of a kind, and removes the keys that release 0.2.0 did not write. */
export async function simulateOnFormerLetters(
  options: SimulateOptions,
  out: string,
  until: 'round' | 'result',
): Promise<void> {
  for await (const { kind } of simulateHere({ ...options, out, isOfFormerLetters: true }, new AbortController().signal))
    if (kind === until) break;
  for (const name of globSync(['options.json', 'adapter/cloister*.json'], { cwd: out })) {
    const stored: unknown = JSON.parse(readFileSync(join(out, name), 'utf8'), (key, value: unknown) =>
      key === 'isOfFormerLetters' || key === 'file' ? undefined : value,
    );
    writeFileSync(join(out, name), JSON.stringify(stored));
  }
}

export function asOfFormerSample(runFolder: string): void {
  const file = join(runFolder, 'options.json');
  const { sample: _, ...options } = z.record(z.string(), z.unknown()).parse(JSON.parse(readFileSync(file, 'utf8')));
  writeFileSync(file, JSON.stringify({ ...options, data: null, text: null, pair: null, label: null, split: null }));
}
