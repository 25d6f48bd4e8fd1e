// Agrees on the pad book of a connection, and on both sides' positions in it. A hospital may first name its book and send the key of the
// server's side. It then grants nothing until the server has opened that side, so waiting for a missing one costs no pads.

import { z } from 'zod';
import { parseJsonBytes } from '../../common/base/json.ts';
import { ChannelError, expectPeer } from './errors.ts';
import { bookSchema, serverKeyBytes, type OpenPad } from './pad-book.ts';
import { marksMessageSchema } from './pad-marks.ts';

const requestSchema = z.object({
  book: bookSchema.shape.id,
  key: z
    .hex()
    .length(2 * serverKeyBytes)
    .optional(),
});
/** The book that a hospital wants to use. The key is absent if the server's side is not sealed. */
export type PadRequest = z.infer<typeof requestSchema>;

const greetingSchema = marksMessageSchema.extend({ book: bookSchema.shape.id, side: bookSchema.shape.side });

export type PadMessage = { readonly kind: 'padRequest' | 'marks'; readonly content: Uint8Array };

/** A hospital's open book, or the server's way to open its side. The request is null if the hospital did not name its book first. */
export type PadSource = OpenPad | ((request: PadRequest | null) => Promise<OpenPad>);

type Link = {
  readonly send: (message: PadMessage) => Promise<void>;
  readonly receive: () => Promise<PadMessage>;
  /** Called before this side grants a range, after which the peer may send under the pad. */
  readonly onOpened: (pad: OpenPad) => void;
};

function parsed<T>(schema: z.ZodType<T>, { content }: PadMessage): T {
  try {
    return schema.parse(parseJsonBytes(content));
  } catch (error) {
    throw new ChannelError('message-malformed', { cause: error });
  }
}

const messageOf = (kind: PadMessage['kind'], value: object): PadMessage => ({
  kind,
  content: Buffer.from(JSON.stringify(value)),
});

/** Returns this side's book, and the peer's marks if they had to be received first. */
async function openSide(source: PadSource, link: Link, namesBook: boolean): Promise<[OpenPad, PadMessage | null]> {
  if (typeof source === 'function') {
    const first = await link.receive();
    return first.kind === 'marks' ? [await source(null), first] : [await source(parsed(requestSchema, first)), null];
  }
  if (!namesBook && source.serverKey === undefined) return [source, null];
  const key = source.serverKey && Buffer.from(source.serverKey).toString('hex');
  await link.send(messageOf('padRequest', { book: source.book.id, key }));
  return [source, await link.receive()];
}

/**
 * @param namesBook True to name even a book without a key first.
 * @returns True if this side's marks were behind the peer's, because they were restored or cloned.
 * @throws ChannelError pad-other-book, and any error from opening the server's side.
 */
export async function agreeOnPad(source: PadSource, link: Link, namesBook: boolean): Promise<boolean> {
  const [pad, received] = await openSide(source, link, namesBook);
  const { id, side } = pad.book;
  link.onOpened(pad);
  await link.send(messageOf('marks', { book: id, side, ...(await pad.marks.announce()) }));
  const message = received ?? (await link.receive());
  expectPeer(message.kind === 'marks', 'message-unexpected');
  const theirs = parsed(greetingSchema, message);
  expectPeer(theirs.book === id && theirs.side !== side, 'pad-other-book');
  const hadForgotten = await pad.marks.adopt(theirs);
  await pad.eraseSkipped();
  return hadForgotten;
}
