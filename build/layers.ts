// The layers of the source, and which imports they permit. The lint rule `cloister/layers` enforces them, and
// docs/architecture.md describes them.

import { isBuiltin } from 'node:module';
import { posix } from 'node:path';

/**
 * The folders of src-enclave from the lowest layer to the highest. A file imports from its own folder or from a lower layer. Folders of one
 * layer do not import each other, unless they are written together in braces.
 */
const layers: readonly (readonly string[])[] = [
  ['common/base'],
  ['common/notes'],
  ['common/{wire,ipc,options,schemas,i18n}'],
  ['security/attestation', 'security/privacy', 'security/confinement'],
  ['security/ledger', 'security/storage', 'security/channel'],
  ['security/secagg'],
  ['security/consortium'],
  ['data/{readers,identifiers,rows,forms,import}'],
  ['data/registry'],
  ['ml/tensor'],
  ['ml/engine'],
  ['ml/model', 'ml/aggregation'],
  ['ml/training'],
  ['ml/tasks', 'ml/recipe'],
  ['federation/shared'],
  ['federation/{coordinators,participants,counts}'],
  ['federation/local'],
  ['federation/server', 'federation/flower'],
  ['reports'],
  ['workflows/host'],
  ['workflows/runs'],
  ['workflows/studies', 'workflows/export'],
  ['workflows/simulation'],
  ['programs/support', 'programs/bench'],
  ['programs/hospital'],
  ['programs/simulation'],
  // The server's entry point runs `cloister serve`, and `cloister policy` measures the server's image.
  ['programs/{server,cli}'],
  ['programs/office'],
  ['programs/desktop'],
];

/**
 * The files of src-enclave/migrations, each with the only files that may import it: those that open what it migrates. A migration has the
 * layer of its first opener.
 */
export const openersOf: Readonly<Record<string, readonly string[]>> = {
  'adapter.ts': [
    'ml/model/adapters/adapter-files.ts',
    'workflows/runs/folder/stored-run.ts',
    'workflows/runs/provenance/read-lineage.ts',
    'workflows/runs/release/adapter-facts.ts',
  ],
  'app-run.ts': ['programs/desktop/runs/managed-run.ts'],
  'audit-log.ts': [
    'data/registry/close-releases.ts',
    'data/registry/descendants.ts',
    'data/registry/history/reconcile.ts',
    'data/registry/privacy-account.ts',
  ],
  'checkpoint.ts': ['ml/training/safeguards.ts'],
  'comparison.ts': ['programs/cli/train/compare-settings.ts'],
  'consent-reading.ts': ['data/registry/consent-sources/kept-consent.ts'],
  'consent-register.ts': ['data/registry/consent/look-up.ts', 'data/registry/consent/plan-change.ts'],
  'coordinator.ts': ['federation/server/study-database.ts', 'migrations/simulation.ts'],
  'dataset-readers.ts': ['data/registry/dataset-view.ts', 'data/registry/stored-rows.ts'],
  'dataset-split.ts': ['data/registry/dataset-view.ts', 'programs/desktop/papers/paper-service.ts'],
  'dataset.ts': [
    'data/registry/additions/import-choices.ts',
    'data/registry/additions/table-lineage.ts',
    'data/registry/table/identifying-ids.ts',
    'data/registry/table/table-values.ts',
  ],
  'failure.ts': ['common/schemas/results/unfit-model.ts', 'programs/desktop/runs/run-files.ts'],
  'import-draft.ts': ['data/registry/import-draft.ts'],
  'model-manifest.ts': ['ml/model/store/model-manifest.ts'],
  'office-view.ts': ['common/schemas/results/result-model.ts'],
  'passphrase.ts': ['programs/cli/open-hospital.ts'],
  'patient-hashes.ts': ['data/registry/find-people.ts', 'data/registry/key-spellings.ts'],
  'plan.ts': [
    'workflows/runs/folder/read-plan.ts',
    'workflows/runs/provenance/read-lineage.ts',
    'migrations/run-events.ts',
  ],
  'predictions.ts': ['data/registry/table/row-reasons.ts', 'workflows/runs/table/detail-columns.ts'],
  'recipe.ts': [
    'common/schemas/study/term-rows.ts',
    'reports/journal/facts-of-run.ts',
    'reports/journal/facts-of-study.ts',
  ],
  'run-events.ts': ['reports/read-events.ts'],
  'run-journal.ts': ['workflows/runs/folder/run-state.ts'],
  'run-split.ts': ['workflows/runs/evaluation/run-split.ts'],
  'run.ts': ['workflows/runs/folder/run-folder.ts'],
  'simulation.ts': ['workflows/simulation/simulate.ts'],
  'study-folder.ts': ['workflows/runs/study-folder.ts'],
  'study-results.ts': [
    'reports/journal/facts-of-study.ts',
    'programs/desktop/papers/paper-service.ts',
    'programs/office/office-run.ts',
  ],
  'terms.ts': ['common/schemas/study/valid-terms.ts'],
  'vault.ts': ['security/storage/vault-database.ts'],
};

