import { defineConfig } from 'oxlint';

/** The deprecated parts of docx, React Aria and the DOM that are still in use. */
const deprecatedByOthers = ['addChildElement', 'AriaCheckbox', 'AriaSwitch', 'Radio', 'execCommand'];

/** The code whose failures no screen shows, because only the command line or a server runs it. Its messages may be literal English. */
const withoutScreen = [
  'src-enclave/programs/{bench,cli,server}/**',
  'src-enclave/federation/server/**',
  'src-enclave/common/base/{cpu-features,tar-archive}.ts',
  'src-enclave/federation/coordinators/office-orders.ts',
  'src-enclave/ml/tasks/single-label/prevalence.ts',
  'src-enclave/programs/hospital/study-audit.ts',
  'src-enclave/security/ledger/deposit.ts',
  'src-enclave/workflows/host/marks-host.ts',
  'src-enclave/workflows/runs/evaluation/{evaluate,label-order}.ts',
  'src-enclave/workflows/runs/fields/patient-table.ts',
  'src-enclave/workflows/runs/predict/generate-response.ts',
  'src-enclave/workflows/runs/provenance/retraining-parent.ts',
  'src-enclave/workflows/runs/split/server-layers-training.ts',
  'src-enclave/workflows/simulation/{server-child,simulated-pads}.ts',
  'src-main/electron/check-program.ts',
];

export default defineConfig({
  plugins: ['typescript', 'import', 'unicorn', 'promise', 'vitest'],
  jsPlugins: ['./build/lint-rules.ts'],
  categories: { correctness: 'error', suspicious: 'error', perf: 'error' },
  env: { node: true, es2024: true },
  rules: {
    'no-console': 'error',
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
  ignorePatterns: ['node_modules', 'assets', 'tests/fixtures', 'coverage', 'dist', 'dist-cli'],
  overrides: [
    { files: ['tests/golden/**'], rules: { 'vitest/no-disabled-tests': 'off' } },
    { files: ['src-renderer/**'], rules: { 'import/no-unassigned-import': ['error', { allow: ['**/*.css'] }] } },
    { files: ['*.config.ts', 'build/lint-rules.ts'], rules: { 'import/no-default-export': 'off' } },
    {
      files: ['src-*/**'],
      rules: { 'cloister/no-task-literal': 'error', 'cloister/no-bare-rename': 'error', 'cloister/layers': 'error' },
    },
    { files: ['src-*/**'], rules: { 'typescript/no-deprecated': ['error', { allow: deprecatedByOthers }] } },
    { files: ['src-*/**'], rules: { 'cloister/no-literal-failure': 'error' } },
    { files: withoutScreen, rules: { 'cloister/no-literal-failure': 'off' } },
    // The study office's process runs these files too.
    {
      files: ['src-enclave/federation/server/office-*.ts', 'src-enclave/programs/cli/study/study-choices.ts'],
      rules: { 'cloister/no-literal-failure': 'error' },
    },
    { files: ['src-enclave/common/base/rename.ts'], rules: { 'cloister/no-bare-rename': 'off' } },
    {
      files: ['src-enclave/ml/tasks/**', 'src-enclave/common/schemas/tasks/**'],
      rules: { 'cloister/no-task-literal': 'off' },
    },
  ],
});
