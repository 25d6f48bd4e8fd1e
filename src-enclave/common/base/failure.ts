// Defines `Failure`, the error for problems that a user can fix, such as a bad file, a bad option or a full disk. Its message is a whole
// sentence that says what is wrong and what to do, and never contains record text, keys or adapter values. Any other thrown error is a bug.

/** The machine-readable failure codes. Each code has one meaning across the product. */
export const failureCodes = [
  'accelerator-failed',
  'accelerator-wrong',
  'adapter-invalid',
  'adapter-mismatch',
  'attestation-refused',
  'attestation-required',
  'cancelled',
  'channel-refused',
  'clock-wrong',
  'contribution-refused',
  'data-empty',
  'data-folder-in-use',
  'data-invalid',
  'data-missing',
  'sample-gone',
  'data-single-class',
  'dataset-damaged',
  'dataset-exists',
  'dataset-missing',
  'disk-full',
  'engine-failed',
  'enrolment-refused',
  'folder-copied',
  'form-incomplete',
  'hub-forbidden',
  'hub-hash-mismatch',
  'hub-invalid',
  'hub-missing',
  'hub-offline',
  'identifiers-refused',
  'import-missing',
  'invitation-expired',
  'machine-refused',
  'invitation-invalid',
  'label-unknown',
  'library-missing',
  'message-invalid',
  'model-corrupt',
  'model-exists',
  'model-in-use',
  'model-missing',
  'model-pickled',
  'model-unsupported',
  'model-withdrawn',
  'no-permission',
  'not-approved',
  'not-confined',
  'not-permitted',
  'office-locked',
  'option-invalid',
  'pad-unusable',
  'passphrase-wrong',
  'people-withdrawn',
  'plan-mismatch',
  'policy-refused',
  'proxy-login',
  'record-invalid',
  'record-missing',
  'run-busy',
  'run-exists',
  'run-invalid',
  'run-missing',
  'run-nothing-to-export',
  'server-failed',
  'server-key-wrong',
  'server-unreachable',
  'software-not-approved',
  'members-not-confirmed',
  'labels-not-confirmed',
  'state-newer',
  'study-invalid',
  'study-too-small',
  'tokenizer-invalid',
  'too-many-hospitals',
  'transport-closed',
  'vault-locked',
  'versions-too-close',
] as const;
export type FailureCode = (typeof failureCodes)[number];

/** A message as it is stored or sent, whose code may come from another release. common/i18n builds and renders it. */
export type Phrase = { readonly code: string; readonly args?: Readonly<Record<string, Wording>> | undefined };
/** An argument of a message. A list is joined with commas unless a format says otherwise, and false or null items are left out. */
export type Wording = string | number | false | null | undefined | Phrase | readonly Wording[];

/** A failure's message as English text for the terminal, and as a sentence of the catalogue, which the app words and translates. */
export type FailureMessage = { readonly text: string; readonly sentence: Phrase };

/** Pairs a text with a key of the failure catalogue. It is for code that lies below the catalogue's layer, or that builds its own text. */
export function translatable(text: string, key: string, args?: Phrase['args']): FailureMessage {
  return { text, sentence: { code: `failures.${key}`, ...(args && { args }) } };
}

export type FailureOptions = ErrorOptions & { readonly withdrawal?: string; readonly sentence?: Phrase | undefined };

export class Failure extends Error {
  override readonly name = 'Failure';
  readonly code: FailureCode;
  /** The id of the withdrawal certificate, if a withdrawal of data caused this failure. Null otherwise. */
  readonly withdrawal: string | null;
  readonly #sentence: Phrase | undefined;

  constructor(code: FailureCode, message: string | FailureMessage, options: FailureOptions = {}) {
    super(typeof message === 'string' ? message : message.text, options);
    this.code = code;
    this.withdrawal = options.withdrawal ?? null;
    this.#sentence = typeof message === 'string' ? options.sentence : message.sentence;
  }

  /** The message in a form that the app can translate. It is not an own property, so printing or serialising the error leaves it out. */
  get sentence(): Phrase | undefined {
    return this.#sentence;
  }
}

/** A failure as plain data, which can be stored or sent to another process on this computer. */
export type PlainFailure = { readonly code: string; readonly detail: string; readonly sentence?: Phrase | undefined };

