// The four bundles of the app. Node's are ES modules without code of the renderer; the enclave is bundled apart from
// main, so that neither holds the other's code. File names of entries are fixed: the processes look for each other by them.
//
// Vite is called directly. With electron-vite, the enclave would be another entry of main and share its chunks.

import { dirname, join } from 'node:path';
import react from '@vitejs/plugin-react';
import { mergeConfig, type InlineConfig, type Plugin } from 'vite';
import { releaseDigestOf } from '../src-enclave/common/base/release.ts';

export const rootFolder = dirname(import.meta.dirname);
export const distFolder = join(rootFolder, 'dist');
/** Built here first: an app that runs from `dist` never sees half a build, and a build that fails leaves the last one. */
export const stagingFolder = join(rootFolder, '.cache', `dist-${process.pid}`);

/** The oldest runtimes that the built code must run on: those of Electron 33. */
const nodeTarget = ['es2023', 'node20.18'];
const chromiumTarget = 'chrome130';

const common = {
  root: rootFolder,
  configFile: false,
  envDir: false,
  publicDir: false,
  logLevel: 'warn',
} satisfies InlineConfig;

const define = { bundledReleaseDigest: JSON.stringify(releaseDigestOf(rootFolder)) };

function nodeConfig(entries: Readonly<Record<string, string>>, format: 'es' | 'cjs', plugin: Plugin): InlineConfig {
  return {
    ...common,
    define,
    plugins: [plugin],
    ssr: { noExternal: true, target: 'node' },
    build: {
      ssr: true,
      target: nodeTarget,
      outDir: stagingFolder,
      emptyOutDir: false,
      sourcemap: false,
      minify: false,
      rolldownOptions: {
        input: Object.fromEntries(Object.entries(entries).map(([name, path]) => [name, join(rootFolder, path)])),
        // Those with native parts, and wabt, which asks for `__dirname`.
        external: [/^node:/, 'electron', /^(onnxruntime-node|libsql|koffi|wabt|@napi-rs\/keyring)(\/|$)/],
        output: {
          format,
          entryFileNames: format === 'cjs' ? '[name].cjs' : '[name].js',
          chunkFileNames: `chunk-[name]-[hash].${format === 'cjs' ? 'cjs' : 'mjs'}`,
        },
      },
    },
  };
}

/** CommonJS, because what must be said before Electron is ready is then said in time, whatever loads the app. */
export function mainConfig(plugin: Plugin): InlineConfig {
  return nodeConfig({ main: 'src-main/electron/main.ts' }, 'cjs', plugin);
}

export function browserShellConfig(plugin: Plugin): InlineConfig {
  return nodeConfig({ 'browser-shell': 'src-main/browser-shell/main.ts' }, 'es', plugin);
}

/** Flat, because a program or thread is looked for beside the module that starts it (src-enclave/common/base/source-program.ts). */
const enclavePrograms = {
  enclave: 'src-enclave/programs/desktop/client-enclave.ts',
  hospital: 'src-enclave/programs/hospital/hospital-process.ts',
  accelerator: 'src-enclave/programs/support/accelerator-process.ts',
  office: 'src-enclave/programs/office/office-process.ts',
  'office-link': 'src-enclave/programs/office/office-link-process.ts',
  marks: 'src-enclave/programs/support/marks-process.ts',
  probe: 'src-enclave/programs/support/probe-process.ts',
  'document-worker': 'src-enclave/data/readers/documents/document-worker.ts',
  'row-worker': 'src-enclave/programs/support/row-worker.ts',
  'onnx-worker': 'src-enclave/ml/engine/onnx/worker.ts',
  'wasm-worker': 'src-enclave/ml/engine/wasm/worker.ts',
  'wasm-helper': 'src-enclave/ml/engine/wasm/run/helper.ts',
  'ring-worker': 'src-enclave/ml/engine/shielded/ring-worker.ts',
};

