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
  setupFiles: ['tests/support/fixed-seeds.ts'],
};

const patient = {
  env,
  // Two at a time share the cores of a slow computer.
  testTimeout: 240_000,
  hookTimeout: 240_000,
  // On a computer with other work, a second is nothing.
  expect: { poll: { timeout: 30_000 } },
};

/** Whole studies, runs and commands, and other tests that start processes. They are kept out of `npm test`. */
const wholeStudies = [
  'tests/processes/**/*.test.ts',
  'tests/confinement/*.test.ts',
  'tests/cli/{end-to-end-*,whole-*,annotation-cases,chat,chat-responses,data-commands,predict,provenance,retrain,samples,spans}.test.ts',
  'tests/client/{enclave-process,enclave-runs,labelling}.test.ts',
  'tests/cli/{audit,doctor,plausibility,withdrawal-keys}.test.ts',
  'tests/client/{data-withdrawals,folds-if-few,kept-model,label-review,large-run,model-trials,papers,second-labels,trials}.test.ts',
  'tests/engine/shielded/exchanger.test.ts',
  'tests/engine/wasm/kernels.test.ts',
  'tests/ledger/{crash,killed-writer}.test.ts',
  'tests/protocol/recorded-options.test.ts',
  'tests/flower/flower-node.test.ts',
  'tests/federation/linear-sums.test.ts',
  'tests/recipe/three-commands.test.ts',
  'tests/registry/{imports,one-account,run-secrets}.test.ts',
  'tests/server/{image,study-server}.test.ts',
  'tests/main/browser-shell/program.test.ts',
  'tests/main/services/{app-services,office-runs,runs,shielded,study-accelerator,study-cost}.test.ts',
  'tests/released/{earlier-head,interrupted-prediction,interrupted-study,private-adapter,stored-data}.test.ts',
  'tests/runs/{label-descriptions,masked-run,round-budget}.test.ts',
  'tests/simulation/{begin-again,dp-recipe,early-stopping,first-token-pooling,frozen-front,laws,membership,personal-privacy}.test.ts',
];

/**
 * The study tests that `.ci/run` leaves to `.ci/release`. Every other study test runs in `.ci/run`, including new files.
 * Keep at least one study of each training mode out of this list.
 */
const releaseStudies = [
  'tests/cli/{annotation-cases,chat,end-to-end-bad-input,end-to-end-generation,end-to-end-model-hub,retrain,spans,whole-letters}.test.ts',
  'tests/client/{enclave-runs,labelling}.test.ts',
  'tests/engine/shielded/exchanger.test.ts',
  'tests/flower/flower-node.test.ts',
  'tests/main/browser-shell/program.test.ts',
  'tests/main/services/{office-runs,runs,shielded,study-accelerator}.test.ts',
  'tests/processes/{api,approved-software,chaos,chat-study,field-study,join,join-registered,labelling,multi-label}.test.ts',
  'tests/processes/{optimiser-options,pads,registered-data,spans-study,study-in-app,tutorial,tutorial-study}.test.ts',
  'tests/processes/{all-protections,differential-canary,generative-fields,label-forms,taking-turns}.test.ts',
  'tests/runs/{masked-run,round-budget}.test.ts',
  'tests/processes/true-record-events.test.ts',
  'tests/server/image.test.ts',
  'tests/simulation/{begin-again,dp-recipe,early-stopping,membership}.test.ts',
];

