// Builds the native menu bar from the contract's menu table. It is visible only on macOS. Elsewhere the title bar draws the menus and the
// page handles the keyboard, so the hidden native menu registers only the shortcuts that must work when the page does not.

import type { MenuItemConstructorOptions } from 'electron';
import { menus, type MenuAction, type MenuEntry } from '../contract/menu.ts';
import type { Messages } from './messages.ts';

type MenuBarOptions = {
  readonly words: Messages;
  readonly isMac: boolean;
  readonly hasDevTools: boolean;
  readonly onAction: (action: MenuAction) => void;
};

/** The actions that the main process handles itself, so that they work even if the page has hung. */
const ownActions: ReadonlySet<MenuAction> = new Set(['close-window', 'quit']);

/**
 * Converts a shortcut to an Electron accelerator. Returns null for a single letter, which text fields could otherwise no longer receive.
 */
function accelerator(shortcut: string | null): string | null {
  if (shortcut === null || shortcut.length === 1) return null;
  return shortcut.replace('Mod', 'CommandOrControl').replace('+=', '+Plus');
}

function item(entry: MenuEntry, { words, isMac, onAction }: MenuBarOptions): MenuItemConstructorOptions {
  switch (entry.kind) {
    case 'separator':
      return { type: 'separator' };
    case 'role':
      return { role: entry.role, label: words.menu.roles[entry.role] };
    case 'action': {
      const keys = accelerator(entry.shortcut);
      return {
        id: entry.action,
        label: words.menu.actions[entry.action],
        ...(keys === null ? {} : { accelerator: keys }),
        registerAccelerator: isMac || ownActions.has(entry.action),
        click: () => onAction(entry.action),
      };
    }
  }
}

export function menuBar(options: MenuBarOptions): MenuItemConstructorOptions[] {
  const { words, isMac, hasDevTools, onAction } = options;
  const groups: MenuItemConstructorOptions[] = menus.map(({ group, entries }) => ({
    label: words.menu.groups[group],
    submenu: entries.map((entry) => item(entry, options)),
  }));
  const application: MenuItemConstructorOptions = {
    role: 'appMenu',
    submenu: [
      { label: words.menu.actions.about, click: () => onAction('about') },
      { type: 'separator' },
      { role: 'hide' },
      { role: 'hideOthers' },
      { role: 'unhide' },
      { type: 'separator' },
      { label: words.menu.actions.quit, click: () => onAction('quit') },
    ],
  };
  const tools: MenuItemConstructorOptions = { label: 'Development', submenu: [{ role: 'toggleDevTools' }] };
  return [
    ...(isMac ? [application] : []),
    ...groups,
    ...(isMac ? [{ role: 'windowMenu' } as const] : []),
    ...(hasDevTools ? [tools] : []),
  ];
}
