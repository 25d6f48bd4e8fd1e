// The interface that the services need from their host: Electron's main process, or the Node process of the browser shell. The services
// import neither directly.

import type { Fork } from '../../src-enclave/workflows/host/enclave-process.ts';
import type { AppInfo } from '../contract/app-contract.ts';
import type { Updater } from './updates/updater.ts';

export type Shell = {
  /** The fields of `app.info` that the services cannot determine themselves. */
  readonly info: Pick<AppInfo, 'shell' | 'locale' | 'isPackaged' | 'versions' | 'hasNativeFrame'>;
  readonly fork: Fork;
  readonly enclaveModule: string;
  readonly hospitalModule: string;
  readonly acceleratorModule: string;
  /** The entry point of the GPU probe. If it is absent, the GPU is not probed. */
  readonly probeModule?: string;
  /**
   * Returns the system's proxy URL for a server, or an empty string if there is none. If this is null, proxies come from environment
   * variables.
   */
  readonly proxyOf: ((server: string) => Promise<string>) | null;
  readonly fetch: typeof fetch;
  /** Asks the user for a model's path. Returns null if the user cancels or the shell has no dialogs. */
  readonly chooseModel: (kind: 'folder' | 'gguf') => Promise<string | null>;
  /** Asks the user for a pad book's folder. Returns null if the user cancels or the shell has no dialogs. */
  readonly choosePad: () => Promise<string | null>;
  /** Asks the user for a folder created by `cloister study`. Returns null if the user cancels or the shell has no dialogs. */
  readonly chooseStudyFolder: () => Promise<string | null>;
  readonly chooseBackup: () => Promise<string | null>;
  /** Asks the user for an invitation file. Returns null if the user cancels or the shell has no dialogs. */
  readonly chooseInvitation: () => Promise<string | null>;
  readonly chooseTable: () => Promise<string | null>;
  /** Asks the user for the file or folder to import a dataset from. */
  readonly chooseSource: (kind: 'file' | 'folder') => Promise<string | null>;
  /**
   * Asks the user for a folder to save in, and returns null if the user cancels. The browser shell returns one of its own.
   * Pad books are never downloaded, so they stay there.
   */
  readonly chooseSaveFolder: (use?: 'pads') => Promise<string | null>;
  /**
   * Hands a saved file or folder to the user. Electron shows it in its folder, and the browser shell returns a ticket to download it.
   * @param onDeleted Called when that ticket is no longer valid.
   */
  readonly deliver: (path: string, onDeleted?: () => void) => string | undefined;
  /** Prints an HTML page to a PDF file. Null if the shell cannot print. */
  readonly printToPdf: ((html: string, path: string) => Promise<void>) | null;
  /** Returns true if the app's window has focus, which makes a system notification redundant. Absent if the shell cannot tell. */
  readonly isFocused?: () => boolean;
  /** Shows one of two fixed system notifications, which contain no user content. */
  readonly notify: (what: 'run-finished' | 'run-needs-attention' | 'study-offered') => void;
  /** Adds the app to the user's login items, or removes it. Absent in the browser shell, which does not offer the setting. */
  readonly setStartAtLogin?: (isOn: boolean) => Promise<void>;
  /** Installs updates. Null if the shell is updated by other means. */
  readonly updater: Updater | null;
  readonly secrets: {
    /** Resolves to true if the system keystore encrypts secrets. Otherwise, only file permissions protect them. */
    readonly isEncrypted: () => Promise<boolean>;
    readonly protect: (text: string) => Promise<Uint8Array>;
    readonly reveal: (bytes: Uint8Array) => Promise<string>;
  };
  /** Controls the Electron window. Null in the browser shell. */
  readonly window: {
    setTitle(title: string, isSimulated: boolean): void;
    minimise(): void;
    toggleMaximised(): void;
    close(): void;
    quit(): void;
    answerClose(answer: 'background' | 'pause' | 'cancel', isRemembered: boolean): void;
  } | null;
};
