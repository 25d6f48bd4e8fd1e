// Is loaded into Electron's installer, which reports every network error only as "fetch failed". It prints the cause, and the progress in a
// terminal. The channels are described in undici's manual, under "Diagnostics Channel".

import { subscribe } from 'node:diagnostics_channel';

const fieldOf = (message: unknown, name: string): unknown => Reflect.get(Object(message), name);

subscribe('undici:request:error', (message) => {
  const error = fieldOf(message, 'error');
  // A host with several addresses gives one error for each.
  const cause: unknown = error instanceof AggregateError ? error.errors[0] : error;
  if (cause instanceof Error) process.stderr.write(`Error: ${cause.message}\n`);
});

if (process.stdout.isTTY) {
  let bytes = 0;
  subscribe('undici:request:bodyChunkReceived', (message) => {
    bytes += Number(fieldOf(fieldOf(message, 'chunk'), 'length'));
    process.stdout.write(`${Math.round(bytes / 1e6)} MB\r`);
  });
}
