// Builds one kernel as WebAssembly text. A vector here is a pair of four-lane WebAssembly vectors that are always processed alike and
// stored side by side. V8 merges that pattern into single AVX2 instructions (compile.ts).

import { lanes, type Element } from '../sizes.ts';

/** The expressions for a vector's lower and upper half. */
export type Vector = readonly [string, string];

export const int = (value: number): string => `(i32.const ${value})`;
export const get = (name: string): string => `(local.get $${name})`;
export const plus = (a: string, b: string): string => `(i32.add ${a} ${b})`;
export const times = (a: string, b: string): string => `(i32.mul ${a} ${b})`;
export const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);

export const zeros = '(v128.const i32x4 0 0 0 0)';

type LocalType = 'i32' | 'f32' | 'v128';

export class KernelWriter {
  readonly #parameters: string[] = [];
  readonly #locals: LocalType[] = [];
  /** Constants are created once before all loops, because V8 does not hoist them. */
  readonly #constants = new Map<string, string>();
  readonly #lines: string[] = [];
  readonly #memories: readonly string[];

  /** @param memories The memories to import. V8 merges loads and stores only in the first. Frozen matrices are stored in a `bank`. */
  constructor(memories: readonly ('memory' | 'bank')[] = ['memory']) {
    this.#memories = memories;
  }

  /** Declares the kernel's next parameter. */
  parameter(name: string, type: LocalType = 'i32'): string {
    this.#parameters.push(`(param $${name} ${type})`);
    return get(name);
  }

