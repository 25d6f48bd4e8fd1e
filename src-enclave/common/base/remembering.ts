// Saves repeated work on texts. The memory is held only weakly, so the next full garbage collection drops it like any other text that is no
// longer in use, and a withdrawal has nothing to erase.

/** Several chunks of a prediction fit, so a text's results last from its encoding until its passage is found. */
const maxCharacters = 2 ** 19;
const maxResults = 2 ** 13;

type Memory<Result> = { readonly results: Map<string, Result>; characters: number };

/** Returns a function that works like `compute`, which must be pure, but reuses its recent results. Callers must not change them. */
export function remembering<Result extends object>(compute: (text: string) => Result): (text: string) => Result {
  let held: WeakRef<Memory<Result>> | undefined;
  return (text) => {
    let memory = held?.deref();
    const known = memory?.results.get(text);
    if (known !== undefined) return known;
    if (memory === undefined || memory.characters > maxCharacters || memory.results.size >= maxResults) {
      memory = { results: new Map(), characters: 0 };
      held = new WeakRef(memory);
    }
    const result = compute(text);
    memory.results.set(text, result);
    memory.characters += text.length;
    return result;
  };
}
