// Manages the Electron app's lifecycle from ready to quit: the services, the single window, and the handling of close, quit, a second
// launch and system log-off. The services start while the window loads, and the window is shown when both are ready.

import { join } from 'node:path';
import { app, Menu, nativeTheme, powerMonitor, powerSaveBlocker, utilityProcess } from 'electron';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { electronFork } from '../../src-enclave/workflows/host/electron-fork.ts';
import type { MenuAction } from '../contract/menu.ts';
import { settingsSchema, type Settings } from '../contract/settings.ts';
import { openAppServices, type AppServices } from '../services/app-services.ts';
import { appFork } from './app-fork.ts';
import { decideAnswer, decideClose, type CloseAction, type CloseReason } from './closing.ts';
import { electronShell } from './electron-shell.ts';
import { platformUpdater } from './platform-updater.ts';
import { serveWindow } from './ipc.ts';
import { openMainWindow, type MainWindow } from './main-window.ts';
import { watchOutOfMemoryExits } from './out-of-memory.ts';
import { menuBar } from './menu-bar.ts';
import { awakeWhile, quitOnSessionEnd } from './power.ts';
import { guardUtilityProcesses, guardContents } from './session-guard.ts';
import { messagesFor, type Messages } from './messages.ts';

/** A fallback time limit for shutdown. The services have their own limits, so it applies only if they overrun them. */
const disposeLimitMs = 20_000;
const isMac = process.platform === 'darwin';

export class CloisterApp {
  readonly #dataRoot: string;
  #services: AppServices | null = null;
  #main: MainWindow | null = null;
  #settings: Settings = settingsSchema.parse({});
  #closeReason: CloseReason = 'close';
  #isShuttingDown = false;
  #hasShutDown = false;

  constructor(root: string) {
    this.#dataRoot = root;
    app.on('web-contents-created', (_event, contents) => guardContents(contents));
    app.on('second-instance', () => this.#main?.bringToFront());
    app.on('activate', () => this.#main?.bringToFront());
    app.on('window-all-closed', () => {});
    app.on('before-quit', (event) => {
      if (this.#hasShutDown) return;
      event.preventDefault();
      this.#requestEnd('quit');
    });
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => void this.#shutDown());
  }

  /** Call once the app is ready. Throws what openAppServices throws. */
  async open(): Promise<void> {
    const opening = guardUtilityProcesses().then(() =>
      openAppServices({ shell: this.#shell(), dataRoot: this.#dataRoot }),
    );
    serveWindow(() => this.#main?.window ?? null, opening);
    const hasDevTools = !app.isPackaged;
    const main = openMainWindow({
      rendererFolder: join(import.meta.dirname, 'renderer'),
      preloadPath: join(import.meta.dirname, 'preload.cjs'),
      placesPath: join(dataFolders(this.#dataRoot).app, 'window.json'),
      iconPath: assetPath('brand', 'icon-512.png'),
      hasDevTools,
      words: () => this.#words(),
      mayClose: () => {
        if (!this.#isShuttingDown) this.#requestEnd('close');
        return this.#isShuttingDown;
      },
    });
    this.#main = main;
    const hasActiveRun = (): boolean => this.#services?.hasActiveRun() === true;
    quitOnSessionEnd({
      monitor: powerMonitor,
      window: main.window,
      hasActiveRun,
      leave: () => void this.#shutDown(),
    });
    const services = await opening;
    this.#services = services;
    const adjustAwake = awakeWhile(powerSaveBlocker, hasActiveRun);
    // A notification can be emitted before the services have recorded the change, so the check is deferred.
    services.listen(() => queueMicrotask(adjustAwake));
    this.#apply(services.settings());
    services.onSettings((settings) => this.#apply(settings));
    await main.isDrawn;
    if (!this.#isShuttingDown) main.bringToFront();
  }

  #words(): Messages {
    return messagesFor(this.#settings.language, systemLocale());
  }

  #shell() {
    return electronShell({
      fork: appFork(electronFork(utilityProcess, watchOutOfMemoryExits(app))),
      enclaveModule: join(import.meta.dirname, 'enclave.js'),
      hospitalModule: join(import.meta.dirname, 'hospital.js'),
      acceleratorModule: join(import.meta.dirname, 'accelerator.js'),
      probeModule: join(import.meta.dirname, 'probe.js'),
      locale: systemLocale(),
      words: () => this.#words(),
      window: () => this.#main?.window ?? null,
      bringToFront: () => this.#main?.bringToFront(),
      requestQuit: () => this.#requestEnd('quit'),
      proxyLogin: async () => (await this.#services?.proxyLogin()) ?? null,
      updater: platformUpdater((then) => void this.#shutDown(then)),
      answerClose: (answer) => this.#perform(decideAnswer(answer)),
    });
  }

  #apply(settings: Settings): void {
    const isFirst = Menu.getApplicationMenu() === null;
    const hasNewLanguage = settings.language !== this.#settings.language;
    this.#settings = settings;
    nativeTheme.themeSource = settings.theme;
    this.#main?.window.webContents.setZoomFactor(settings.zoom);
    if (!isFirst && !hasNewLanguage) return;
    const entries = menuBar({
      words: this.#words(),
      isMac,
      hasDevTools: !app.isPackaged,
      onAction: (action) => this.#choose(action),
    });
    Menu.setApplicationMenu(Menu.buildFromTemplate(entries));
  }

  #choose(action: MenuAction): void {
    switch (action) {
      case 'close-window':
        this.#main?.window.close();
        break;
      case 'quit':
        this.#requestEnd('quit');
        break;
      default:
        this.#main?.bringToFront();
        this.#services?.emitMenu(action);
    }
  }

  #requestEnd(reason: CloseReason): void {
    if (this.#isShuttingDown) return;
    this.#closeReason = reason;
    this.#perform(
      decideClose(reason, {
        hasActiveRun: this.#services?.hasActiveRun() === true,
        preference: this.#settings.onCloseDuringRun,
        isMac,
        canAsk: this.#main?.canAsk() === true,
      }),
    );
  }

  #perform(action: CloseAction): void {
    switch (action) {
      case 'ask':
        this.#main?.bringToFront();
        this.#services?.requestClose(this.#closeReason);
        break;
      case 'hide':
        this.#main?.window.hide();
        break;
      case 'leave':
        void this.#shutDown();
        break;
      case 'stay':
        break;
    }
  }

  /**
   * Journals the running work, stops the enclave and quits, within a time limit even if the services hang.
   * @param end Ends the process once the services have stopped. The default quits the app.
   */
  async #shutDown(end: () => void = () => app.quit()): Promise<void> {
    if (this.#isShuttingDown) return;
    this.#isShuttingDown = true;
    this.#main?.rememberPlace();
    this.#main?.window.hide();
    const limit = setTimeout(() => app.exit(1), disposeLimitMs);
    try {
      await this.#services?.dispose();
    } finally {
      clearTimeout(limit);
      this.#hasShutDown = true;
      end();
    }
  }
}

/** Returns the system locale as a valid BCP 47 tag. Some systems report an invalid one, such as `C`. */
function systemLocale(): string {
  const isLocale = (text: string): boolean => {
    try {
      return Intl.getCanonicalLocales(text).length === 1;
    } catch {
      return false;
    }
  };
  return [...app.getPreferredSystemLanguages(), app.getLocale()].find(isLocale) ?? 'en';
}
