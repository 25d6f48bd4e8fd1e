// The types of `import … from 'cloister'`. They name what most programs need; every other flag and key is there too.
// tests/processes/api.test.ts holds them to the product's own.

export type Task = 'classification' | 'pair' | 'context' | 'generation' | 'chat' | 'pretraining' | 'spans';

/** Any flag of the command, in camel case: `maxTokens: 64` is `--max-tokens 64`, `words: false` is `--no-words`. */
export type Options = { readonly [flag: string]: string | number | boolean | readonly string[] | undefined };

type Rows = {
  /** A file or a folder of letters. */
  readonly data?: string;
  /** Names of columns. */
  readonly text?: string;
  readonly pair?: string;
  readonly label?: string;
  readonly person?: string;
};

export type TrainOptions = Options &
  Rows & {
    readonly task?: Task;
    readonly model?: string;
    /** The run folder; the adapter is `adapter` in it. */
    readonly out?: string;
    readonly epochs?: number;
    readonly maxTokens?: number;
    /** Trains with DP-SGD. */
    readonly epsilon?: number;
    readonly seed?: number;
    readonly threads?: number;
    /** Goes on with the run in `out`, or in this folder. */
    readonly resume?: boolean | string;
  };
export type SimulateOptions = TrainOptions & { readonly hospitals?: number; readonly rounds?: number };
export type EvaluateOptions = Options & Rows & { readonly adapter?: string; readonly model?: string };
export type PredictOptions = EvaluateOptions & {
  readonly data: string;
  readonly text: string;
  /** The table that is written: CSV, or a workbook where it ends in .xlsx. */
  readonly out: string;
  readonly id?: string;
};
export type AdapterOptions = { readonly model?: string; readonly threads?: number };

export type Controls = {
  /** Stops it as Ctrl-C does: `resume` goes on to the same result. */
  readonly signal?: AbortSignal | undefined;
  readonly cwd?: string | undefined;
  /** In place of this process's environment. */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
};

export type Metrics = {
  readonly examples: number;
  readonly loss: number;
  readonly accuracy?: number | undefined;
  readonly macroF1?: number | undefined;
  readonly auroc?: number | null | undefined;
  readonly [figure: string]: unknown;
};

export type RunResult = {
  readonly kind: 'result';
  readonly task: Task;
  readonly out: string | null;
  readonly seconds: number;
  /** Of `train` and `evaluate`. */
  readonly test?: Metrics | undefined;
  /** Of `simulate`: hospitals together, each alone, and all rows in one place. */
  readonly federated?: Metrics | undefined;
  readonly localOnly?: Metrics | undefined;
  readonly centralised?: Metrics | undefined;
};

export type PredictResult = {
  readonly kind: 'result';
  readonly out: string;
  readonly rows: number;
  /** Rows without an answer. */
  readonly withoutText: number;
  readonly tooLong: number;
};

/** A line of `--json`. Later versions may add kinds. */
export type Event =
  | { readonly kind: 'step'; readonly step: number; readonly steps: number; readonly loss: number }
  | { readonly kind: 'evaluation'; readonly split: 'validation' | 'test'; readonly metrics: Metrics }
  | { readonly kind: 'round'; readonly round: number; readonly rounds: number; readonly loss: number }
  | { readonly kind: 'status'; readonly message: string }
  | { readonly kind: 'warning'; readonly code: string; readonly message: string }
  | { readonly kind: 'started' | 'contribution' | 'states' | 'progress'; readonly [key: string]: unknown };

/** Begins when it is first read. The last event is the result; to leave the loop before that stops the run. */
export type Run<Result> = AsyncIterable<Event | Result> & {
  /** Runs it to its end. @throws CloisterError, or the reason of the signal. */
  result(): Promise<Result>;
};

export function train(options: TrainOptions, controls?: Controls): Run<RunResult>;
export function simulate(options: SimulateOptions, controls?: Controls): Run<RunResult>;
export function evaluate(options: EvaluateOptions, controls?: Controls): Run<RunResult>;
export function predict(options: PredictOptions, controls?: Controls): Run<PredictResult>;

/** `start` and `end` are as `String.slice` takes them. */
export type Span = {
  readonly start: number;
  readonly end: number;
  readonly label: string;
  readonly text: string;
  readonly probability: number;
};

export type Prediction =
  | {
      readonly kind: 'label';
      readonly label: string;
      readonly probabilities: Readonly<Record<string, number>>;
      /** What spoke most for it. */
      readonly passage: string;
      /** The end of the text was not read. */
      readonly isTruncated: boolean;
    }
  | { readonly kind: 'spans'; readonly spans: readonly Span[]; readonly isTruncated: boolean }
  | { readonly kind: 'written'; readonly answer: string; readonly isTruncated: boolean }
  | { readonly kind: 'empty' | 'too-long' };

export type Adapter = {
  readonly task: Task;
  readonly labels: readonly string[];
  /** One prediction for each text, in their order. */
  predict(texts: readonly (string | { readonly text: string; readonly pair: string })[]): Promise<Prediction[]>;
  /** Until then its process keeps the model in memory, and this one alive. */
  close(): Promise<void>;
};

/** @param folder What a run or a study left, or an adapter that PEFT saved. */
export function loadAdapter(folder: string, options?: AdapterOptions & Controls): Promise<Adapter>;

export class CloisterError extends Error {
  constructor(code: string, message: string);
  /** Such as `option-invalid`, `data-invalid` or `not-permitted`. */
  readonly code: string;
}