  #declare(type: LocalType): string {
    return get(`local${this.#locals.push(type) - 1}`);
  }

  line(text: string): void {
    this.#lines.push(text);
  }

  /** Evaluates an expression at this point and stores it in a new local. */
  local(type: LocalType, expression: string): string {
    const local = this.#declare(type);
    this.set(local, expression);
    return local;
  }

  set(local: string, expression: string): void {
    this.line(setting(local, expression));
  }

  advance(local: string, by: string): void {
    this.set(local, plus(local, by));
  }

  /**
   * Emits a loop and zeroes the body's vector locals at the end of each iteration. Otherwise V8 treats their halves as live in the next
   * iteration and decides that merging them is not worthwhile (DecideVectorize in src/compiler/turboshaft/wasm-revec-reducer.cc).
   */
  #loop(body: () => void, goesOn: string): void {
    const first = this.#locals.length;
    this.line('(loop');
    body();
    const lasting = new Set(this.#constants.values());
    for (const [place, type] of this.#locals.entries())
      if (place >= first && type === 'v128' && !lasting.has(get(`local${place}`)))
        this.set(get(`local${place}`), zeros);
    this.line(`(br_if 0 ${goesOn}))`);
  }

  /** Repeats the body `count` times. @param count Must be at least 1. */
  repeat(count: string, body: () => void): void {
    const left = this.local('i32', count);
    this.#loop(() => {
      body();
      this.advance(left, int(-1));
    }, left);
  }

  /** Repeats the body, at least once, until it has advanced `pointer` to `end`. This needs no register for a counter. */
  until(pointer: string, end: string, body: () => void): void {
    this.#loop(body, `(i32.ne ${pointer} ${end})`);
  }

  when(condition: string, body: () => void): void {
    this.line(`(if ${condition} (then`);
    body();
    this.line('))');
  }

  vector(half: (index: 0 | 1) => string): Vector {
    return [this.local('v128', half(0)), this.local('v128', half(1))];
  }

  /** Declares a vector that `assign` may change. */
  variable(start: Vector): Vector {
    return this.vector((half) => start[half]);
  }

  assign(variable: Vector, value: Vector): void {
    for (const half of [0, 1] as const) this.set(variable[half], value[half]);
  }

  /** Applies an instruction to both halves. String operands, such as a shift count, are used for both. */
  apply(instruction: string, ...operands: readonly (Vector | string)[]): Vector {
    return this.vector(
      (half) => `(${instruction} ${operands.map((one) => (typeof one === 'string' ? one : one[half])).join(' ')})`,
    );
  }

  /** Returns a vector with the same expression in both halves. */
  twice(expression: string): Vector {
    const local = this.local('v128', expression);
    return [local, local];
  }

  /** Returns a constant vector with this bit pattern in every lane. */
  bits(word: number): Vector {
    const expression = `(i32x4.splat ${int(word)})`;
    const local = this.#constants.get(expression) ?? this.#declare('v128');
    this.#constants.set(expression, local);
    return [local, local];
  }

  number(value: number): Vector {
    return this.bits(bitsOf(value));
  }

  /** Loads a vector and converts it to float32. It may read past the end of a row; those lanes must not be stored or summed. */
  load(address: string, offset = 0, element: Element = 'float32'): Vector {
    if (element === 'float32')
      return this.vector((half) => `(v128.load $memory offset=${offset + 16 * half} ${address})`);
    if (element === 'int16') {
      const integers = this.vector((half) => `(v128.load16x4_s $memory offset=${offset + 8 * half} ${address})`);
      return this.apply('f32x4.convert_i32x4_s', integers);
    }
    const bytes = this.local(
      'v128',
      `(v128.load8x8_${element === 'int8' ? 's' : 'u'} $memory offset=${offset} ${address})`,
    );
    const integers = this.vector((half) => `(i32x4.extend_${half === 0 ? 'low' : 'high'}_i16x8_s ${bytes})`);
    return this.apply('f32x4.convert_i32x4_s', integers);
  }

  /** Loads a vector from the bank, the memory that holds frozen matrices. */
  loadHeld(address: string, offset = 0): Vector {
    return this.vector((half) => `(v128.load $bank offset=${offset + 16 * half} ${address})`);
  }

  /** Loads one word into every lane. */
  loadWord(address: string, offset = 0): Vector {
    return this.twice(`(v128.load32_splat $memory offset=${offset} ${address})`);
  }

  /** Stores the first `count` lanes. */
  store(address: string, offset: number, [lower, upper]: Vector, count = lanes): void {
    if (count === lanes)
      this.line(
        `(v128.store $memory offset=${offset} ${address} ${lower}) (v128.store $memory offset=${offset + 16} ${address} ${upper})`,
      );
    else
      for (const lane of upTo(count))
        this.line(
          `(i32.store $memory offset=${offset + 4 * lane} ${address} (i32x4.extract_lane ${lane % 4} ${lane < 4 ? lower : upper}))`,
        );
  }

  /** Returns the first `count` lanes of `value`, with the remaining lanes taken from `filling`. */
  first(count: number, value: Vector, filling: Vector): Vector {
    if (count === lanes) return value;
    const isKept = this.vector(
      (half) =>
        `(v128.const i32x4 ${upTo(4)
          .map((lane) => (4 * half + lane < count ? -1 : 0))
          .join(' ')})`,
    );
    return this.apply('v128.bitselect', value, filling, isKept);
  }

  /** Returns the text of a module that exports the kernel as `run`. */
  text(): string {
    const locals = this.#locals.map((type, place) => `(local $local${place} ${type})`);
    return `(module
      ${this.#memories.map((name) => `(import "Runner" "${name}" (memory $${name} 1 65536 shared))`).join(' ')}
      (func (export "run") ${this.#parameters.join(' ')} ${locals.join(' ')}
        ${[...this.#constants].map(([expression, local]) => setting(local, expression)).join('\n')}
        ${this.#lines.join('\n')}))`;
  }
}

function setting(local: string, expression: string): string {
  return `${expression} ${local.replace('local.get', 'local.set')}`;
}

export function bitsOf(value: number): number {
  return new Int32Array(Float32Array.of(value).buffer)[0] ?? 0;
}
