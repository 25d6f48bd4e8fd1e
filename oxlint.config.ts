import { defineConfig, type OxlintOverride } from 'oxlint';

/**
 * The folders of src-enclave by floor, as in docs/architecture.md: a file imports from its own folder or from a lower
 * floor, never from another folder of the same floor.
 */
const floors: readonly (readonly string[])[] = [
  ['base', 'protocol'],
  ['attestation', 'privacy', 'confinement'],
  ['tensor', 'ledger', 'storage', 'channel'],
  ['engine', 'data'],
  ['model', 'registry'],
  ['aggregation', 'secagg'],
  ['training'],
  ['federation', 'tasks', 'recipe'],
  ['local'],
  ['server', 'flower'],
  ['host', 'report'],
  ['runs'],
  ['studies', 'bench', 'export', 'image'],
  ['simulation'],
  ['cli', 'client'],
];
/** Folders that run anywhere: no Node, no Electron. */
const platformFree = new Set(['tensor', 'aggregation', 'protocol']);
const folders = floors.flat();

const nodeModules =
  'assert|buffer|child_process|cluster|crypto|dns|events|fs|http|http2|https|module|net|os|path|perf_hooks|process|readline|stream|timers|tls|url|util|v8|vm|worker_threads|zlib';
const platform = `^node:|^electron$|^(${nodeModules})(/|$)`;

type Pattern = { readonly message: string } & ({ readonly regex: string } | { readonly group: [string, ...string[]] });
const refuse = (files: string, patterns: readonly Pattern[]): OxlintOverride => ({
  files: [files],
  rules: { 'no-restricted-imports': ['error', { patterns: [...patterns] }] },
});

const floorRules = floors.flatMap((floor, height) =>
  floor.flatMap((folder) => {
    const mayImport = new Set([folder, ...floors.slice(0, height).flat(), ...(folder === 'protocol' ? ['base'] : [])]);
    const above = folders.filter((other) => !mayImport.has(other));
    // By depth, for a subfolder may have the name of a floor: protocol/tasks.
    return [0, 1, 2, 3].map((depth) =>
      refuse(`src-enclave/${folder}/${'*/'.repeat(depth)}**`, [
        {
          regex: `^(\\.\\./){${depth + 1},}(${above.join('|')})(/|$)`,
          message: `${folder} stands on floor ${height} and imports only from its own folder or lower floors (docs/architecture.md). Move what is shared down, or take it as an argument.`,
        },
        {
          regex: String.raw`^(\.\./)+src-(main|renderer)(/|$)`,
          message: 'src-enclave knows no window and no main process: share types through src-enclave/protocol.',
        },
        ...(platformFree.has(folder)
          ? [
              {
                regex: platform,
                message:
                  'This folder runs on any platform: take time, randomness, files and sockets as arguments, and let an adapter on a higher floor pass them in.',
              },
            ]
          : []),
      ]),
    );
  }),
);

const ofMain = new Set(['host', 'protocol', 'base']);
const processRules = [
  refuse('src-main/**', [
    {
      regex: `^(\\.\\./)+src-enclave/(${folders.filter((folder) => !ofMain.has(folder)).join('|')})(/|$)`,
      message:
        'The main process starts enclaves and talks to them: import only src-enclave/host, src-enclave/protocol and src-enclave/base.',
    },
    {
      regex: String.raw`^(\.\./)+src-renderer(/|$)`,
      message:
        'The main process loads the built screens; it imports none of their code. Share types through src-main/contract.',
    },
  ]),
  refuse('src-renderer/**', [
    {
      group: ['**/src-main/**', '!**/src-main/contract/**'],
      message: 'Screens know the main process by its contract only: import src-main/contract.',
    },
    {
      regex: String.raw`^(\.\./)+src-enclave(/|$)`,
      message: 'Screens hold no enclave code: ask the main process through src-main/contract.',
    },
    {
      regex: platform,
      message: 'Screens run in a sandbox without Node: ask the main process through src-main/contract.',
    },
  ]),
];

export default defineConfig({
  plugins: ['typescript', 'import', 'unicorn', 'promise', 'vitest'],
  jsPlugins: ['./build/lint-rules.ts'],
  categories: { correctness: 'error', suspicious: 'error', perf: 'error' },
  env: { node: true, es2024: true },
  rules: {
    'no-console': 'error',
    'max-lines': ['error', { max: 400 }],
    'typescript/no-explicit-any': 'error',
    'typescript/consistent-type-definitions': 'off',
    'typescript/no-floating-promises': 'error',
    'typescript/no-misused-promises': 'error',
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/consistent-return': 'off',
    'promise/always-return': 'off',
    'unicorn/consistent-function-scoping': 'off',
    'unicorn/require-post-message-target-origin': 'off',
    'typescript/no-non-null-assertion': 'error',
    'import/no-default-export': 'error',
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'no-await-in-loop': 'off',
    'no-underscore-dangle': 'off',
    'unicorn/no-array-sort': 'off',
    'unicorn/no-array-reverse': 'off',
    'vitest/require-mock-type-parameters': 'off',
    'vitest/valid-expect': ['error', { maxArgs: 2 }],
    'import/no-named-as-default-member': 'off',
  },
  ignorePatterns: ['node_modules', 'assets', 'tests/fixtures', 'coverage', 'dist'],
  overrides: [
    { files: ['tests/golden/**'], rules: { 'vitest/no-disabled-tests': 'off' } },
    { files: ['src-renderer/**'], rules: { 'import/no-unassigned-import': ['error', { allow: ['**/*.css'] }] } },
    { files: ['*.config.ts', 'build/lint-rules.ts'], rules: { 'import/no-default-export': 'off' } },
    { files: ['src-*/**'], rules: { 'cloister/no-task-literal': 'error', 'cloister/no-bare-rename': 'error' } },
    { files: ['src-enclave/base/rename.ts'], rules: { 'cloister/no-bare-rename': 'off' } },
    { files: ['src-enclave/tasks/**', 'src-enclave/protocol/tasks/**'], rules: { 'cloister/no-task-literal': 'off' } },
    ...floorRules,
    ...processRules,
  ],
});