/** Returns the openers of a migration, or undefined for any other file. */
function openersAt(path: string): readonly string[] | undefined {
  if (posix.dirname(path) !== 'src-enclave/migrations') return undefined;
  return (openersOf[posix.basename(path)] ?? []).map((opener) => `src-enclave/${opener}`);
}

/** Every folder that has a layer. Folders with the same `set` may import each other. */
export const layeredFolders = layers.flatMap((layer, height) =>
  layer.flatMap((set) => {
    const [parent = '', names = ''] = set.split(/[{}]/);
    return names.split(',').map((name) => ({ folder: parent + name, height, set }));
  }),
);

const platformFree = /^src-enclave\/(common\/(?!base\/)|ml\/(tensor|aggregation)\/)/;
const placeOf = (path: string) => layeredFolders.find(({ folder }) => path.startsWith(`src-enclave/${folder}/`));

/**
 * Returns why a file may not import a module, or `undefined` if it may.
 * @param importer The importing file, relative to the repository's root and with forward slashes.
 */
export function refusalOfImport(importer: string, specifier: string): string | undefined {
  const file = openersAt(importer)?.[0] ?? importer;
  if (!specifier.startsWith('.')) {
    if (specifier !== 'electron' && !isBuiltin(specifier)) return undefined;
    if (file.startsWith('src-renderer/'))
      return 'The renderer runs in a sandbox without Node. Ask the main process through src-main/contract.';
    return platformFree.test(file)
      ? 'This folder runs on any platform. Take time, randomness, files and sockets as arguments.'
      : undefined;
  }
  const target = posix.join(posix.dirname(importer), specifier);
  if (openersAt(target)?.includes(importer) === false)
    return 'Only the files that open stored things may import a migration (build/layers.ts). The rest knows one format.';
  if (file.startsWith('src-renderer/'))
    return /^src-(enclave\/|main\/(?!contract\/))/.test(target)
      ? 'The renderer imports only src-main/contract from the other processes.'
      : undefined;
  if (file.startsWith('src-main/'))
    return /^src-(renderer\/|enclave\/(?!common\/|workflows\/host\/))/.test(target)
      ? 'The main process imports only src-enclave/common and src-enclave/workflows/host from the other processes.'
      : undefined;
  if (/^src-(main|renderer)\//.test(target))
    return 'src-enclave imports neither the main process nor the renderer. Share types through src-enclave/common.';
  const [from, to] = [placeOf(file), placeOf(target)];
  if (from === undefined) return 'This folder has no layer. Add it to build/layers.ts.';
  if (to === undefined || to.set === from.set || to.height < from.height) return undefined;
  return `${from.folder} may not import ${to.folder} (build/layers.ts). Move what they share to a lower layer, or take it as an argument.`;
}
