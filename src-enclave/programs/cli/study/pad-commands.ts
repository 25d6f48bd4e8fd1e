// Implements the commands of `cloister pad` that act on one side of a pad book.

import { burnPadBook, inspectPadBook, readPadBookStatus } from '../../../security/channel/pad-book.ts';
import { formatBytes } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { localTime } from '../../../reports/local-time.ts';

/** @throws Failure. */
export async function runPadCommand(
  action: 'inspect' | 'status' | 'burn',
  folder: string,
  { print }: Invocation,
): Promise<void> {
  switch (action) {
    case 'inspect': {
      const book = await inspectPadBook(folder);
      print(book, [
        `Pad book ${book.id.slice(0, 8)}, side ${book.side}`,
        `Created   ${localTime(book.createdAt)}`,
        `Source    ${book.source}`,
        `Size      ${formatBytes(book.halfBytes)} in each direction`,
      ]);
      break;
    }
    case 'status': {
      const { book, left } = await readPadBookStatus(folder);
      const { id, side, halfBytes } = book;
      print({ id, side, halfBytes, left }, [
        `Pad book ${id.slice(0, 8)}, side ${side}`,
        `Left to send     ${formatBytes(left.send)} of ${formatBytes(halfBytes)}`,
        `Left to receive  ${formatBytes(left.receive)} of ${formatBytes(halfBytes)}`,
      ]);
      break;
    }
    case 'burn':
      await burnPadBook(folder);
      print({}, 'Overwrote and deleted this side of the pad book.');
      break;
  }
}
