import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const read = (path: string): string => readFileSync(join(import.meta.dirname, '../..', path), 'utf8');

it('the upgrade guide has a section for every earlier release', () => {
  const earlier =
    read('CHANGELOG.md')
      .match(/(?<=^## )\S+/gm)
      ?.slice(1) ?? [];
  expect(earlier).toContain('0.3.0');
  expect(read('docs/upgrade.md').match(/(?<=^## From )\S+/gm)).toEqual(expect.arrayContaining(earlier));
});