/** The unit tests that take several seconds per file. `npm run test:slow` runs them with the golden tests. */
const slowUnits = [
  'tests/**/*in-parallel.test.ts',
  'tests/attestation/robustness.test.ts',
  'tests/base/journal.test.ts',
  'tests/cli/{interrupts,privacy-budget,study-choices,study-cost,threshold,unattested}.test.ts',
  'tests/client/{blank-forms,data-service,dataset-table,form-import,form-review,pads,study-service}.test.ts',
  'tests/data/identifiers/laws.test.ts',
  'tests/data/readers/{annotation-forms,encodings,fhir-servers,hostile-documents,letters}.test.ts',
  'tests/data/readers/{malformed,parquet,tables,tables-as-saved}.test.ts',
  'tests/data/readers/documents/{meaning,xml-embedded}.test.ts',
  'tests/engine/{choose-arithmetic,executors,runtime-thread,telemetry,weight-pieces}.test.ts',
  'tests/engine/shielded/{accelerator,ring-product,shielded-executor,training}.test.ts',
  'tests/engine/wasm/frozen-linears.test.ts',
  'tests/main/start/first-start.test.ts',
  'tests/export/{formats,prompts}.test.ts',
  'tests/federation/{contributors,linear-rounds,masked-steps,schedule-properties,sum-coordinator}.test.ts',
  'tests/flower/masked-steps.test.ts',
  'tests/host/{enclave-host,probes}.test.ts',
  'tests/host/hub/download-model.test.ts',
  'tests/ledger/tampering.test.ts',
  'tests/main/office-policy.test.ts',
  'tests/main/browser-shell/uploads.test.ts',
  'tests/main/services/{audited-settings,installation-report,office-pads,pads}.test.ts',
  'tests/model/cut.test.ts',
  'tests/model/store/model-store.test.ts',
  'tests/model/tokenizer/{gguf-tokenizer,published-forms}.test.ts',
  'tests/registry/{keys-as-shown,malformed-imports,repeated-study,sign-off}.test.ts',
  'tests/report/paper.test.ts',
  'tests/runs/{labelling-description,open-adapter,try-training}.test.ts',
  'tests/server/{counts,split-study}.test.ts',
  'tests/storage/vault.test.ts',
  'tests/tasks/multi-label/forms-property.test.ts',
  'tests/tensor/checkpoints.test.ts',
  'tests/training/{attribution,batch-independence,batch-inputs,constrained,finding-figures}.test.ts',
  'tests/training/{generation,linear-stage,shared-prefix,split-answers,trainer}.test.ts',
  'tests/training/words-in-span.test.ts',
];

const soakOnly = ['tests/image/emulated-study.test.ts', 'tests/processes/pooled-tasks.test.ts'];

/** CLOISTER_STUDIES selects the `core` or the `release` study tests. Without it, both sets run. */
function selectedStudies(): { include: string[]; exclude: string[] } {
  const selection = process.env['CLOISTER_STUDIES'];
  if (selection === undefined) return { include: wholeStudies, exclude: soakOnly };
  if (selection === 'core') return { include: wholeStudies, exclude: [...soakOnly, ...releaseStudies] };
  if (selection === 'release') return { include: releaseStudies, exclude: soakOnly };
  throw new Error(`CLOISTER_STUDIES must be "core" or "release", not "${selection}".`);
}

/** What starts processes takes longest: begun last, it would keep the other cores waiting. */
const slowFolders = /\/tests\/(golden|processes|main\/services|client|simulation|cli)\//;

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
          exclude: ['tests/golden/**', 'tests/e2e/**', ...soakOnly, ...wholeStudies, ...slowUnits],
          ...patient,
          ...shared,
        },
      },
      { test: { name: 'slow', include: slowUnits, ...patient, ...shared } },
      { test: { name: 'studies', ...selectedStudies(), ...patient, ...shared } },
      {
        test: {
          name: 'soak',
          include: [
            ...soakOnly,
            'tests/attestation/robustness.test.ts',
            'tests/channel/transfers.test.ts',
            'tests/cli/end-to-end-resume.test.ts',
            'tests/client/large-run.test.ts',
            'tests/data/readers/annotation-forms.test.ts',
            'tests/data/readers/documents/any-markup.test.ts',
            'tests/engine/wasm/kernels.test.ts',
            'tests/federation/{frames,schedule-properties}.test.ts',
            'tests/ledger/crash.test.ts',
            'tests/ledger/killed-writer.test.ts',
            'tests/ledger/tampering.test.ts',
            'tests/processes/chaos.test.ts',
            'tests/processes/pairwise-studies.test.ts',
            'tests/processes/promises.test.ts',
            'tests/processes/simulation.test.ts',
            'tests/secagg/secure-sum.test.ts',
            'tests/simulation/hostile-hospital.test.ts',
            'tests/tasks/multi-label/forms-property.test.ts',
          ],
          ...patient,
          env: { ...env, CLOISTER_SOAK: '1' },
          testTimeout: 7_200_000,
          pool: 'forks',
          setupFiles: shared.setupFiles,
        },
      },
      { test: { name: 'golden', include: ['tests/golden/**/*.test.ts'], env, testTimeout: 300_000, ...shared } },
    ],
    coverage: { provider: 'v8', include: ['src-*/**/*.ts'] },
  },
});