export function recordOfFailure(failure: Error & Omit<PlainFailure, 'detail'>): PlainFailure {
  const { code, message, sentence } = failure;
  return { code, detail: message, ...(sentence && { sentence }) };
}

/** Reverses `recordOfFailure`. An unknown code becomes `engine-failed`. */
export function failureFromRecord({ code, detail, sentence }: PlainFailure, options: ErrorOptions = {}): Failure {
  const known = failureCodes.find((one) => one === code) ?? 'engine-failed';
  return new Failure(known, detail, { ...options, sentence });
}

export const cancellation = (): Failure => new Failure('cancelled', translatable('Stopped on request.', 'stopped'));

/** Throws if the signal is aborted: the signal's reason if that is a Failure, otherwise Failure `cancelled`. */
export function throwIfCancelled(signal: AbortSignal | undefined): void {
  if (signal?.aborted !== true) return;
  const reason: unknown = signal.reason;
  throw reason instanceof Failure ? reason : cancellation();
}

/** True if the error was caused by aborting `signal`, either directly or through an operation that was waiting on it. */
export function isAbort(thrown: unknown, signal: AbortSignal): boolean {
  if (!signal.aborted) return false;
  if (thrown === signal.reason) return true;
  if (thrown instanceof Failure) return thrown.code === 'cancelled';
  return thrown instanceof Error && thrown.name === 'AbortError';
}

/**
 * Converts operating system errors (full disk, no permission, busy file, unloadable library) to a Failure. Other errors are returned
 * unchanged.
 * @param next What the user should do once the cause is fixed, worded to complete "Free some space and …".
 */
export function asFailure(error: unknown, doing: string, next = 'run the same command with --resume'): unknown {
  if (!(error instanceof Error) || !('code' in error)) return error;
  // The translations do not say what was being done, because `doing` is English.
  const failure = (code: FailureCode, key: string, text: string): Failure =>
    new Failure(code, translatable(text, key), { cause: error });
  switch (error.code) {
    case 'ENOSPC':
    case 'EDQUOT':
      return failure('disk-full', 'diskFull', `The disk ran out of space while ${doing}. Free some space and ${next}.`);
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return failure(
        'no-permission',
        'accessDenied',
        `Permission was denied while ${doing}. Choose a folder that you have access to, or change the folder's permissions.`,
      );
    case 'EBUSY':
      return failure(
        'no-permission',
        'fileLocked',
        `A file was locked by another program while ${doing}. Close that program and ${next}.`,
      );
    case 'ERR_DLOPEN_FAILED':
      return failure(
        'library-missing',
        process.platform === 'win32' ? 'libraryMissingOnWindows' : 'libraryMissing',
        `A library that Cloister needs cannot be loaded. ${libraryRemedy()}`,
      );
    default:
      return error;
  }
}

/**
 * Returns advice for a native library that fails to load. Windows does not name the missing library, but SQLite, the keystore and ONNX
 * Runtime all need the same one, the Visual C++ runtime.
 */
export function libraryRemedy(platform: string = process.platform): string {
  const rest = 'Cloister, and check whether security software is blocking its files.';
  return platform === 'win32'
    ? `Install Microsoft's Visual C++ runtime (vc_redist.x64.exe, 14.44 or newer). If it is already installed, reinstall ${rest}`
    : `Reinstall ${rest}`;
}

/** Returns the result of `work`. Any error that it throws is wrapped in a Failure with this code and message. */
export function orFail<T>(code: FailureCode, message: string | FailureMessage, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw new Failure(code, message, { cause: error });
  }
}

/** Awaits `work`, and converts any error with `asFailure` before rethrowing it. */
export async function whileDoing<T>(doing: string, work: Promise<T>, next?: string): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw asFailure(error, doing, next);
  }
}

/** Converts a thrown value to an Error. An abort signal's reason, for example, need not be one. */
export function asError(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new TypeError('a value that is not an Error was thrown', { cause: thrown });
}

/** True if the error has one of these operating system or Node error codes, such as `ENOENT` or `EEXIST`. */
export function hasCode(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' && codes.includes(error.code);
}
