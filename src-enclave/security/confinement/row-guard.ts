// Ensures that a process confines itself before it reads rows. Each of our programs calls `guardRows` when it starts, and the two
// functions that open rows (data/readers/identify-source.ts and registry/stored-rows.ts) call `expectMayReadRows`. A relay keeps its
// network, so it never gets past this check.

let isGuarded = false;

/** From now on, this process cannot open rows until it has called `confine`. */
export function guardRows(): void {
  isGuarded = true;
}

/**
 * Allows this process to read dataset rows. Only `confine` calls this, and `expectConfined` decides whether a failed confinement is
 * acceptable.
 */
export function releaseRows(): void {
  isGuarded = false;
}

export const mayReadRows = (): boolean => !isGuarded;

/**
 * Checks that this process may read dataset rows.
 * @throws TypeError if it called `guardRows` but not yet `confine`, which is a bug in the command.
 */
export function expectMayReadRows(): void {
  if (isGuarded) throw new TypeError('a process must confine itself before it reads rows');
}
