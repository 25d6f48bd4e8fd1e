// What holds within an element of a letter's XML, and is as before once the element ends.

export class XmlScopes<Scope extends object> {
  readonly #open: { readonly outer: Scope; readonly end: (() => void) | undefined }[] = [];
  #inner: Scope;

  constructor(outermost: Scope) {
    this.#inner = outermost;
  }

  get inner(): Scope {
    return this.#inner;
  }

  /** For the element that is being opened: it gets a copy. */
  enter(change: Partial<Scope>): Scope {
    return (this.#inner = { ...this.#inner, ...change });
  }

  /** Once an element is opened. @param outer `inner` before that. @param end What is to be done at its end. */
  push(outer: Scope, end: (() => void) | undefined): void {
    this.#open.push({ outer, end });
  }

  /** Ends an element. True where that was the outermost. */
  pop(): boolean {
    const element = this.#open.pop();
    if (element === undefined) return false;
    this.#inner = element.outer;
    element.end?.();
    return this.#open.length === 0;
  }
}
