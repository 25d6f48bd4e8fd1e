import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The programs that tests start compile our code once, not each time. */
const env = { NODE_COMPILE_CACHE: join(import.meta.dirname, 'node_modules/.cache/compile') };

/** Files run one after the other in a process that has loaded the sources already: each puts back what it changes. */
const shared = {
  pool: 'forks',
  isolate: false,
  unstubEnvs: true,
  unstubGlobals: true,
  setupFiles: ['tests/support/setup.ts'],
};

/** Node loads the sources as it does for users. Vite's module runner would turn every use of an import into a call of a getter. */
const native = {
  ...shared,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: ['bin/strip-types.js', ...shared.setupFiles],
};

const patient = {
  env,
  // Two at a time share the cores of a slow computer.
  testTimeout: 240_000,
  hookTimeout: 240_000,
  // On a computer with other work, a second is nothing.
  expect: { poll: { timeout: 30_000 } },
};

/** A test file's suffix selects its suite (docs/guides/testing.md). Files without one of these suffixes run in `npm test`. */
const filesOf = (...suffixes: readonly string[]): string[] => suffixes.map((suffix) => `tests/**/*.${suffix}.test.ts`);

/** CLOISTER_STUDIES selects the `core` or the `release` study tests. Without it, both sets run. */
function selectedStudies(): string[] {
  const selection = process.env['CLOISTER_STUDIES'];
  if (selection === undefined) return filesOf('study', 'release');
  if (selection === 'core') return filesOf('study');
  if (selection === 'release') return filesOf('release');
  throw new Error(`CLOISTER_STUDIES must be "core" or "release", not "${selection}".`);
}

/** What starts processes takes longest: begun last, it would keep the other cores waiting. */
const slowFolders = /\/tests\/(golden|processes|main\/services|programs|workflows\/simulation)\//;

class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const isSlow = ({ moduleId }: TestSpecification): boolean => slowFolders.test(moduleId);
    return [...sorted.filter(isSlow), ...sorted.filter((file) => !isSlow(file))];
  }
}

export default defineConfig({
  test: {
    // Tests of processes wait for each other more than they compute.
    maxWorkers: availableParallelism() + 2,
    sequence: { sequencer: SlowFirst },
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
      { test: { name: 'studies', include: selectedStudies(), ...patient, ...native } },
      {
        test: {
          name: 'soak',
          include: [
            ...filesOf('soak'),
            'tests/security/attestation/robustness.slow.test.ts',
            'tests/security/channel/{pad-marks,transfers}.test.ts',
            'tests/programs/cli/end-to-end-resume.study.test.ts',
            'tests/programs/desktop/large-run.study.test.ts',
            'tests/data/readers/annotation-forms.slow.test.ts',
            'tests/data/readers/documents/any-markup.test.ts',
            'tests/ml/engine/wasm/kernels.study.test.ts',
            'tests/federation/{frames,schedule-properties.slow}.test.ts',
            'tests/security/ledger/crash.study.test.ts',
            'tests/security/ledger/killed-writer.study.test.ts',
            'tests/security/ledger/tampering.slow.test.ts',
            'tests/processes/chaos.release.test.ts',
            'tests/processes/pairwise-studies.study.test.ts',
            'tests/processes/promises.study.test.ts',
            'tests/processes/simulation.study.test.ts',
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
