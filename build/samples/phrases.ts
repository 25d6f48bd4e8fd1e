// The notation of phrases/*.txt. `[name]` begins a list, one entry a line; `[name: a, b]` one whose entries have fields, parted by `;;`.
// `<name>` is a field or an entry of that list, the same throughout one text, and `<Name>` the same with a capital.
// `{a|b}` is one of the two and `{2..5}` a number. Braces around a field that the text does not have stand for nothing.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { Random } from '../../src-enclave/common/base/random.ts';

type List = { readonly fields: readonly string[]; readonly entries: string[] };
export type Phrases = ReadonlyMap<string, List>;

/** A list of a later file takes the place of an earlier one with its name. */
export function readPhrases(...files: readonly string[]): Phrases {
  const lists = new Map<string, List>();
  let entries: string[] = [];
  for (const file of files)
    for (const line of readFileSync(join(import.meta.dirname, 'phrases', `${file}.txt`), 'utf8').split('\n')) {
      const [, name, fields] = /^\[(\w+)(?:: (.+))?\]$/.exec(line) ?? [];
      if (name !== undefined) lists.set(name, { fields: fields?.split(', ') ?? [], entries: (entries = []) });
      else if (line !== '' && !line.startsWith('#')) entries.push(line.replaceAll(String.raw`\n`, '\n'));
    }
  return lists;
}

export function oneOf<T>(choices: readonly T[], random: Random): T {
  return expectDefined(choices[random.integer(choices.length)], 'choice');
}

/** One text in the making. */
export class Draft {
  readonly #phrases: Phrases;
  readonly #random: Random;
  readonly #fields = new Map<string, string>();
  readonly #unused = new Map<string, string[]>();

  constructor(phrases: Phrases, random: Random) {
    this.#phrases = phrases;
    this.#random = random;
  }

  /** Gives the text the fields of one entry: the one at `place`, else any. */
  take(name: string, place?: number): this {
    const { fields, entries } = expectDefined(this.#phrases.get(name), name);
    const entry = place === undefined ? oneOf(entries, this.#random) : expectDefined(entries[place], name);
    for (const [at, value] of entry.split(';;').entries())
      if (value.trim() !== '') this.#fields.set(fields[at] ?? name, value.trim());
    return this;
  }

  /** Returns the number of entries in a list. */
  count(name: string): number {
    return expectDefined(this.#phrases.get(name), name).entries.length;
  }

  /** Writes an entry of a list. No entry is repeated until all are used, so a text never affirms and denies the same other finding. */
  draw(name: string): string {
    if (!this.#unused.get(name)?.length)
      this.#unused.set(name, this.#random.shuffle([...expectDefined(this.#phrases.get(name), name).entries]));
    return this.write(expectDefined(this.#unused.get(name)?.pop(), name));
  }

  set(fields: Readonly<Record<string, string>>): this {
    for (const [name, value] of Object.entries(fields)) this.#fields.set(name, value);
    return this;
  }

  write(pattern: string): string {
    const chosen = pattern.replace(/\{([^{}]*)\}/, (_, inner: string) => this.#choose(inner));
    if (chosen !== pattern) return this.write(chosen);
    return pattern.replaceAll(/<(\w+)>/g, (_, written: string) => {
      const name = written.toLowerCase();
      if (!this.#fields.has(name)) this.take(name);
      const text = this.write(expectDefined(this.#fields.get(name), name));
      this.#fields.set(name, text);
      return name === written ? text : text.charAt(0).toUpperCase() + text.slice(1);
    });
  }

  #choose(inner: string): string {
    const [, least, most] = /^(\d+)\.\.(\d+)$/.exec(inner) ?? [];
    if (least !== undefined) return String(Number(least) + this.#random.integer(Number(most) - Number(least) + 1));
    const chosen = oneOf(inner.split('|'), this.#random);
    const names = [...chosen.toLowerCase().matchAll(/<(\w+)>/g)].map(([, name = '']) => name);
    return names.every((name) => this.#fields.has(name) || this.#phrases.has(name)) ? chosen : '';
  }
}
