// The types of menu entries: an action or a separator.

export type MenuItem = {
  readonly id: string;
  readonly label: string;
  /** The shortcut in the platform's notation, such as "Ctrl+O" or "⌘O". */
  readonly shortcut?: string;
  readonly isDisabled?: boolean;
  /** Shows a tick, which marks the active option in a group. */
  readonly isSelected?: boolean;
};

export type MenuEntry = MenuItem | { readonly separator: true };

export type MenuList = { readonly id: string; readonly label: string; readonly items: readonly MenuEntry[] };

export function isSeparator(entry: MenuEntry): entry is { readonly separator: true } {
  return 'separator' in entry;
}
