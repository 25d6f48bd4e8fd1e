// Typed calls between processes. A contract is a data structure with one entry per call, and its handlers, client and test double are
// derived from it by mapped types, so no channel name is written twice. The receiving side validates every message in both directions, and
// a `Bridge` supplies the transport for names and JSON values.

import { z } from 'zod';
import type { Phrase, PlainFailure } from '../base/failure.ts';
import { failureSentenceSchema } from '../schemas/results/failure-sentence.ts';

type InvokeCall<Input extends z.ZodType = z.ZodType, Output extends z.ZodType = z.ZodType> = {
  readonly kind: 'invoke';
  readonly input: Input;
  readonly output: Output;
  /** Replaces the dispatcher's limit on the length of the input. */
  readonly maxInputCharacters?: number;
};

/** A notification from the serving side to all listeners. It has no reply. */
type NotifyCall<Payload extends z.ZodType = z.ZodType> = {
  readonly kind: 'notify';
  readonly payload: Payload;
};

export type Contract = Readonly<Record<string, Readonly<Record<string, InvokeCall | NotifyCall>>>>;

export function invoke<Input extends z.ZodType, Output extends z.ZodType>(
  input: Input,
  output: Output,
): InvokeCall<Input, Output> {
  return { kind: 'invoke', input, output };
}

/** Allows a call's input to hold 2,000 labels with their meanings. */
export const withLongInput = <Call extends InvokeCall>(call: Call): Call => ({
  ...call,
  maxInputCharacters: 1_000_000,
});

export function notify<Payload extends z.ZodType>(payload: Payload): NotifyCall<Payload> {
  return { kind: 'notify', payload };
}

type Key<T> = Extract<keyof T, string>;
type Invokes<Group> = { readonly [Name in keyof Group as Group[Name] extends InvokeCall ? Name : never]: Group[Name] };
type InputOf<Call> = Call extends InvokeCall<infer Input> ? z.output<Input> : never;
type OutputOf<Call> = Call extends InvokeCall<z.ZodType, infer Output> ? z.output<Output> : never;
type PayloadOf<Call> = Call extends NotifyCall<infer Payload> ? z.output<Payload> : never;

/** The handlers that the serving side implements. A call with `void` input takes no argument. Thrown errors become failure replies. */
export type Handlers<C extends Contract> = {
  readonly [Group in keyof C]: {
    readonly [Name in keyof Invokes<C[Group]>]: (
      input: InputOf<C[Group][Name]>,
    ) => Promise<OutputOf<C[Group][Name]>> | OutputOf<C[Group][Name]>;
  };
};

/** The calling side's functions, one for each call. They reject with a RemoteFailure. */
export type Client<C extends Contract> = {
  readonly [Group in keyof C]: {
    readonly [Name in keyof Invokes<C[Group]>]: (input: InputOf<C[Group][Name]>) => Promise<OutputOf<C[Group][Name]>>;
  };
};

/** Maps the `group.name` of each notification to its payload type. */
export type Notifications<C extends Contract> = {
  [Group in Key<C>]: {
    [Name in Key<C[Group]> as C[Group][Name] extends NotifyCall ? `${Group}.${Name}` : never]: PayloadOf<
      C[Group][Name]
    >;
  };
}[Key<C>] extends infer Union
  ? {
      [Name in Union extends unknown ? keyof Union : never]: Union extends Record<Name, infer Payload>
        ? Payload
        : never;
    }
  : never;

export type Emit<C extends Contract> = <Name extends keyof Notifications<C>>(
  name: Name,
  payload: Notifications<C>[Name],
) => void;

/** The JSON reply to a call. `detail` is a whole sentence that contains no record text, keys or paths. */
export type Reply = { readonly ok: true; readonly value: unknown } | ({ readonly ok: false } & PlainFailure);

export const replySchema = z.union([
  z.object({ ok: z.literal(true), value: z.unknown().optional() }),
  z.object({
    ok: z.literal(false),
    code: z.string().max(64),
    detail: z.string().max(4000),
    sentence: failureSentenceSchema,
  }),
]);

/** Carries calls to the serving side and its notifications back. */
export type Bridge = {
  call(name: string, input: unknown): Promise<unknown>;
  /** Subscribes to notifications, and returns a function that unsubscribes. */
  listen(listener: (name: string, payload: unknown) => void): () => void;
};

/** Thrown when the other side rejects a call, or when its reply fails validation on this side. */
export class RemoteFailure extends Error {
  override readonly name = 'RemoteFailure';
  readonly code: string;
  readonly #sentence: Phrase | undefined;

  constructor(code: string, detail: string, sentence?: Phrase) {
    super(detail);
    this.code = code;
    this.#sentence = sentence;
  }

  /** See `Failure.sentence`. */
  get sentence(): Phrase | undefined {
    return this.#sentence;
  }
}

/** The error codes of the call layer itself, in addition to the codes of Failure. */
export const contractCodes = ['call-unknown', 'call-invalid', 'call-too-large', 'answer-invalid', 'internal'] as const;

