// Warns of annotations that cross items. It is apart from items.ts, because the server's image has no message catalogues.

import { noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';
import { countedTags, wordsAfterSeparators } from '../../model/objectives/token-tags.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { isInside } from './tags.ts';

/** Returns a note if annotated entities cross items, because the model can find those only in parts. */
export function itemNotes(texts: readonly EncodedText[]): readonly DataNote[] {
  const count = texts.filter((text) => {
    const tags = countedTags(text);
    return [...wordsAfterSeparators(text)].some((word) => isInside(tags[word] ?? 0));
  }).length;
  return count === 0 ? [] : [noteOf('entity-across-items', { count })];
}
