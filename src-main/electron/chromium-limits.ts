// Disables, before Chromium starts, the features that Cloister never uses and that would contact a server or store page content. No crash
// reporter is started anywhere, because crash dumps contain process memory.

import type { App } from 'electron';

const unusedFeatures = [
  'AutofillServerCommunication',
  'MediaRouter',
  'OptimizationHints',
  'SpareRendererForSitePerProcess',
  'Translate',
  'WebBluetooth',
  'WebUSB',
];

const switches: readonly (readonly [name: string, value?: string])[] = [
  ['disable-background-networking'],
  ['disable-breakpad'],
  ['disable-component-update'],
  ['disable-domain-reliability'],
  ['disable-features', unusedFeatures.join(',')],
  ['disable-sync'],
  ['no-pings'],
];

/** Switches that would expose the app's processes to anyone who can launch it with arguments. Electron's fuses block further ones. */
const forbiddenWhenPackaged = [
  'remote-debugging-port',
  'remote-debugging-pipe',
  'remote-allow-origins',
  'js-flags',
  'load-extension',
  'disable-web-security',
  'host-rules',
  'host-resolver-rules',
];

export function limitChromium(app: App): void {
  for (const [name, value] of switches) app.commandLine.appendSwitch(name, value);
  if (app.isPackaged) for (const name of forbiddenWhenPackaged) app.commandLine.removeSwitch(name);
  // A new session downloads a spelling dictionary from Google, even if its spell checker is disabled, unless it has no languages.
  app.on('session-created', (session) => session.setSpellCheckerLanguages([]));
  app.enableSandbox();
}
