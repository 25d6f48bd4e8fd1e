// Implements `Shell` without Electron: there are no dialogs, window or keystore, requests use Node's `fetch`, and the enclave is a Node
// child process. Also locates the product's entry points, in a build or in a source checkout.

import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { failureFor } from '../../src-enclave/common/i18n/failure-messages.ts';
import type { Fork } from '../../src-enclave/workflows/host/enclave-process.ts';
import type { Shell } from '../services/shell.ts';
import type { Downloads } from './downloads.ts';

type Modules = Pick<Shell, 'enclaveModule' | 'hospitalModule' | 'acceleratorModule' | 'probeModule'>;
type ProductFiles = Required<Modules> & { readonly rendererFolder: string };

/** @param moduleFile The path of the running entry file: a bundle in `dist`, or a source file in src-main/browser-shell. */
export function productFiles(moduleFile: string): ProductFiles {
  const folder = dirname(moduleFile);
  if (moduleFile.endsWith('.ts')) {
    const root = join(folder, '../..');
    return {
      enclaveModule: join(root, 'src-enclave', 'programs', 'desktop', 'client-enclave.ts'),
      hospitalModule: join(root, 'src-enclave', 'programs', 'hospital', 'hospital-process.ts'),
      acceleratorModule: join(root, 'src-enclave', 'programs', 'support', 'accelerator-process.ts'),
      probeModule: join(root, 'src-enclave', 'programs', 'support', 'probe-process.ts'),
      rendererFolder: join(root, 'dist', 'renderer'),
    };
  }
  return {
    enclaveModule: join(folder, 'enclave.js'),
    hospitalModule: join(folder, 'hospital.js'),
    acceleratorModule: join(folder, 'accelerator.js'),
    probeModule: join(folder, 'probe.js'),
    rendererFolder: join(folder, 'renderer'),
  };
}

export type BrowserShellOptions = Modules & {
  readonly fork: Fork;
  readonly exportsFolder: string;
  /** Offers saved files to the page. If it is absent, they are only kept in the exports folder. */
  readonly downloads?: Downloads;
};

export function browserShell({ fork, exportsFolder, downloads, ...modules }: BrowserShellOptions): Shell {
  return {
    info: {
      shell: 'browser',
      locale: new Intl.DateTimeFormat().resolvedOptions().locale,
      isPackaged: false,
      versions: { node: process.versions.node },
      // The browser provides the window frame.
      hasNativeFrame: true,
    },
    fork,
    ...modules,
    proxyOf: null,
    fetch: (input, init) => fetch(input, init),
    chooseModel: async () => null,
    choosePad: async () => null,
    chooseStudyFolder: async () => null,
    chooseBackup: async () => null,
    chooseInvitation: async () => null,
    chooseTable: async () => null,
    chooseSource: async () => null,
    chooseSaveFolder: async (use) => {
      const folder = downloads === undefined || use === 'pads' ? exportsFolder : downloads.folder;
      await mkdir(folder, { recursive: true, mode: 0o700 });
      return folder;
    },
    deliver: (path, onDeleted) => downloads?.offer(path, onDeleted),
    printToPdf: null,
    notify: () => {},
    updater: null,
    secrets: fileSecrets,
    window: null,
  };
}

/**
 * The first byte of a secret that is stored unencrypted. The Electron shell uses the same marker, so both shells can share a data folder.
 */
const plainMark = 0;

const fileSecrets: Shell['secrets'] = {
  isEncrypted: async () => false,
  protect: async (text) => Buffer.concat([Buffer.from([plainMark]), Buffer.from(text, 'utf8')]),
  reveal: async (bytes) => {
    if (bytes[0] !== plainMark) throw failureFor('option-invalid', 'hubTokenOfDesktop');
    return Buffer.from(bytes.subarray(1)).toString('utf8');
  },
};
