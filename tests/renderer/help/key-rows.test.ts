// The list of keys is the contract's table of menus, as this platform writes keys.

import { describe, expect, it } from 'vitest';
import { menus } from '../../../src-main/contract/index.ts';
import { keyRows } from '../../../src-renderer/features/help/key-rows.ts';

const keysOf = (rows: ReturnType<typeof keyRows>): readonly string[] => rows.map(({ keys }) => keys);

describe('keyRows', () => {
  it('has one row for each menu entry with a shortcut', () => {
    const withKeys = menus.flatMap(({ entries }) =>
      entries.filter((entry) => entry.kind !== 'separator' && entry.shortcut !== null),
    );
    expect(keyRows(false, false)).toHaveLength(withKeys.length);
  });

  it('uses the platform’s notation for shortcuts', () => {
    expect(keysOf(keyRows(false, false))).toContain('Ctrl+Shift+S');
    expect(keysOf(keyRows(true, false))).toContain('⇧⌘S');
  });

  it('omits shortcuts that the browser reserves', () => {
    expect(keysOf(keyRows(false, true))).not.toContain('Ctrl+W');
    expect(keysOf(keyRows(false, true))).not.toContain('Ctrl+=');
    expect(keysOf(keyRows(false, true))).toContain('F6');
  });

  it('has no two rows with the same group and shortcut', () => {
    const names = keyRows(false, false).map(({ group, keys }) => `${group} ${keys}`);
    expect(new Set(names).size).toBe(names.length);
  });
});
