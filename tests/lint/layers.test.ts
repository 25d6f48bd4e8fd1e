import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, posix, resolve, sep } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { layeredFolders, openersOf, refusalOfImport } from '../../build/layers.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const groups = ['common', 'security', 'data', 'ml', 'federation', 'reports', 'workflows', 'programs'];
const folders = layeredFolders.map(({ folder }) => folder);
const groupOf = (folder: string): number => groups.indexOf(folder.split('/')[0] ?? '');
const mayImport = (from: string, to: string): boolean =>
  refusalOfImport(`${from}/deep/probe.ts`, posix.join(posix.relative(`${from}/deep`, to), 'thing.ts')) === undefined;

it('every source file has a layer, and the architecture page lists every folder', () => {
  const files = globSync('src-enclave/**/*.ts').map((file) => file.replaceAll(sep, '/'));
  expect(files.filter((file) => refusalOfImport(file, './thing.ts')?.includes('no layer'))).toEqual([]);
  const page = readFileSync('docs/architecture.md', 'utf8');
  expect(folders.filter((folder) => !page.includes(`| \`${folder}\``))).toEqual([]);
});

it('a group may import every group below it and none above it', () => {
  for (const from of folders)
    for (const to of folders.filter((folder) => groupOf(folder) !== groupOf(from)))
      expect(mayImport(`src-enclave/${from}`, `src-enclave/${to}`), `${from}, ${to}`).toBe(groupOf(to) < groupOf(from));
});

it.each([
  ['src-enclave/ml/model', 'src-enclave/ml/engine', true],
  ['src-enclave/ml/engine', 'src-enclave/ml/model', false],
  ['src-enclave/ml/tasks', 'src-enclave/ml/recipe', false],
  ['src-enclave/common/wire', 'src-enclave/common/schemas', true],
  ['src-enclave/common/base', 'src-enclave/common/schemas', false],
  ['src-enclave/programs/cli', 'src-main/contract', false],
  ['src-main/services', 'src-enclave/common/ipc', true],
  ['src-main/services', 'src-enclave/workflows/host', true],
  ['src-main/services', 'src-enclave/workflows/runs', false],
  ['src-main/services', 'src-renderer/features', false],
  ['src-renderer/features', 'src-main/contract', true],
  ['src-renderer/features', 'src-main/services', false],
  ['src-renderer/features', 'src-enclave/common/base', false],
])('%s may import %s: %s', (from, to, isAllowed) => {
  expect(mayImport(from, to)).toBe(isAllowed);
});

it('only its openers may import a migration, which has the layer of the first', () => {
  const opener = 'src-enclave/security/storage/vault-database.ts';
  expect(refusalOfImport(opener, '../../migrations/vault.ts')).toBeUndefined();
  expect(refusalOfImport(opener, '../../migrations/run.ts')).toContain('open stored things');
  expect(refusalOfImport('src-enclave/ml/training/trainer.ts', '../../migrations/vault.ts')).toContain(
    'open stored things',
  );
  expect(refusalOfImport('src-enclave/migrations/vault.ts', '../ml/training/trainer.ts')).toContain('may not import');
  expect(
    Object.values(openersOf)
      .flat()
      .filter((file) => !existsSync(`src-enclave/${file}`)),
  ).toEqual([]);
});

it.each(['node:fs', 'fs/promises', 'electron'])('platform-free folders may not import %s', (module) => {
  const refusing = folders.filter((folder) => refusalOfImport(`src-enclave/${folder}/a.ts`, module) !== undefined);
  expect(refusing).toEqual([
    ...['notes', 'wire', 'ipc', 'options', 'schemas', 'i18n'].map((name) => `common/${name}`),
    'ml/tensor',
    'ml/aggregation',
  ]);
  expect(refusalOfImport('src-renderer/a.ts', module)).toContain('sandbox');
});

it('oxlint reports every form of a refused import, and comparisons with task names outside the folders of tasks', () => {
  const root = temporaryFolder();
  for (const file of ['oxlint.config.ts', 'build/lint-rules.ts', 'build/layers.ts']) cpSync(file, join(root, file));
  // The configuration imports this package.
  cpSync('node_modules/oxlint', join(root, 'node_modules/oxlint'), { recursive: true });
  const above = "'../../programs/cli/thing.ts'";
  const imports = [
    `import ${above};`,
    `await import(${above});`,
    `export * from ${above};`,
    `export { a } from ${above};`,
  ];
  const byName = [
    "use(task === 'generation');",
    "use('pair' !== plan.recipe.task);",
    "use(card?.task === 'context');",
    "use((datasetTask ?? other) === 'pair');",
    "switch (run.task) { case 'pair': }",
  ];
  const permitted = [
    "import './thing.ts';",
    'use(task === null);',
    'use(task === sidecar.task);',
    "use(a.kind === 'pair');",
  ];
  const probes = ['src-enclave/workflows/runs/probe.ts', 'src-enclave/ml/tasks/probe.ts'];
  for (const probe of probes) {
    mkdirSync(dirname(join(root, probe)), { recursive: true });
    writeFileSync(join(root, probe), [...imports, ...byName, ...permitted].join('\n'));
  }
  const oxlint = resolve('node_modules/oxlint/bin/oxlint');
  const { stdout } = spawnSync(process.execPath, [oxlint, '--format=json', '.'], { cwd: root, encoding: 'utf8' });
  const label = z.object({ span: z.object({ line: z.int() }) });
  const { diagnostics } = z
    .object({ diagnostics: z.array(z.object({ code: z.string(), filename: z.string(), labels: z.array(label) })) })
    .parse(JSON.parse(stdout));
  const linesIn = (probe: string) =>
    diagnostics
      .filter(({ code, filename }) => code.startsWith('cloister') && filename.replaceAll('\\', '/').endsWith(probe))
      .map(({ labels }) => labels[0]?.span.line ?? 0)
      .sort((a, b) => a - b);
  expect(probes.map(linesIn)).toEqual([
    [1, 2, 3, 4, 5, 6, 7, 8, 9],
    [1, 2, 3, 4],
  ]);
});