/** Looks up a call by `group.name`. Returns undefined if the contract has no such call. */
function findCall(contract: Contract, name: string): InvokeCall | NotifyCall | undefined {
  const [group = '', call = '', ...rest] = name.split('.');
  const calls = Object.hasOwn(contract, group) ? contract[group] : undefined;
  return rest.length === 0 && calls !== undefined && Object.hasOwn(calls, call) ? calls[call] : undefined;
}

/** Converts a handler's error to a code and a message that are safe to send to the caller. */
export type DescribeError = (error: unknown, call: string) => PlainFailure;

export type Dispatch = (name: unknown, input: unknown) => Promise<Reply>;

/**
 * Creates the serving side's dispatcher. It validates each call's name, size and shape, runs the handler, and validates the result.
 * @param maxInputCharacters The maximum length of the input as JSON text.
 */
export function createDispatch<C extends Contract>(
  contract: C,
  handlers: Handlers<C>,
  describeError: DescribeError,
  maxInputCharacters = 65_536,
): Dispatch {
  return async (name, input) => {
    const call = typeof name === 'string' ? findCall(contract, name) : null;
    if (typeof name !== 'string' || call?.kind !== 'invoke')
      return { ok: false, code: 'call-unknown', detail: 'The requested call does not exist.' };
    if (!isBounded(input, call.maxInputCharacters ?? maxInputCharacters))
      return { ok: false, code: 'call-too-large', detail: `The input of ${name} is too large.` };
    const parsed = call.input.safeParse(input);
    if (!parsed.success)
      return { ok: false, code: 'call-invalid', detail: `The input of ${name} does not match its schema.` };
    const [group = '', method = ''] = name.split('.');
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Handlers<C> has it; the compiler cannot follow a computed name
    const handler = (handlers as Record<string, Record<string, (value: unknown) => unknown>>)[group]?.[method];
    try {
      if (handler === undefined) throw new TypeError(`no handler for ${name}`);
      const answer = call.output.safeParse(await handler(parsed.data));
      if (!answer.success) throw new TypeError(`the response of ${name} does not match its schema`);
      return { ok: true, value: answer.data };
    } catch (error) {
      return { ok: false, ...describeError(error, name) };
    }
  };
}

function isBounded(input: unknown, maxCharacters: number): boolean {
  try {
    return (JSON.stringify(input) ?? '').length <= maxCharacters;
  } catch {
    return false;
  }
}

/** Creates a client that makes the contract's calls over a bridge. It rejects replies that do not match the contract. */
export function createClient<C extends Contract>(contract: C, bridge: Pick<Bridge, 'call'>): Client<C> {
  const groups = Object.entries(contract).map(([group, calls]) => {
    const invokes = Object.entries(calls).flatMap(([method, call]) =>
      call.kind === 'invoke' ? [[method, callOver(bridge, `${group}.${method}`, call)] as const] : [],
    );
    return [group, Object.fromEntries(invokes)] as const;
  });
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- built from the same contract that Client<C> maps
  return Object.fromEntries(groups) as Client<C>;
}

function callOver(bridge: Pick<Bridge, 'call'>, name: string, call: InvokeCall) {
  return async (input: unknown): Promise<unknown> => {
    const reply = replySchema.safeParse(await bridge.call(name, input));
    if (!reply.success) throw new RemoteFailure('answer-invalid', `The response of ${name} is invalid.`);
    if (!reply.data.ok) throw new RemoteFailure(reply.data.code, reply.data.detail, reply.data.sentence);
    const value = call.output.safeParse(reply.data.value);
    if (!value.success) throw new RemoteFailure('answer-invalid', `The response of ${name} is invalid.`);
    return value.data;
  };
}

export type Listen<C extends Contract> = <Name extends keyof Notifications<C>>(
  name: Name,
  listener: (payload: Notifications<C>[Name]) => void,
) => () => void;

/** Returns a function that subscribes to one notification. An invalid payload is dropped and reported to `onInvalid`. */
export function createListen<C extends Contract>(
  contract: C,
  bridge: Pick<Bridge, 'listen'>,
  onInvalid: (name: string) => void,
): Listen<C> {
  return (name, listener) =>
    bridge.listen((arrived, payload) => {
      if (arrived !== name) return;
      const call = findCall(contract, arrived);
      const parsed = call?.kind === 'notify' ? call.payload.safeParse(payload) : null;
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- what safeParse gave, under a computed name
      if (parsed?.success === true) listener(parsed.data as Parameters<typeof listener>[0]);
      else onInvalid(arrived);
    });
}

/** Subscribes to every notification in the contract. The type of `listeners` requires a listener for each one. */
export function listenToAll<C extends Contract>(
  contract: C,
  bridge: Pick<Bridge, 'listen'>,
  listeners: { readonly [Name in keyof Notifications<C>]: (payload: Notifications<C>[Name]) => void },
  onInvalid: (name: string) => void,
): void {
  const listen = createListen(contract, bridge, onInvalid);
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the keys of `listeners`, which Object.keys widens
  for (const name of Object.keys(listeners) as (keyof Notifications<C>)[]) listen(name, listeners[name]);
}
