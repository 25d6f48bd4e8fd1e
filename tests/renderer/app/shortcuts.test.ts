// Keys of the menu table.

import { describe, expect, it } from 'vitest';
import { menus } from '../../../src-main/contract/index.ts';
import { actionOfKey, shortcutText, type PressedKey } from '../../../src-renderer/app/shortcuts.ts';

const press = (key: string, change: Partial<PressedKey> = {}): PressedKey => ({
  key,
  code: '',
  ctrlKey: false,
  metaKey: false,
  shiftKey: false,
  altKey: false,
  ...change,
});
const control = { ctrlKey: true };

describe('a pressed key', () => {
  it('triggers the menu action with that shortcut', () => {
    expect(actionOfKey(press('e', control), false, false)).toBe('export-adapter');
    expect(actionOfKey(press('E', { ...control, shiftKey: true }), false, false)).toBe('export-report');
    expect(actionOfKey(press('4', control), false, false)).toBe('go-activity');
    expect(actionOfKey(press('F1'), false, true)).toBe('help');
  });

  it('is matched by its physical key when Shift changes the character', () => {
    expect(actionOfKey(press(':', { ...control, shiftKey: true, code: 'Period' }), false, false)).toBe('stop-run');
    expect(actionOfKey(press('+', { ...control, shiftKey: true }), false, false)).toBe('zoom-in');
  });

  it('is not a shortcut while the user is typing, unless a modifier is held', () => {
    expect(actionOfKey(press('t'), false, false)).toBe('chart-or-table');
    expect(actionOfKey(press('t'), false, true)).toBeNull();
    expect(actionOfKey(press('e', control), false, true)).toBe('export-adapter');
  });

  it('needs the command key on macOS', () => {
    expect(actionOfKey(press('e', { metaKey: true }), true, false)).toBe('export-adapter');
    expect(actionOfKey(press('e', control), true, false)).toBeNull();
  });

  it('is ignored with extra modifiers, as are editing shortcuts and F6', () => {
    expect(actionOfKey(press('e', { ...control, altKey: true }), false, false)).toBeNull();
    expect(actionOfKey(press('c', control), false, false)).toBeNull();
    expect(actionOfKey(press('F6'), false, false)).toBeNull();
  });
});

describe('shortcuts in menus', () => {
  it('are unique', () => {
    const shortcuts = menus.flatMap(({ entries }) =>
      entries.flatMap((entry) => (entry.kind !== 'separator' && entry.shortcut !== null ? [entry.shortcut] : [])),
    );
    expect(new Set(shortcuts).size).toBe(shortcuts.length);
  });

  it('use the platform’s notation', () => {
    expect(shortcutText('Mod+Shift+E', false)).toBe('Ctrl+Shift+E');
    expect(shortcutText('Mod+Shift+E', true)).toBe('⇧⌘E');
    expect(shortcutText('T', true)).toBe('T');
  });
});
