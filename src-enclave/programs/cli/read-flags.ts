// Reads and validates individual flags, for commands whose options have no schema.

import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { asFailure, Failure, hasCode, type FailureCode, orFail } from '../../common/base/failure.ts';
import { isLocalSocket, parseHostPort, type HostPort } from '../../common/base/host-port.ts';
import { formatCount } from '../../reports/format.ts';
import type { GivenFlags } from './invocation.ts';
import { flagOf } from '../../common/options/option.ts';

/** Returns the flag's value, or null if the flag is missing or empty. */
export function optionalText(given: GivenFlags, name: string): string | null {
  const value = given[name];
  return typeof value === 'string' && value.trim() !== '' ? value : null;
}

/** @throws Failure option-invalid if the flag is missing or empty. */
export function requiredText(given: GivenFlags, name: string): string {
  const value = optionalText(given, name);
  if (value !== null) return value;
  throw new Failure('option-invalid', `${flagOf(name)} is required.`);
}

/** Returns null if the flag is missing. @throws Failure option-invalid if it has another value. */
export function optionalChoice<const Value extends string>(
  given: GivenFlags,
  name: string,
  values: readonly Value[],
): Value | null {
  const text = optionalText(given, name);
  const value = text === null ? null : values.find((one) => one === text);
  if (value !== undefined) return value;
  throw new Failure('option-invalid', `${flagOf(name)} must be one of: ${values.join(', ')}.`);
}

/** Returns the values of a flag that takes several, or an empty list if the flag is missing. */
export const textList = (given: GivenFlags, name: string): readonly string[] => [given[name] ?? []].flat().map(String);

/** Parses a whole number from 1 to `most`. Returns null if the flag is missing. @throws Failure option-invalid. */
export function wholeNumber(given: GivenFlags, name: string, most = Number.MAX_SAFE_INTEGER): number | null {
  const text = optionalText(given, name);
  if (text === null) return null;
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= 1 && value <= most) return value;
  throw new Failure('option-invalid', `${flagOf(name)} must be a whole number from 1 to ${formatCount(most)}.`);
}

/** @throws Failure option-invalid if the value is neither `host:port` nor a local socket. */
export function requiredAddress(given: GivenFlags, name: string): HostPort {
  const text = requiredText(given, name);
  const address = isLocalSocket(text) ? { host: text, port: 0 } : parseHostPort(text);
  if (address !== null) return address;
  throw new Failure('option-invalid', `${flagOf(name)} must be HOST:PORT, such as 0.0.0.0:7443.`);
}

/** Reads a file that the user named. @throws Failure option-invalid if it does not exist. */
export async function readGiven(path: string, what = 'file'): Promise<Buffer> {
  return await readFile(path).catch((error: unknown) => {
    if (hasCode(error, 'ENOENT', 'ENOTDIR', 'EISDIR'))
      throw new Failure('option-invalid', `Cannot find the ${what} ${path}. Check the path.`, { cause: error });
    throw asFailure(error, `reading ${path}`, 'try again');
  });
}

/** Reads a file that the user named, or standard input if the path is `-`. @throws Failure option-invalid. */
export async function readGivenOrInput(path: string, what = 'file'): Promise<Buffer> {
  return path === '-' ? await buffer(process.stdin) : await readGiven(path, what);
}

/** Reads a file synchronously. @throws Failure with `code` and the message `sentence`, whatever went wrong. */
export function readOr(path: string, sentence: string, code: FailureCode = 'option-invalid'): Buffer {
  return orFail(code, sentence, () => readFileSync(path));
}

/** @throws Failure option-invalid. */
export function readPolicy(path: string): string {
  return readOr(path, `Cannot read ${path}. --policy must be an attestation policy file.`).toString('utf8');
}
