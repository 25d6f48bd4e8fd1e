// The manual holds together: the README leads to every page, and no link or path in it is dead.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');
const pagesIn = (folder: string): string[] =>
  readdirSync(join(root, folder)).flatMap((name) => (name.endsWith('.md') ? [`${folder}/${name}`] : []));
const textOf = (page: string): string => readFileSync(join(root, page), 'utf8');

it('the README leads to every page', () => {
  expect(pagesIn('docs').filter((page) => !textOf('README.md').includes(`(${page})`))).toEqual([]);
});

it.each(['README.md', 'CHANGELOG.md', ...pagesIn('docs'), ...pagesIn('docs/decisions')])(
  '%s names what is there',
  (page) => {
    const links = [...textOf(page).matchAll(/\]\(([^)#:]+)(?:#[^)]*)?\)/g)].map(([, to = '']) =>
      join(dirname(page), to),
    );
    const paths = [...textOf(page).matchAll(/`((?:src-\w+|tests)\/[\w./-]+\.tsx?)`/g)].map(([, path = '']) => path);
    expect([...links, ...paths].filter((path) => !existsSync(join(root, path)))).toEqual([]);
  },
);
