import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

/** The table of floors in docs/architecture.md: what a reader is told is what the lint rules enforce. */
const floors: Readonly<Record<string, number>> = Object.fromEntries(
  [...readFileSync('docs/architecture.md', 'utf8').matchAll(/^\| (\d+) +\| `([a-z]+)` /gmu)].map((row) => [
    row[2],
    Number(row[1]),
  ]),
);
const folders = Object.keys(floors);
const platformFree = new Set(['tensor', 'aggregation', 'protocol']);

const mayImport = (from: string, to: string): boolean =>
  from === to || (floors[to] ?? 0) < (floors[from] ?? 0) || (from === 'protocol' && to === 'base');

type Finding = { readonly file: string; readonly line: number; readonly message: string };

let root = '';
let findings: readonly Finding[] = [];

/** Files by path; each line is one import. */
function badFiles(): ReadonlyMap<string, readonly string[]> {
  const files = new Map<string, readonly string[]>();
  for (const from of folders)
    files.set(`src-enclave/${from}/deep/probe.ts`, [
      ...folders.map((to) => `../../${to}/thing.ts`),
      'node:fs',
      'fs/promises',
      'electron',
      '../../../src-main/thing.ts',
      './thing.ts',
      '../tasks/thing.ts',
      'zod',
    ]);
  const enclave = folders.map((folder) => `../src-enclave/${folder}/thing.ts`);
  files.set('src-main/probe.ts', [...enclave, '../src-renderer/thing.ts', './contract/thing.ts', 'node:fs']);
  files.set('src-renderer/probe.ts', [
    ...enclave,
    '../src-main/windows/thing.ts',
    '../src-main/contract/thing.ts',
    'node:fs',
    'electron',
    'react',
  ]);
  return files;
}

function lint(folder: string): Promise<readonly Finding[]> {
  const cli = join(dirname(createRequire(import.meta.url).resolve('oxlint/package.json')), 'bin', 'oxlint');
  return new Promise((done, fail) => {
    const options = { cwd: folder, maxBuffer: 64 * 1024 * 1024 };
    execFile(process.execPath, [cli, '--format=json', '.'], options, (_error, stdout) => {
      try {
        const report: {
          diagnostics: {
            code: string;
            message: string;
            help?: string;
            filename: string;
            labels: { span: { line: number } }[];
          }[];
        } = JSON.parse(stdout);
        done(
          report.diagnostics
            .filter((one) => /no-restricted-imports|no-task-literal/.test(one.code))
            .map((one) => ({
              file: one.filename.replaceAll('\\', '/'),
              line: one.labels[0]?.span.line ?? 0,
              message: `${one.message} ${one.help ?? ''}`,
            })),
        );
      } catch (error) {
        fail(error instanceof Error ? error : new Error(String(error)));
      }
    });
  });
}

const comparing = ['src-enclave/runs', 'src-renderer', 'src-enclave/tasks', 'src-enclave/protocol/tasks'];
const byName = [
  "use(task === 'generation');",
  "use('pair' !== plan.data.task);",
  "use(card?.task === 'context');",
  "use((datasetTask ?? other) === 'pair');",
  "switch (run.task) { case 'pair': }",
];
const byOthers = ['use(task === null);', 'use(task === sidecar.task);', "use(head.kind === 'classification');"];

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'cloister-floors-'));
  await copyFile(resolve('oxlint.config.ts'), join(root, 'oxlint.config.ts'));
  await mkdir(join(root, 'build'));
  await copyFile(resolve('build/lint-rules.ts'), join(root, 'build/lint-rules.ts'));
  await symlink(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  for (const [path, imports] of badFiles()) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    const lines = imports.map((name, index) => `import { thing as thing${index} } from '${name}';`);
    await writeFile(join(root, path), `${lines.join('\n')}\n`);
  }
  for (const folder of comparing) {
    await mkdir(join(root, folder), { recursive: true });
    await writeFile(join(root, folder, 'compares.ts'), [...byName, ...byOthers].join('\n'));
  }
  findings = await lint(root);
});
afterAll(() => rm(root, { recursive: true }));

/** The imports of a file that were refused. */
function refused(path: string): readonly string[] {
  const imports = badFiles().get(path) ?? [];
  return findings.filter((one) => one.file.endsWith(path)).map((one) => imports[one.line - 1] ?? `line ${one.line}`);
}

it('the page on architecture lists every folder there is', () => {
  const there = readdirSync('src-enclave', { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name);
  expect(there.filter((folder) => !folders.includes(folder))).toEqual([]);
});

describe.each(folders)('src-enclave/%s', (from) => {
  it('imports downwards only', () => {
    const wanted = [
      ...folders.filter((to) => !mayImport(from, to)).map((to) => `../../${to}/thing.ts`),
      ...(platformFree.has(from) ? ['node:fs', 'fs/promises', 'electron'] : []),
      '../../../src-main/thing.ts',
    ];
    expect(refused(`src-enclave/${from}/deep/probe.ts`).toSorted()).toEqual(wanted.toSorted());
  });
});

it('a task is compared with its name in the folders of tasks only', () => {
  const refusedIn = (folder: string): readonly number[] =>
    findings.filter(({ file }) => file.endsWith(`${folder}/compares.ts`)).map(({ line }) => line);
  const lines = byName.map((_, at) => at + 1);
  expect(comparing.map((folder) => refusedIn(folder).toSorted((a, b) => a - b))).toEqual([lines, lines, [], []]);
});

describe('the other processes', () => {
  it('src-main knows host, protocol and base only', () => {
    const allowed = new Set(['host', 'protocol', 'base']);
    const wanted = folders
      .filter((folder) => !allowed.has(folder))
      .map((folder) => `../src-enclave/${folder}/thing.ts`);
    expect(refused('src-main/probe.ts').toSorted()).toEqual([...wanted, '../src-renderer/thing.ts'].toSorted());
  });

  it('src-renderer knows the contract only', () => {
    const wanted = [
      ...folders.map((folder) => `../src-enclave/${folder}/thing.ts`),
      '../src-main/windows/thing.ts',
      'node:fs',
      'electron',
    ];
    expect(refused('src-renderer/probe.ts').toSorted()).toEqual(wanted.toSorted());
  });
});

it('each message names the way out', () => {
  expect(findings.length).toBeGreaterThan(100);
  const wayOut =
    /add it to the spec|Move what is shared down|as arguments|through src-|import only|import src-main\/contract/u;
  expect(findings.filter((one) => !wayOut.test(one.message))).toEqual([]);
});
