// Stores the window's position in a small file in the app's folder. Errors are ignored, because losing the position is harmless.

import { readFileSync, writeFileSync } from 'node:fs';
import { windowPlacesSchema, type WindowPlaces } from './window-state.ts';

export function readWindowPlaces(path: string): WindowPlaces {
  try {
    return windowPlacesSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return { places: {} };
  }
}

/** Writes synchronously, because it is called while the window is closing. */
export function writeWindowPlaces(path: string, places: WindowPlaces): void {
  try {
    writeFileSync(path, JSON.stringify(places), { mode: 0o600 });
  } catch {
    // The position is lost, which only affects where the next window opens.
  }
}
