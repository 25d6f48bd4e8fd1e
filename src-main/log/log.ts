// The app's diagnostic log, a size-limited file of redacted lines that hold a time, a level, an event and counts. For an unexpected error
// it records only the location, never the message, which might quote the data being read.

import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import electronLog from 'electron-log/node.js';
import { asFailure } from '../../src-enclave/common/base/failure.ts';
import { redact } from './redact.ts';

type Value = string | number | boolean | null;
type Level = 'info' | 'warn' | 'error';

export type Log = {
  info(event: string, values?: Readonly<Record<string, Value>>): void;
  warn(event: string, values?: Readonly<Record<string, Value>>): void;
  /** Logs an unexpected error by its type and the function names in its stack. */
  bug(where: string, error: unknown): void;
  close(): Promise<void>;
};

const maxLogBytes = 1_000_000;

/**
 * @param folder The app's folder. The log is `logs/cloister.log` inside it, and one rotated file is kept.
 * @throws Failure no-permission, disk-full if the folder cannot be created.
 */
export async function openLog(folder: string): Promise<Log> {
  const logs = join(folder, 'logs');
  try {
    await mkdir(logs, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw asFailure(error, 'opening the data folder', 'start Cloister again');
  }
  const logger = electronLog.create({ logId: `cloister-${logs}` });
  logger.transports.console.level = false;
  logger.transports.file.resolvePathFn = () => join(logs, 'cloister.log');
  logger.transports.file.writeOptions = { flag: 'a', mode: 0o600, encoding: 'utf8' };
  logger.transports.file.maxSize = maxLogBytes;
  logger.transports.file.format = '[{y}-{m}-{d} {h}:{i}:{s}.{ms}] [{level}] {text}';
  const write = (level: Level, event: string, values: Readonly<Record<string, Value>>): void => {
    const parts = Object.entries(values).map(([name, value]) => `${name}=${String(value)}`);
    logger[level](redact([event, ...parts].join(' ')));
  };
  return {
    info: (event, values = {}) => write('info', event, values),
    warn: (event, values = {}) => write('warn', event, values),
    bug: (where, error) =>
      write('error', 'bug', {
        where,
        kind: error instanceof Error ? error.name : typeof error,
        frames: error instanceof Error ? functionNames(error.stack ?? '') : '',
      }),
    // Lines are written synchronously, so there is nothing to flush.
    close: async () => {},
  };
}

/** Extracts up to eight function names from a stack trace. For example, `at handler (file:///…:12:3)` gives `handler`. */
function functionNames(stack: string): string {
  return [...stack.matchAll(/^\s+at (?:async )?([\w.#<>$ ]+) \(/gm)]
    .slice(0, 8)
    .map(([, name]) => name ?? '')
    .join(' < ');
}