type Program = keyof typeof enclavePrograms;
const entriesOf = (...names: readonly Program[]) =>
  Object.fromEntries(names.map((name) => [name, enclavePrograms[name]]));

export function enclaveConfig(plugin: Plugin): InlineConfig {
  return nodeConfig(enclavePrograms, 'es', plugin);
}

/** The command line with the programs it starts, and others: from one file each, they start in a third of the time. */
export function commandConfig(others: Readonly<Record<string, string>>, folder: string): InlineConfig {
  const commands = {
    cloister: 'src-enclave/programs/cli/main.ts',
    'join-import': 'src-enclave/programs/cli/study/join-import-process.ts',
  };
  const config = nodeConfig({ ...enclavePrograms, ...commands, ...others }, 'es', {
    name: 'none',
  });
  return { ...config, build: { ...config.build, outDir: folder } };
}

/** Tests start hundreds of hospitals. Bundled by itself, that program loads one file instead of the many chunks that it shares with others. */
export function hospitalConfig(folder: string): InlineConfig {
  const config = nodeConfig(entriesOf('hospital'), 'es', { name: 'none' });
  return mergeConfig(config, { logLevel: 'error', build: { outDir: folder } });
}

/**
 * The bundle of a bootable image, whose init process starts `cloister.js`. In the server image that is a program which can only serve. In
 * the full image it is the whole command line, which can serve or join a study.
 */
export function imageConfig(kind: 'server' | 'full', folder: string): InlineConfig {
  const init = 'src-enclave/programs/server/image/guest/init.ts';
  const server = {
    ...entriesOf('onnx-worker', 'wasm-worker', 'wasm-helper'),
    'row-worker': 'src-enclave/programs/server/row-worker.ts',
    cloister: 'src-enclave/programs/server/server-process.ts',
    init,
  };
  const config = kind === 'server' ? nodeConfig(server, 'es', { name: 'none' }) : commandConfig({ init }, folder);
  const rolldownOptions = {
    // These comments would name where the sources lie, and the order of imports would go by where a linked node_modules does.
    experimental: { attachDebugInfo: 'none' },
    // A server imports statically what the command line loads on demand.
    checks: { ineffectiveDynamicImport: false },
    // Only our programs act when they are loaded, so a module whose exports are unused stays out of the measured code.
    treeshake: { moduleSideEffects: (id: string) => (id.includes('src-enclave') ? false : undefined) },
  };
  const alias = kind === 'server' ? [{ find: './catalogues.ts', replacement: './server-catalogues.ts' }] : [];
  return mergeConfig(config, {
    resolve: { preserveSymlinks: true, alias },
    build: { outDir: folder, rolldownOptions },
  });
}

/** A hospital's process with its workers, or the office's process. The app's programs share chunks, so this is built only for inspection. */
export function partyConfig(party: 'hospital' | 'office'): InlineConfig {
  const workers = entriesOf(
    'document-worker',
    'row-worker',
    'onnx-worker',
    'wasm-worker',
    'wasm-helper',
    'ring-worker',
  );
  const entries = party === 'hospital' ? { ...entriesOf('hospital'), ...workers } : entriesOf('office-link');
  return { ...nodeConfig(entries, 'es', { name: 'none' }), logLevel: 'error' };
}

/** A sandboxed preload must be one CommonJS file. */
export function preloadConfig(plugin: Plugin): InlineConfig {
  return nodeConfig({ preload: 'src-main/preload/preload.ts' }, 'cjs', plugin);
}

/** No inline script or style: the content policy forbids them, so no asset is inlined either. */
export function rendererConfig(plugin: Plugin): InlineConfig {
  return {
    ...common,
    root: join(rootFolder, 'src-renderer'),
    base: './',
    plugins: [react(), plugin],
    build: {
      target: chromiumTarget,
      outDir: join(stagingFolder, 'renderer'),
      emptyOutDir: false,
      sourcemap: false,
      assetsInlineLimit: 0,
      modulePreload: { polyfill: false },
      chunkSizeWarningLimit: 2000,
    },
  };
}
