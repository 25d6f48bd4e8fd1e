// The single definition of the menus, shared by the native menu bar, the title bar's menus and the keyboard shortcuts. The labels are in
// src-enclave/common/i18n/en/desktop.ts. `Mod` means Ctrl, or ⌘ on macOS.

export type MenuAction =
  | 'start-simulation'
  | 'new-simulation'
  | 'pause-run'
  | 'resume-run'
  | 'stop-run'
  | 'export-adapter'
  | 'export-report'
  | 'open-settings'
  | 'close-window'
  | 'quit'
  | 'go-home'
  | 'go-studies'
  | 'go-trust'
  | 'go-activity'
  | 'chart-or-table'
  | 'zoom-in'
  | 'zoom-out'
  | 'zoom-reset'
  | 'theme-system'
  | 'theme-light'
  | 'theme-dark'
  | 'next-region'
  | 'search'
  | 'import-dataset'
  | 'open-invitation'
  | 'check-server'
  | 'save-evidence'
  | 'close-gate'
  | 'check-computer'
  | 'show-what-left'
  | 'help'
  | 'error-codes'
  | 'threat-model'
  | 'known-limits'
  | 'about';

/** The Edit menu's commands, which the platform implements itself. */
export type EditRole = 'undo' | 'redo' | 'cut' | 'copy' | 'paste' | 'selectAll';

export type MenuEntry =
  | { readonly kind: 'action'; readonly action: MenuAction; readonly shortcut: string | null }
  | { readonly kind: 'role'; readonly role: EditRole; readonly shortcut: string }
  | { readonly kind: 'separator' };

export type MenuGroup = 'file' | 'edit' | 'run' | 'view' | 'trust' | 'help';

const action = (name: MenuAction, shortcut: string | null = null): MenuEntry => ({
  kind: 'action',
  action: name,
  shortcut,
});
const role = (name: EditRole, shortcut: string): MenuEntry => ({ kind: 'role', role: name, shortcut });
const separator: MenuEntry = { kind: 'separator' };

export const menus: readonly { readonly group: MenuGroup; readonly entries: readonly MenuEntry[] }[] = [
  {
    group: 'file',
    entries: [
      action('import-dataset', 'Mod+O'),
      action('open-invitation', 'Mod+Shift+O'),
      separator,
      action('export-adapter', 'Mod+E'),
      action('export-report', 'Mod+Shift+E'),
      separator,
      action('open-settings', 'Mod+,'),
      separator,
      action('close-window', 'Mod+W'),
      action('quit', 'Mod+Q'),
    ],
  },
  {
    group: 'edit',
    entries: [
      role('undo', 'Mod+Z'),
      role('redo', 'Mod+Shift+Z'),
      separator,
      role('cut', 'Mod+X'),
      role('copy', 'Mod+C'),
      role('paste', 'Mod+V'),
      role('selectAll', 'Mod+A'),
      separator,
      action('search', 'Mod+K'),
    ],
  },
  {
    group: 'run',
    entries: [
      action('start-simulation', 'Mod+Shift+S'),
      action('new-simulation'),
      separator,
      action('pause-run', 'Mod+P'),
      action('resume-run'),
      action('stop-run', 'Mod+Shift+.'),
    ],
  },
  {
    group: 'view',
    entries: [
      action('go-home', 'Mod+1'),
      action('go-studies', 'Mod+2'),
      action('go-trust', 'Mod+3'),
      action('go-activity', 'Mod+4'),
      separator,
      action('chart-or-table', 'T'),
      separator,
      action('zoom-in', 'Mod+='),
      action('zoom-out', 'Mod+-'),
      action('zoom-reset', 'Mod+0'),
      separator,
      action('theme-system'),
      action('theme-light'),
      action('theme-dark'),
      separator,
      action('next-region', 'F6'),
    ],
  },
  {
    group: 'trust',
    entries: [
      action('check-server', 'Mod+Shift+T'),
      action('save-evidence'),
      separator,
      action('check-computer'),
      action('show-what-left'),
      separator,
      action('close-gate', 'Mod+Shift+L'),
    ],
  },
  {
    group: 'help',
    entries: [
      action('help', 'F1'),
      action('error-codes'),
      action('threat-model'),
      action('known-limits'),
      action('about'),
    ],
  },
];

export const menuActions: readonly MenuAction[] = menus.flatMap(({ entries }) =>
  entries.flatMap((entry) => (entry.kind === 'action' ? [entry.action] : [])),
);
