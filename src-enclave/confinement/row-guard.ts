// Ensures that a process confines itself before it reads rows. Each of our programs calls `guardRows` when it starts, and the two
// functions that open rows (data/readers/identify-source.ts and registry/stored-rows.ts) call `expectMayReadRows`. A relay keeps its
// network, so it never gets past this check.

let isGuarded = false;

/** From now on, this process cannot open rows until it has called `confine`. */
export function guardRows(): void {
  isGuarded = true;
}

/** Only `confine` calls this. Whether a failed confinement is acceptable is decided by `expectConfined`. */
export function releaseRows(): void {
  isGuarded = false;
}

export const mayReadRows = (): boolean => !isGuarded;

/** @throws TypeError, because a command that reads rows without confining itself has a bug. */
export function expectMayReadRows(): void {
  if (isGuarded) throw new TypeError('a process must confine itself before it reads rows');
}
