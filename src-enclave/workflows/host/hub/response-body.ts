// Converts a response stream from Node or Electron to a standard fetch body. Readable.toWeb is not used because it returns the stream type
// of node:stream/web, which Response does not accept in our type definitions.

import type { Readable } from 'node:stream';

export function bodyOf(incoming: Readable): ReadableStream<Uint8Array> {
  const chunks: AsyncIterator<Uint8Array> = incoming[Symbol.asyncIterator]();
  return new ReadableStream<Uint8Array>({
    async pull(controller) {
      const next = await chunks.next();
      if (next.done === true) controller.close();
      else controller.enqueue(next.value);
    },
    cancel() {
      incoming.destroy();
    },
  });
}
