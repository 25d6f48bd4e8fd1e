// A stack of parser state for a document's XML. State that is changed within an element is restored when the element ends.

export class XmlScopes<Scope extends object> {
  readonly #open: { readonly outer: Scope; readonly end: (() => void) | undefined }[] = [];
  #inner: Scope;

  constructor(outermost: Scope) {
    this.#inner = outermost;
  }

  get inner(): Scope {
    return this.#inner;
  }

  /** Gives the element that is being opened a copy of the scope with these changes. */
  enter(change: Partial<Scope>): Scope {
    return (this.#inner = { ...this.#inner, ...change });
  }

  /**
   * Records an element after it has been opened.
   * @param outer The value of `inner` before the element was opened.
   * @param end The action to run when the element closes.
   */
  push(outer: Scope, end: (() => void) | undefined): void {
    this.#open.push({ outer, end });
  }

  /** Closes the current element. Returns true if it was the outermost one. */
  pop(): boolean {
    const element = this.#open.pop();
    if (element === undefined) return false;
    this.#inner = element.outer;
    element.end?.();
    return this.#open.length === 0;
  }
}
