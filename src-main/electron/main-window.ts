// Opens the app's single window, which is sandboxed, context-isolated, served by our own protocol and has no network access. The window
// remembers its position, reloads after a renderer crash, and shows an error page if it soon crashes again. Its owner decides whether it
// may close.

import { BrowserWindow, nativeTheme, screen, session } from 'electron';
import { serveRenderer } from './app-protocol.ts';
import { guardSession } from './session-guard.ts';
import { appOrigin, startUrl } from './security.ts';
import {
  displaysKey,
  minimumSize,
  placeWindow,
  rememberPlace,
  windowPlacesSchema,
  type WindowPlaces,
} from './window-state.ts';
import type { Messages } from './messages.ts';
import { readFileSync, writeFileSync } from 'node:fs';

/** Stores the window's position in a small file in the app's folder. Errors are ignored, because losing the position is harmless. */
function readWindowPlaces(path: string): WindowPlaces {
  try {
    return windowPlacesSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return { places: {} };
  }
}

/** Writes synchronously, because it is called while the window is closing. */
function writeWindowPlaces(path: string, places: WindowPlaces): void {
  try {
    writeFileSync(path, JSON.stringify(places), { mode: 0o600 });
  } catch {
    // The position is lost, which only affects where the next window opens.
  }
}

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

/** The error page shown after the renderer has crashed twice. It has no scripts or styles, so that it cannot crash as well. */
function stoppedPage({ title, text, again }: Messages['windowStopped']): string {
  return `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="color-scheme" content="light dark"><title>Cloister</title></head>
<body>
<main>
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(text)}</p>
<p><a href="${startUrl}">${escapeHtml(again)}</a></p>
<p>CL-APP-001</p>
</main>
</body>
</html>
`;
}

const stoppedUrl = `${appOrigin}/stopped.html`;
const crashWindowMs = 60_000;
const titleBarHeight = 40;

/** The `canvas`, `sidebar` and `text` design tokens of both themes, for the window's background and frame. */
const colours = {
  light: { canvas: '#f4f6f6', sidebar: '#e8eded', text: '#132022' },
  dark: { canvas: '#111718', sidebar: '#0c1112', text: '#e8eeee' },
} as const;

const currentColours = () => (nativeTheme.shouldUseDarkColors ? colours.dark : colours.light);

type MainWindowOptions = {
  readonly rendererFolder: string;
  readonly preloadPath: string;
  readonly placesPath: string;
  readonly iconPath: string;
  readonly hasDevTools: boolean;
  readonly words: () => Messages;
  /** Called when the user closes the window. The window closes only if this returns true. */
  readonly mayClose: () => boolean;
};

export type MainWindow = {
  readonly window: BrowserWindow;
  /** Returns true if the app's page is loaded and responsive, so that it can show a dialog. */
  readonly canAsk: () => boolean;
  readonly bringToFront: () => void;
  readonly rememberPlace: () => void;
  /** Resolves when the page has been painted for the first time. */
  readonly isDrawn: Promise<void>;
};

/**
 * Returns the platform's window frame options. On Linux the page draws its own window buttons, because the native overlay is not available
 * in every version that we support.
 */
function frameOf(platform: string): Electron.BrowserWindowConstructorOptions {
  const { sidebar, text } = currentColours();
  switch (platform) {
    case 'darwin':
      return { titleBarStyle: 'hidden', trafficLightPosition: { x: 14, y: 13 } };
    case 'win32':
      return {
        titleBarStyle: 'hidden',
        titleBarOverlay: { color: sidebar, symbolColor: text, height: titleBarHeight },
      };
    default:
      return { frame: false };
  }
}

const unpaintedMs = 1000;

export function hasNativeFrame(platform: string): boolean {
  return platform === 'darwin' || platform === 'win32';
}

export function openMainWindow(options: MainWindowOptions): MainWindow {
  // A partition without the `persist:` prefix keeps no cache, storage or cookies on disk.
  const pages = session.fromPartition('window', { cache: false });
  const guarded = guardSession(pages, options.hasDevTools);
  serveRenderer(pages, options.rendererFolder, { [stoppedUrl]: () => stoppedPage(options.words().windowStopped) });
  const displays = () => screen.getAllDisplays();
  const place = placeWindow(readWindowPlaces(options.placesPath), displays());
  const window = new BrowserWindow({
    ...place.bounds,
    minWidth: minimumSize.width,
    minHeight: minimumSize.height,
    ...frameOf(process.platform),
    show: false,
    title: 'Cloister',
    icon: options.iconPath,
    backgroundColor: currentColours().canvas,
    autoHideMenuBar: true,
    webPreferences: {
      session: pages,
      preload: options.preloadPath,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webviewTag: false,
      spellcheck: false,
      disableDialogs: true,
      devTools: options.hasDevTools,
    },
  });
  if (place.isMaximised) window.maximize();
  window.on('page-title-updated', (event) => event.preventDefault());
  nativeTheme.on('updated', () => paintFrame(window));

  const remember = (): void => {
    if (window.isDestroyed()) return;
    const current = { bounds: window.getNormalBounds(), isMaximised: window.isMaximized() };
    const places = rememberPlace(readWindowPlaces(options.placesPath), displaysKey(displays()), current);
    writeWindowPlaces(options.placesPath, places);
  };
  window.on('close', (event) => {
    remember();
    if (!options.mayClose()) event.preventDefault();
  });

  const health = watchHealth(window);
  const isDrawn = new Promise<void>((resolve) => {
    window.once('ready-to-show', () => resolve());
    // A hidden window is not always painted, so without this fallback it might never be shown.
    window.webContents.once('did-finish-load', () => setTimeout(resolve, unpaintedMs));
  });
  void guarded.then(() => window.loadURL(startUrl));
  return { window, isDrawn, rememberPlace: remember, canAsk: health, bringToFront: () => bringToFront(window) };
}

function bringToFront(window: BrowserWindow): void {
  if (window.isDestroyed()) return;
  if (window.isMinimized()) window.restore();
  window.show();
  window.focus();
}

function paintFrame(window: BrowserWindow): void {
  if (window.isDestroyed()) return;
  const { canvas, sidebar, text } = currentColours();
  window.setBackgroundColor(canvas);
  if (process.platform === 'win32')
    window.setTitleBarOverlay({ color: sidebar, symbolColor: text, height: titleBarHeight });
}

/**
 * Reloads the page after a crash, or shows a static error page if it crashes again soon afterwards. Returns a function that tells whether
 * the app's page is loaded and responsive.
 */
function watchHealth(window: BrowserWindow): () => boolean {
  let lastCrashMs = Number.NEGATIVE_INFINITY;
  let isUnresponsive = false;
  window.on('unresponsive', () => {
    isUnresponsive = true;
  });
  window.on('responsive', () => {
    isUnresponsive = false;
  });
  const contents = window.webContents;
  contents.on('render-process-gone', (_event, { reason }) => {
    if (reason === 'clean-exit' || window.isDestroyed()) return;
    const nowMs = performance.now();
    const isRepeated = nowMs - lastCrashMs < crashWindowMs;
    lastCrashMs = nowMs;
    isUnresponsive = false;
    void window.loadURL(isRepeated ? stoppedUrl : startUrl);
  });
  return () =>
    !window.isDestroyed() && !contents.isCrashed() && !isUnresponsive && contents.getURL().startsWith(startUrl);
}
