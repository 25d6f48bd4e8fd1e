// The layers of the source, and which imports they permit. The lint rule `cloister/layers` enforces them, and
// docs/explanations/architecture.md describes them.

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
  // The server's entry point runs `cloister serve`, and `cloister policy` measures the server's image.
  ['programs/{server,cli}'],
  ['programs/office'],
  ['programs/desktop'],
];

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
 * @param file The importing file, relative to the repository's root and with forward slashes.
 */
export function refusalOfImport(file: string, specifier: string): string | undefined {
  if (!specifier.startsWith('.')) {
    if (specifier !== 'electron' && !isBuiltin(specifier)) return undefined;
    if (file.startsWith('src-renderer/'))
      return 'The renderer runs in a sandbox without Node. Ask the main process through src-main/contract.';
    return platformFree.test(file)
      ? 'This folder runs on any platform. Take time, randomness, files and sockets as arguments.'
      : undefined;
  }
  const target = posix.join(posix.dirname(file), specifier);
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
