import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { failureReporter } from './tests/runner/vitest-reporter.ts';

/** The programs that tests start compile our code once, not each time. */
const env = {
  NODE_COMPILE_CACHE: join(import.meta.dirname, 'node_modules/.cache/compile'),
  // A worker writes thousands of cache files when it ends, which on Windows can take longer than Vitest waits. Stripped types stay cached.
  ...(process.platform === 'win32' && { NODE_DISABLE_COMPILE_CACHE: '1' }),
};

/** Files run one after the other in a process that has loaded the sources already: each puts back what it changes. */
const shared = {
  pool: 'forks',
  isolate: false,
  // A larger heap is collected less often, and code that a later file needs again stays compiled.
  execArgv: ['--min-semi-space-size=32', '--initial-old-space-size=512', '--no-flush-bytecode'],
  unstubEnvs: true,
  unstubGlobals: true,
  setupFiles: ['tests/support/setup.ts'],
};

/** Node loads the sources as it does for users. Vite's module runner would turn every use of an import into a call of a getter. */
const native = {
  ...shared,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: ['tests/support/source-loader.ts', ...shared.setupFiles],
};

const patient = {
  env,
  // Two at a time share the cores of a slow computer.
  testTimeout: 480_000,
  hookTimeout: 240_000,
  // On a computer with other work, a second is nothing.
  expect: { poll: { timeout: 30_000 } },
};

/** A test file's suffix selects its suite (docs/developing.md#run-tests). Files without one of these suffixes run in `npm test`. */
const filesOf = (...suffixes: readonly string[]): string[] => suffixes.map((suffix) => `tests/**/*.${suffix}.test.ts`);

/** Runs the longest tests first, so that no core waits at the end. Projects stay together, because each needs new workers. */
class StudiesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ project, moduleId }: TestSpecification): number => {
      if (project.name !== 'studies') return 2;
      return moduleId.includes('/tests/processes/') ? 0 : 1;
    };
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

/** The scripts in `.ci` name the file from which they count the results. */
const jsonReport = process.env['CLOISTER_TEST_REPORT'];

export default defineConfig({
  test: {
    maxWorkers: '100%',
    reporters: ['default', failureReporter, ...(jsonReport === undefined ? [] : ['json'])],
    ...(jsonReport !== undefined && { outputFile: jsonReport }),
    tags: [{ name: 'release', description: 'A further variant in a study file, which only .ci/release runs.' }],
    sequence: { sequencer: StudiesFirst },
    projects: [
      {
        test: {
          name: 'unit',
          include: ['tests/**/*.test.ts'],
          exclude: ['tests/golden/**', 'tests/e2e/**', ...filesOf('vite', 'slow', 'study', 'release', 'soak')],
          ...patient,
          ...native,
        },
      },
      { test: { name: 'unit-vite', include: filesOf('vite'), ...patient, ...shared } },
      { test: { name: 'slow', include: filesOf('slow'), ...patient, ...native } },
      { test: { name: 'studies', include: filesOf('study'), ...patient, ...native } },
      { test: { name: 'release', include: filesOf('release'), ...patient, ...native } },
      {
        test: {
          name: 'soak',
          include: [
            ...filesOf('soak'),
            'tests/common/notes/statements.test.ts',
            'tests/security/attestation/robustness.slow.test.ts',
            'tests/security/channel/{pad-marks,transfers}.test.ts',
            'tests/security/channel/pad-faults.slow.test.ts',
            'tests/programs/cli/end-to-end-resume.release.test.ts',
            'tests/programs/desktop/large-run.study.test.ts',
            'tests/data/readers/annotation-forms.slow.test.ts',
            'tests/data/readers/parquet.slow.test.ts',
            'tests/data/registry/{additions,consent-sequences,restore-sequences}.slow.test.ts',
            'tests/data/readers/documents/any-markup.test.ts',
            'tests/ml/engine/wasm/kernels.study.test.ts',
            'tests/federation/{frames,schedule-properties.slow}.test.ts',
            'tests/security/ledger/crash.study.test.ts',
            'tests/security/ledger/killed-writer.study.test.ts',
            'tests/security/ledger/tampering.slow.test.ts',
            'tests/processes/chaos.release.test.ts',
            'tests/processes/pairwise-studies.release.test.ts',
            'tests/processes/promises.study.test.ts',
            'tests/processes/simulation.release.test.ts',
            'tests/processes/study-account.study.test.ts',
            'tests/security/secagg/secure-sum.test.ts',
            'tests/workflows/simulation/hostile-hospital.test.ts',
            'tests/ml/tasks/multi-label/forms-property.slow.test.ts',
          ],
          ...patient,
          env: { ...env, CLOISTER_SOAK: '1' },
          testTimeout: 7_200_000,
          pool: 'forks',
          setupFiles: shared.setupFiles,
        },
      },
      { test: { name: 'golden', include: ['tests/golden/**/*.test.ts'], env, testTimeout: 300_000, ...native } },
    ],
    coverage: { provider: 'v8', include: ['src-*/**/*.ts'] },
  },
});
