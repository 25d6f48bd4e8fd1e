// Splits an encoded text into the windows that the model processes as separate sequences.

import type { EncodedText } from './encode.ts';
import { isStored } from '../../../security/storage/row-store.ts';

/** The windows of a text on disk would keep its tokens in memory, so they are remembered only while one of them is in use. */
const known = new WeakMap<EncodedText, readonly EncodedText[] | WeakRef<readonly EncodedText[]>>();

const part = (ids: EncodedText['ids'], start: number, end: number): EncodedText['ids'] =>
  ids instanceof Uint16Array || ids instanceof Int32Array
    ? ids.subarray(start, end)
    : Array.from({ length: Math.max(0, Math.min(end, ids.length) - start) }, (_, at) => ids[start + at] ?? 0);

function targetWithin(target: EncodedText['target'], start: number, end: number): EncodedText['target'] {
  if (target.kind === 'tokens') return { ...target, tags: target.tags.subarray(start, end) };
  if (target.kind !== 'completion' || target.learned === undefined) return target;
  const own = target.learned.filter(([from]) => from >= start && from < end);
  const learned = own.map(([from, to]) => [from - start, to - start] as const);
  return { ...target, start: learned[0]?.[0] ?? 0, learned };
}

/**
 * Returns the text's windows, or the text itself if it has only one. The same objects are returned on every call, so they can be used as
 * map keys.
 */
export function windowsOf(text: EncodedText): readonly EncodedText[] {
  if (text.windows === undefined) return [text];
  const entry = known.get(text);
  const found = entry instanceof WeakRef ? entry.deref() : entry;
  if (found !== undefined) return found;
  const { ids, typeIds, target } = text;
  const all: EncodedText[] = [];
  let end = 0;
  for (const length of text.windows) {
    const within = { text, start: end, all };
    end += length;
    const [own, types] = [part(ids, within.start, end), part(typeIds, within.start, end)];
    all.push({ ids: own, typeIds: types, target: targetWithin(target, within.start, end), within });
  }
  known.set(text, isStored(text) ? new WeakRef(all) : all);
  return all;
}

/** Returns the text with only some of its windows. They remain the same objects, so their cached hidden states are found. */
export function withWindows(text: EncodedText, windows: readonly EncodedText[]): EncodedText {
  const shorter = {
    ...text,
    ids: windows.flatMap(({ ids }) => Array.from(ids)),
    typeIds: windows.flatMap(({ typeIds }) => Array.from(typeIds)),
    windows: windows.map(({ ids }) => ids.length),
  };
  known.set(shorter, windows);
  return shorter;
}

export const windowCount = (texts: readonly EncodedText[]): number =>
  texts.reduce((count, { windows }) => count + (windows?.length ?? 1), 0);

/**
 * Returns true if texts average two or more windows, as documents do. An epoch over them costs several times as much as over sentences, and
 * teaches more.
 */
export const hasManyWindows = ({ rows, windows }: { readonly rows: number; readonly windows: number }): boolean =>
  windows >= 2 * Math.max(1, rows);

export const areLong = (texts: readonly EncodedText[]): boolean =>
  hasManyWindows({ rows: texts.length, windows: windowCount(texts) });
