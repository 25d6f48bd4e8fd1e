// Opens the system's file and folder dialogs, each kind in the folder where it was last used; Electron 43 and newer would otherwise start
// in Downloads every time. These folders are remembered only in memory.

import { dirname } from 'node:path';
import type { OpenDialogOptions, OpenDialogReturnValue } from 'electron';

type Choice = OpenDialogOptions & { readonly title: string };

/**
 * Returns a function that shows a dialog and resolves to the chosen path, or to null if the user cancels.
 * @param show Opens a dialog over the current window.
 */
export function fileDialogs(
  show: (options: OpenDialogOptions) => Promise<OpenDialogReturnValue>,
): (kind: string, options: Choice) => Promise<string | null> {
  const places = new Map<string, string>();
  return async (kind, options) => {
    const place = places.get(kind);
    const { canceled, filePaths } = await show({ ...options, ...(place === undefined ? {} : { defaultPath: place }) });
    const [path] = filePaths;
    if (canceled || path === undefined) return null;
    places.set(kind, options.properties?.includes('openDirectory') === true ? path : dirname(path));
    return path;
  };
}
