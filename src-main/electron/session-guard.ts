// Locks down an Electron session by denying its pages network access, permissions, devices, navigation, new windows and downloads of
// anything they did not create. This adds to the content security policy and does not replace it.

import { join } from 'node:path';
import { app, shell, type Session, type WebContents } from 'electron';
import { isAllowedDownload, isAllowedNavigation, isAllowedPermission, isAllowedRequest } from './security.ts';

/** A proxy setting that leads nowhere: it points at the discard port, where nothing listens. */
const deadEnd = { mode: 'fixed_servers', proxyRules: 'socks5://127.0.0.1:9', proxyBypassRules: '<-loopback>' } as const;

/**
 * Blocks utility processes from using Chromium's network service. Call it before starting an enclave. A utility process has no session, so
 * its requests use the app-level proxy (see `app.setProxy` in Electron's documentation), which nothing else in Cloister uses.
 */
export const guardUtilityProcesses = async (): Promise<void> => await app.setProxy(deadEnd);

/** Resolves once the session is cut off from the network. Do not load anything before then. */
export async function guardSession(session: Session, hasDevTools: boolean): Promise<void> {
  session.setPermissionRequestHandler((_contents, permission, answer, details) =>
    answer(details.isMainFrame && isAllowedPermission(permission, details.requestingUrl)),
  );
  session.setPermissionCheckHandler((_contents, permission, requestingOrigin) =>
    isAllowedPermission(permission, requestingOrigin),
  );
  session.setDevicePermissionHandler(() => false);
  session.setDisplayMediaRequestHandler(null);
  session.setBluetoothPairingHandler(null);
  session.setSpellCheckerEnabled(false);
  session.webRequest.onBeforeRequest({ urls: ['<all_urls>'] }, ({ url }, answer) =>
    answer({ cancel: !isAllowedRequest(url, hasDevTools) }),
  );
  session.on('will-download', (event, item) => {
    const fileName = item.getFilename();
    if (!isAllowedDownload(item.getURL(), item.getMimeType(), fileName)) {
      event.preventDefault();
      return;
    }
    item.setSaveDialogOptions({ defaultPath: join(app.getPath('downloads'), fileName) });
    item.once('done', (_event, state) => {
      if (state === 'completed') shell.showItemInFolder(item.getSavePath());
    });
  });
  // Traffic that bypasses the request handler, such as WebRTC connections, ends at this unreachable proxy.
  await session.setProxy(deadEnd);
}

/**
 * Blocks navigation, redirects, webviews, new windows and unproxied WebRTC. It is applied to all web contents, including any opened
 * unintentionally.
 */
export function guardContents(contents: WebContents): void {
  contents.on('will-navigate', (event) => {
    if (!isAllowedNavigation(event.url)) event.preventDefault();
  });
  contents.on('will-frame-navigate', (event) => {
    if (!event.isMainFrame || !isAllowedNavigation(event.url)) event.preventDefault();
  });
  contents.on('will-redirect', (event) => event.preventDefault());
  contents.on('will-attach-webview', (event) => event.preventDefault());
  contents.setWindowOpenHandler(() => ({ action: 'deny' }));
  contents.setWebRTCIPHandlingPolicy('disable_non_proxied_udp');
}
