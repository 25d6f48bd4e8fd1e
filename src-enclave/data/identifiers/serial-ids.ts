// Tells serial IDs, such as 101-01-0001 for a study, a site and a subject, from national numbers of the same format. The last four digits
// of national numbers are spread evenly over all values. Those of serial IDs count up, or lie close together if the rows are in another order.

const format = /^(\D*\d{1,4})(?:[-/ ](\d{1,4}))?[-/ ](\d{4})(?!\d)/;
const counterValues = 10_000;
/** A series counts up if at least this share of its IDs directly follows the previous one. */
const minSuccessorShare = 0.9;
/** Counters lie close together if they span at most this share of all values, and random ones would do so with at most `maxChance`. */
const maxSpan = 0.5;
const maxChance = 0.001;

/** The IDs that share their first group. Each series is judged alone, so that a national number among serial IDs is still found. */
class Series {
  readonly #seen = new Set<number>();
  readonly #lastBySite = new Map<number, number>();
  #successors = 0;
  #lowest = counterValues;
  #highest = 0;

  add(site: number, counter: number, previousInFile: number | null): void {
    const key = site * counterValues + counter;
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    if ([previousInFile, this.#lastBySite.get(site)].includes(counter - 1)) this.#successors++;
    this.#lastBySite.set(site, counter);
    this.#lowest = Math.min(this.#lowest, counter);
    this.#highest = Math.max(this.#highest, counter);
  }

  get isSerial(): boolean {
    const count = this.#seen.size;
    if (this.#successors >= minSuccessorShare * count) return true;
    const span = (this.#highest - this.#lowest + 1) / counterValues;
    const chanceOfSpan = count * span ** (count - 1);
    const chanceOfLowValues = (this.#highest / counterValues) ** count;
    return span <= maxSpan && Math.min(chanceOfSpan, chanceOfLowValues) <= maxChance;
  }
}

export class SerialIds {
  readonly #series = new Map<string, Series>();
  #previous: number | null = null;
  #hasLowCounter = false;

  /** Adds the next ID of the file. Returns false, and ignores the ID, if it has another format. */
  add(id: string): boolean {
    const [, first, site = 0, counter] = format.exec(id) ?? [];
    if (first === undefined) return false;
    const series = this.#series.get(first) ?? new Series();
    this.#series.set(first, series);
    series.add(Number(site), Number(counter), this.#previous);
    this.#previous = Number(counter);
    this.#hasLowCounter ||= Number(counter) < 100;
    return true;
  }

  /** True once an ID has ended in a number below 100. Years and a hospital's phone numbers also lie close together, but higher. */
  get hasLowCounter(): boolean {
    return this.#hasLowCounter;
  }

  get areAllSerial(): boolean {
    return [...this.#series.values()].every(({ isSerial }) => isSerial);
  }
}
