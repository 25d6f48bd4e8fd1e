// Implements `Shell` with Electron. Paths that the user chooses go only to the services, and system notifications and dialogs contain only
// fixed text, never user content.

import { app, dialog, Notification, safeStorage, shell, type BrowserWindow } from 'electron';
import type { Fork } from '../../src-enclave/workflows/host/enclave-process.ts';
import type { ProxyLogin } from '../contract/settings.ts';
import type { Shell } from '../services/shell.ts';
import { fileDialogs } from './file-dialogs.ts';
import { setStartAtLogin } from './login-item.ts';
import { hasNativeFrame } from './main-window.ts';
import { printToPdf } from './print.ts';
import { systemSecrets } from './system-keystore.ts';
import { proxyOf, systemFetch } from './system-network.ts';
import type { Messages } from './messages.ts';

type ElectronShellOptions = {
  readonly fork: Fork;
  readonly enclaveModule: string;
  readonly hospitalModule: string;
  readonly acceleratorModule: string;
  readonly probeModule: string;
  readonly locale: string;
  readonly words: () => Messages;
  /** Returns the main window, or null before it opens and after it closes. */
  readonly window: () => BrowserWindow | null;
  readonly bringToFront: () => void;
  readonly requestQuit: () => void;
  readonly proxyLogin: () => Promise<ProxyLogin | null>;
  readonly updater: Shell['updater'];
  readonly answerClose: (answer: 'background' | 'pause' | 'cancel') => void;
};

export function electronShell(options: ElectronShellOptions): Shell {
  const { fork, enclaveModule, hospitalModule, acceleratorModule, locale, words, window, bringToFront } = options;
  const choose = fileDialogs(async (dialogOptions) => {
    const parent = window();
    return await (parent === null
      ? dialog.showOpenDialog(dialogOptions)
      : dialog.showOpenDialog(parent, dialogOptions));
  });
  return {
    info: {
      shell: 'electron',
      locale,
      isPackaged: app.isPackaged,
      versions: {
        electron: process.versions.electron ?? '',
        chromium: process.versions['chrome'] ?? '',
        node: process.versions.node,
      },
      hasNativeFrame: hasNativeFrame(process.platform),
    },
    fork,
    enclaveModule,
    hospitalModule,
    acceleratorModule,
    probeModule: options.probeModule,
    proxyOf,
    fetch: systemFetch(options.proxyLogin),
    chooseModel: (kind) =>
      choose(
        'model',
        kind === 'folder'
          ? { title: words().chooseFolder, properties: ['openDirectory', 'dontAddToRecent'] }
          : {
              title: words().chooseGguf,
              filters: [{ name: words().ggufFiles, extensions: ['gguf'] }],
              properties: ['openFile', 'dontAddToRecent'],
            },
      ),
    chooseStudyFolder: () =>
      choose('office', { title: words().chooseStudyFolder, properties: ['openDirectory', 'dontAddToRecent'] }),
    chooseBackup: () =>
      choose('backup', { title: words().chooseBackup, properties: ['openDirectory', 'dontAddToRecent'] }),
    choosePad: () => choose('pad', { title: words().choosePad, properties: ['openDirectory', 'dontAddToRecent'] }),
    chooseInvitation: () =>
      choose('invitation', {
        title: words().chooseInvitation,
        filters: [{ name: words().invitationFiles, extensions: ['cloister-study'] }],
        properties: ['openFile', 'dontAddToRecent'],
      }),
    chooseTable: () =>
      choose('data', {
        title: words().chooseTable,
        filters: [
          {
            name: words().tableFiles,
            extensions: [
              'csv',
              'tsv',
              'xlsx',
              'ods',
              'json',
              'jsonl',
              'ndjson',
              'parquet',
              'txt',
              'gz',
              'conll',
              'conllu',
              'xmi',
              'xml',
            ],
          },
        ],
        properties: ['openFile', 'dontAddToRecent'],
      }),
    chooseSource: (kind) =>
      choose('data', {
        title: words().chooseSource,
        properties: [kind === 'folder' ? 'openDirectory' : 'openFile', 'dontAddToRecent'],
      }),
    chooseSaveFolder: () =>
      choose('save', {
        title: words().chooseSaveFolder,
        buttonLabel: words().save,
        properties: ['openDirectory', 'createDirectory', 'dontAddToRecent'],
      }),
    deliver: (path): undefined => {
      shell.showItemInFolder(path);
    },
    printToPdf,
    setStartAtLogin: (isOn) => setStartAtLogin(app, process, isOn),
    isFocused: () => window()?.isFocused() ?? false,
    notify: (what) => {
      if (!Notification.isSupported()) return;
      const notification = new Notification({ title: words().notifications[what], silent: true });
      notification.on('click', bringToFront);
      notification.show();
    },
    updater: options.updater,
    secrets: systemSecrets(safeStorage, process.platform),
    window: {
      setTitle: (title, isSimulated) =>
        window()?.setTitle(
          ['Cloister', title, isSimulated ? 'SIMULATED' : ''].filter((part) => part !== '').join(' — '),
        ),
      minimise: () => window()?.minimize(),
      toggleMaximised: () => {
        const current = window();
        if (current?.isMaximized() === true) current.unmaximize();
        else current?.maximize();
      },
      close: () => window()?.close(),
      quit: options.requestQuit,
      answerClose: options.answerClose,
    },
  };
}
