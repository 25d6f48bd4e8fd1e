// The zoom levels offered in Settings, within the range that the contract allows.

const steps: readonly number[] = [0.5, 0.7, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2, 2.5, 3];

/** Returns the levels including the current one, which the View menu may have set to a value in between. */
export function zoomSteps(now: number): readonly number[] {
  return steps.includes(now) ? steps : [...steps, now].toSorted((a, b) => a - b);
}
