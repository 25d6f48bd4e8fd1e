// Chooses axis ticks: steps of 1, 2, 2.5 or 5 times a power of ten for values, and integers for training rounds.

const steps = [1, 2, 2.5, 5, 10] as const;

/** Returns the smallest round-number step that divides the span into at most `mostCount` intervals. */
function niceStep(span: number, mostCount: number): number {
  if (!(span > 0)) return 1;
  const rough = span / Math.max(1, mostCount);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = steps.find((candidate) => candidate * power >= rough * (1 - 1e-9)) ?? 10;
  return step * power;
}

/** Returns round-number ticks within the range. */
export function niceTicks(min: number, max: number, mostCount: number): readonly number[] {
  const step = niceStep(max - min, mostCount);
  return multiples(min, max, step);
}

const roundSteps = [1, 2, 3, 4, 5, 6, 10, 12, 15, 20, 25, 30, 40, 50, 60, 100, 125, 150, 200, 250, 500] as const;

/** Returns integer ticks for training rounds. The last round is always included, and a step that divides the range evenly is preferred. */
export function roundTicks(min: number, max: number, mostCount: number): readonly number[] {
  const rough = (max - min) / Math.max(1, mostCount);
  const enough = roundSteps.filter((step) => step >= rough);
  const even = enough.find((step) => step <= Math.max(1, rough) * 2 && (max - min) % step === 0);
  const step = even ?? enough[0] ?? niceStep(max - min, mostCount);
  const ticks = multiples(min, max, step);
  const last = ticks.at(-1);
  if (last === undefined || last === max) return ticks;
  // The last regular tick is dropped if its label would touch that of the last round.
  const kept = max - last < step * 0.75 ? ticks.slice(0, -1) : ticks;
  return [...kept, max];
}

/** Returns the number of decimals needed to show a tick exactly, so that adjacent ticks never look the same. */
export function decimalsOf(tick: number, least = 0): number {
  const decimals = Number(tick.toPrecision(9)).toString().split('.')[1]?.length ?? 0;
  return Math.max(least, decimals);
}

/** Returns a non-empty range that contains the values and ends on round numbers. */
export function niceRange(min: number, max: number, mostCount: number): readonly [number, number] {
  const step = niceStep(max - min || Math.abs(max) || 1, mostCount);
  // A single value is centred in the range.
  if (min === max) return [clean(min - step, step), clean(max + step, step)];
  return [clean(Math.floor(min / step + 1e-9) * step, step), clean(Math.ceil(max / step - 1e-9) * step, step)];
}

function multiples(min: number, max: number, step: number): readonly number[] {
  const first = Math.ceil(min / step - 1e-9);
  const last = Math.floor(max / step + 1e-9);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => clean((first + index) * step, step));
}

/** Removes floating-point error, so that 0.1 + 0.2 appears as 0.3 on an axis. */
function clean(value: number, step: number): number {
  const digits = Math.max(0, 2 - Math.floor(Math.log10(step)));
  return Number(value.toFixed(Math.min(digits, 12)));
}
