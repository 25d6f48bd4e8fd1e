// Pure functions that map key presses to the menu table's actions and format shortcuts for display.

import { menus, type MenuAction } from '../../src-main/contract/index.ts';

export type PressedKey = {
  readonly key: string;
  /** The physical key. Unlike `key`, it does not change with Shift: `Period` stays `Period`. */
  readonly code: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly shiftKey: boolean;
  readonly altKey: boolean;
};

const codes: Readonly<Record<string, string>> = { '.': 'Period', ',': 'Comma', '=': 'Equal', '-': 'Minus' };

function matches(shortcut: string, pressed: PressedKey, isMac: boolean): boolean {
  const parts = shortcut.split('+');
  const key = parts.at(-1) ?? '';
  const needsMod = parts.includes('Mod');
  const hasMod = isMac ? pressed.metaKey : pressed.ctrlKey;
  const hasOther = isMac ? pressed.ctrlKey : pressed.metaKey;
  if (needsMod !== hasMod || hasOther || pressed.altKey) return false;
  // Zoom in accepts both + and =, with or without Shift, because + needs Shift on some keyboards.
  if (key === '=' && needsMod) return pressed.key === '+' || pressed.key === '=';
  if (parts.includes('Shift') !== pressed.shiftKey) return false;
  return pressed.key.toUpperCase() === key.toUpperCase() || (needsMod && codes[key] === pressed.code);
}

/**
 * Returns the menu action for a key press, or null if there is none. The system handles the Edit menu's shortcuts and `AppFrame` handles
 * F6. Single-letter shortcuts are ignored while the user is typing.
 */
export function actionOfKey(pressed: PressedKey, isMac: boolean, isTyping: boolean): MenuAction | null {
  for (const { entries } of menus)
    for (const entry of entries) {
      if (entry.kind !== 'action' || entry.shortcut === null || entry.action === 'next-region') continue;
      if (entry.shortcut.length === 1 && isTyping) continue;
      if (matches(entry.shortcut, pressed, isMac)) return entry.action;
    }
  return null;
}

/** Formats a shortcut for a menu: `Mod+Shift+E` becomes `Ctrl+Shift+E`, or `⇧⌘E` on macOS. */
export function shortcutText(shortcut: string, isMac: boolean): string {
  if (!isMac) return shortcut.replace('Mod', 'Ctrl');
  return shortcut.replace('Shift+', '⇧').replace('Mod+', '⌘').replace(/^⌘⇧/, '⇧⌘');
}
