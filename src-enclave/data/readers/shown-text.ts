// What a cell shows to whoever wrote it, where a database or a program keeps something else: Rich Text or HTML, `NULL` for nothing,
// an Excel error, letters that were saved twice as UTF-8. Each kind is counted; a cell that is none of them stays as it is.

import { isUtf8 } from 'node:buffer';

import { encode } from 'iconv-lite';

import { conversationText, isConversation, messagesIn } from '../conversation.ts';
import { shownOfMarkup } from './documents/marked-up-text.ts';
import type { ReadContext, Records } from './read-context.ts';
import type { RowLog } from './row-log.ts';

/** "None" and "null" may be words: "null" is zero in German. */
const nothing =
  /^(?:NULL|\(null\)|\\N|NaN|nan|#(?:N\/A|N\/D|NV|NAME\?|NOM\?|NULL!|NUM!|ZAHL!|DIV\/0!|VALUE!|WERT!|VALEUR!|REF!|BEZUG!))$/;
/** Letters of Windows-1252 that come about where the two to four bytes of one letter are taken for letters. */
const twice = /[ÂÃÄÅâ][\u0080-\u00BF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]/;
/** Signs of Symbol or Wingdings that were pasted from Word: without their font, µ and a circle are the same. */
const fontlessSigns = /[\uF020-\uF0FF]/;
const accentMarks = /[\u0300-\u036F]/;

/**
 * The records with the texts that their cells show.
 * @param read The column that holds what documents show: a tag in it stood on the page.
 */
export async function* shownRecords(
  records: Records,
  { log, options }: Pick<ReadContext, 'log' | 'options'>,
  read: string | null,
): Records {
  const names = new Map<string, string>();
  const nameOf = (name: string): string => {
    const known = names.get(name);
    if (known !== undefined) return known;
    const shown = savedOnce(name).normalize('NFC');
    names.set(name, shown);
    return shown;
  };
  for await (const record of records) {
    const fields = new Map<string, string>();
    for (const [name, value] of record.fields)
      fields.set(
        nameOf(name),
        options.isVerbatim === true && !nothing.test(value) ? value : shownCell(value, log, name === read),
      );
    yield { ...record, fields };
  }
}

/** Of a conversation each turn by itself: markup in one is not that of all. */
function shownCell(value: string, log: RowLog, isRead: boolean): string {
  if (!isConversation(value)) return shownText(value, log, isRead);
  return conversationText(
    messagesIn(value).map((turn) => ({ ...turn, content: shownText(turn.content, log, isRead) })),
  );
}

function shownText(value: string, log: RowLog, isRead: boolean): string {
  if (value.length <= 8 && nothing.test(value)) {
    log.note('no-value');
    return '';
  }
  let text = savedOnce(value);
  if (text !== value) log.note('saved-twice');
  const shown = isRead ? null : shownOfMarkup(text);
  if (shown !== null) {
    for (const remark of shown.remarks) log.note(remark);
    text = shown.text;
  }
  if (fontlessSigns.test(text)) {
    log.note('unknown-signs');
    text = text.split(fontlessSigns).join('\uFFFD');
  }
  // Macs store an accent as a letter of its own: the same word would be another.
  return accentMarks.test(text) ? text.normalize('NFC') : text;
}

function savedOnce(text: string): string {
  if (!twice.test(text)) return text;
  // Bytes that Windows-1252 leaves open are kept as control characters.
  const bytes = Buffer.concat(
    text
      .split(/([\u0080-\u009F]+)/)
      .map((piece, index) => (index % 2 === 1 ? Buffer.from(piece, 'latin1') : encode(piece, 'windows-1252'))),
  );
  return isUtf8(bytes) ? bytes.toString('utf8') : text;
}
