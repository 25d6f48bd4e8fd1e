// Builds the title bar's menus and handles the keyboard shortcuts of the same menu table. Handled key presses are withheld from the shell,
// which would otherwise act on them again.

import { useCallback, useEffect } from 'react';
import { menuActions, menus, type EditRole, type MenuAction } from '../../../src-main/contract/index.ts';
import type { MenuEntry } from '../../components/menu-entry.ts';
import { listen } from '../../app/api.ts';
import { usePlace } from '../../app/places.ts';
import { actionOfKey, shortcutText } from '../../app/shortcuts.ts';
import { appStore, useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { isAvailable, performAction } from './perform-action.ts';

/** Implements the "Next region" menu item by simulating a press of F6, which `AppFrame` handles. */
function focusNextRegion(): void {
  const from = document.activeElement ?? document.body;
  from.dispatchEvent(new KeyboardEvent('keydown', { key: 'F6', code: 'F6', bubbles: true, cancelable: true }));
}

const isMenuAction = (text: string): text is MenuAction => menuActions.some((action) => action === text);
const editRoles: readonly EditRole[] = ['undo', 'redo', 'cut', 'copy', 'paste', 'selectAll'];
const isEditRole = (text: string): text is EditRole => editRoles.some((role) => role === text);

/** The actions whose shortcuts are left to the browser, because they control its own window and zoom. */
const ofTheBrowser: ReadonlySet<MenuAction> = new Set(['close-window', 'quit', 'zoom-in', 'zoom-out', 'zoom-reset']);
const notInBrowser: ReadonlySet<MenuAction> = new Set(['close-window', 'quit']);

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || ['INPUT', 'TEXTAREA', 'SELECT'].includes(target.tagName))
  );
}

const isMacKeyboard = (): boolean => appStore.getState().info?.platform === 'darwin';

/** Handles the menu shortcuts and the native menu bar's selections. Call it once, in the frame. */
export function useMenuKeys(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || event.isComposing) return;
      const action = actionOfKey(event, isMacKeyboard(), isTyping(event.target));
      if (action === null) return;
      if (appStore.getState().info?.shell === 'browser' && ofTheBrowser.has(action)) return;
      // On macOS, the native menu bar handles the ⌘ shortcuts.
      if (isMacKeyboard() && appStore.getState().info?.shell === 'electron' && event.metaKey) return;
      // Shortcuts are ignored while a dialog is open.
      if (document.querySelector('[role=dialog], [role=alertdialog]') !== null) return;
      event.preventDefault();
      void performAction(action, focusNextRegion);
    };
    window.addEventListener('keydown', onKey);
    const stop = listen('window.menu', ({ action }) => {
      if (isMenuAction(action)) void performAction(action, focusNextRegion);
    });
    return () => {
      window.removeEventListener('keydown', onKey);
      stop();
    };
  }, []);
}

type TitleMenus = {
  readonly menus: readonly { readonly id: string; readonly label: string; readonly items: readonly MenuEntry[] }[];
  readonly onAction: (id: string) => void;
};

export function useTitleMenus(): TitleMenus {
  const { t } = useTexts();
  const place = usePlace((state) => state.place);
  const runs = useApp((state) => state.runs);
  const studies = useApp((state) => state.studies);
  const theme = useApp(({ settings }) => settings?.settings.theme ?? 'system');
  const shell = useApp(({ info }) => info?.shell ?? 'browser');
  const isMac = useApp(({ info }) => info?.platform === 'darwin');
  const onAction = useCallback((id: string) => {
    if (isMenuAction(id)) void performAction(id, focusNextRegion);
    // The delay lets the menu return the focus to the field first.
    else if (isEditRole(id)) window.setTimeout(() => document.execCommand(id), 50);
  }, []);
  return {
    onAction,
    menus: menus.map(({ group, entries }) => ({
      id: group,
      label: t(`menu.groups.${group}`),
      items: tidy(
        entries.flatMap((entry): readonly MenuEntry[] => {
          if (entry.kind === 'separator') return [{ separator: true }];
          if (entry.kind === 'role')
            return [
              {
                id: entry.role,
                label: t(`menu.roles.${entry.role}`),
                shortcut: shortcutText(entry.shortcut, isMac),
                // The page has no permission to read the clipboard, so pasting works only by keyboard.
                isDisabled: entry.role === 'paste',
              },
            ];
          if (shell === 'browser' && notInBrowser.has(entry.action)) return [];
          return [
            {
              id: entry.action,
              label: t(`menu.actions.${entry.action}`),
              ...(entry.shortcut === null ? {} : { shortcut: shortcutText(entry.shortcut, isMac) }),
              isDisabled: !isAvailable(entry.action, place, runs ?? [], studies ?? []),
              ...(entry.action.startsWith('theme-') ? { isSelected: entry.action === `theme-${theme}` } : {}),
            },
          ];
        }),
      ),
    })),
  };
}

/** Removes leading, trailing and repeated separators. */
function tidy(items: readonly MenuEntry[]): readonly MenuEntry[] {
  const isLine = (item: MenuEntry | undefined): boolean => item === undefined || 'separator' in item;
  return items.filter((item, index) => {
    if (!isLine(item)) return true;
    return index > 0 && !isLine(items[index - 1]) && items.slice(index + 1).some((later) => !isLine(later));
  });
}
