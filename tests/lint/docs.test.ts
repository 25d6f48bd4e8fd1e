// Checks that the manual holds together: an index leads to every page, and every link, anchor and file name resolves, in the manual
// and where the source refers to it. Addresses on the web are not fetched.

import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');
const textOf = (path: string): string => readFileSync(join(root, path), 'utf8');
const matches = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, found = '']) => found);

const folders = '.ci api assets bin build docs integrations src-enclave src-main src-renderer tests'.split(' ');
const entries = [
  ...readdirSync(root, { withFileTypes: true }),
  ...folders.flatMap((folder) => readdirSync(join(root, folder), { withFileTypes: true, recursive: true })),
].map((entry) => ({
  path: relative(root, join(entry.parentPath, entry.name)).replaceAll(sep, '/'),
  isFile: entry.isFile(),
}));
/** A look-up in this set is case-sensitive on every platform, as links on GitHub are. */
const paths = new Set(entries.map(({ path }) => path));
const files = entries.filter(({ isFile }) => isFile).map(({ path }) => path);

/** Files in the repositories of ONNX Runtime and of AWS Nitro, which are cited as sources. */
const foreignFiles = new Set(['docs/Privacy.md', 'docs/attestation_process.md']);

const pages = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  'tests/bench/README.md',
  ...files.filter((path) => /^docs\/.*\.md$/.test(path)),
];
const withoutCodeBlocks = (markdown: string): string => markdown.replaceAll(/^ *```.*?^ *```/gms, '');

/** Returns the anchors that GitHub gives to a page's headings. A repeated heading gets `-1`, `-2` and so on. */
function anchorsOf(markdown: string): string[] {
  const slugs = matches(withoutCodeBlocks(markdown), /^#+ (.+)$/gm).map((heading) =>
    heading
      .replaceAll(/\]\([^)]*\)/g, '')
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
  return slugs.map((slug, index) => {
    const repeats = slugs.slice(0, index).filter((earlier) => earlier === slug).length;
    return repeats === 0 ? slug : `${slug}-${repeats}`;
  });
}

/** @param link A path relative to the page `from`, an `#anchor`, or both. */
function resolves(link: string, from: string): boolean {
  const [target = '', anchor] = decodeURIComponent(link).split('#');
  const path = target === '' ? from : posix.join(posix.dirname(from), target).replace(/\/$/, '');
  if (!paths.has(path)) return false;
  return anchor === undefined || !path.endsWith('.md') || anchorsOf(textOf(path)).includes(anchor);
}

function brokenLinks(markdown: string, page: string): string[] {
  const text = withoutCodeBlocks(markdown).replaceAll(/`[^`]*`/g, '');
  return [/\]\(([^)\s]+)[^)]*\)/g, /^\[[^\]^]+\]: (\S+)/gm, /\b(?:href|src|srcset)="([^"]+)"/g]
    .flatMap((pattern) => matches(text, pattern))
    .filter((link) => !/^[a-z]+:/.test(link) && !resolves(link, page));
}

/** Matches a path that starts at one of the repository's folders. A path with a placeholder or a wildcard does not match. */
const fullPath = new RegExp(
  String.raw`(?<![\w./-])((?:${folders.join('|').replace('.', '\\.')})/[\w./-]*\w)(?![\w./-]*[\w*<{…])`,
  'g',
);
/** Matches a source file that is named as code by the end of its path, such as `training/trainer.ts`. */
const shortPath = /`(\w[\w./-]*\.tsx?)`/g;

const missingFiles = (markdown: string): string[] => [
  ...matches(markdown, fullPath).filter((path) => !paths.has(path) && !foreignFiles.has(path)),
  ...matches(markdown, shortPath).filter((path) => !files.some((file) => `/${file}`.endsWith(`/${path}`))),
];

/** Checks the references to pages in source code, which have the form `docs/PAGE.md`, `docs/PAGE.md#anchor` or `PAGE.md#anchor`. */
const brokenReferences = (source: string): string[] =>
  matches(
    source,
    /(?<![\w./-])(?:\.\.\/)*(docs\/[\w/-]+\.md\b(?:#[\p{L}\p{N}_-]+)?|[a-z][\w-]*\.md#[\p{L}\p{N}_-]+)/gu,
  ).filter((link) => !resolves(link.replace(/^docs\//, ''), 'docs/README.md') && !foreignFiles.has(link));

it('the manual’s index links to every page', () => {
  const index = 'docs/README.md';
  const linked = new Set(matches(textOf(index), /\]\(([^)#]+)/g).map((to) => posix.join('docs', to)));
  expect(pages.filter((page) => page.startsWith('docs/') && page !== index && !linked.has(page))).toEqual([]);
});

it.each(pages)('the links, anchors and file names in %s resolve', (page) => {
  expect([...brokenLinks(textOf(page), page), ...missingFiles(textOf(page))]).toEqual([]);
});

it('references to the manual in comments and messages resolve', () => {
  const sources = files.filter(
    (path) =>
      /^\.ci\/|\.(tsx?|m?js|css|html|py|sh|toml|ya?ml|nsh|md)$/.test(path) &&
      !/^(docs|tests\/fixtures)\/|^tests\/lint\/docs\.test\.ts$/.test(path),
  );
  expect(sources.flatMap((path) => brokenReferences(textOf(path)).map((link) => `${path}: ${link}`))).toEqual([]);
});

it('finds broken links, anchors, file names and references', () => {
  expect(anchorsOf('# The `.ci/run` script\n```\n# comment\n```\n## ε, [twice](a.md)\n## ε, twice')).toEqual([
    'the-cirun-script',
    'ε-twice',
    'ε-twice-1',
  ]);
  const links = '[a](gone.md) [b](#gone) [c](cli.md#gone) [d](cli.md#cloister-train) <img src="gone.png">';
  expect(brokenLinks(links, 'docs/api.md')).toEqual(['gone.md', '#gone', 'cli.md#gone', 'gone.png']);
  const names = 'Run .ci/gone. See `src-main/gone`, `cli/gone.ts`, `cli/program.ts` and `tests/<name>.ts`.';
  expect(missingFiles(names)).toEqual(['.ci/gone', 'src-main/gone', 'cli/gone.ts']);
  const comment = '// See docs/gone.md, docs/cli.md#gone, api.md#gone and docs/cli.md#cloister-train.';
  expect(brokenReferences(comment)).toEqual(['docs/gone.md', 'docs/cli.md#gone', 'api.md#gone']);
});
