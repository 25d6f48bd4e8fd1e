// Converts stored cell values to the text that their author saw. It handles RTF and HTML, `NULL` for an empty value, Excel errors, and text
// that was encoded as UTF-8 twice. Each kind of conversion is counted, and other cells are unchanged. A response that a model is to learn
// keeps its HTML. A raw message in a selected column is refused.

import { isUtf8 } from 'node:buffer';

import { encode } from 'iconv-lite';

import { sentence } from '../../common/i18n/message.ts';
import { currentReaderVersion } from '../../common/schemas/datasets/reader-version.ts';
import { conversationText, isConversation, messagesIn } from '../rows/conversation.ts';
import { hasNumberedClasses, isRowExcluded } from './tables/chat-marks.ts';
import { holdsTurns } from './tables/chat-messages.ts';
import { findColumn } from './column-names.ts';
import { shownOfMarkup } from './documents/marked-up-text.ts';
import { isRtf } from './documents/rtf-text.ts';
import { rawMessageIn } from './clinical/raw-messages.ts';
import { selectedColumns, quietly, type ReadContext, type Records } from './read-context.ts';
import type { RowLog } from './row-log.ts';
import { invalid } from './source-failure.ts';
import type { SourceRecord } from './source-types.ts';

/** Matches markers for a missing value. "None" and "null" are excluded because they can be words; "null" is German for zero. */
const missingValue =
  /^(?:NULL|\(null\)|\\N|NaN|nan|#(?:N\/A|N\/D|NV|NAME\?|NOM\?|NULL!|NUM!|ZAHL!|DIV\/0!|VALUE!|WERT!|VALEUR!|REF!|BEZUG!))$/;
/** Matches the Windows-1252 characters that result when the bytes of one UTF-8 character are decoded separately. */
const doubleEncoded = /[ÂÃÄÅâ][\u0080-\u00BF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]/;
/** Matches Symbol or Wingdings characters that were pasted from Word. Without their font, µ cannot be told from a circle. */
const fontlessSigns = /[\uF020-\uF0FF]/;
const accentMarks = /[\u0300-\u036F]/;

/**
 * Yields the records with their cells converted, except those whose response is marked as not to be trained on.
 * @param read The name of the column whose text was already extracted from documents, or null. Markup in that column was visible in the
 * document, so it is kept.
 */
export async function* shownRecords(
  records: (context: ReadContext) => Records,
  context: ReadContext,
  read: string | null,
): Records {
  const { log, options } = context;
  const names = new Map<string, string>();
  const nameOf = (name: string): string => {
    const known = names.get(name);
    if (known !== undefined) return known;
    const shown = repairDoubleEncoding(name).normalize('NFC');
    names.set(name, shown);
    return shown;
  };
  const asked = selectedColumns(options);
  const selected = new Map<string, boolean>();
  const isSelected = (name: string): boolean => {
    const isAsked = selected.get(name) ?? asked.some((one) => findColumn([name], one) !== undefined);
    selected.set(name, isAsked);
    return isAsked || (name === read && asked.length === 0);
  };
  const refusesMessages = (options.readerVersion ?? currentReaderVersion) >= 4;
  let response: string | undefined;
  let unmarked: readonly string[] | undefined;
  for await (const record of records(context)) {
    if (options.response !== undefined) {
      response ??= findColumn(record.fields.keys(), options.response);
      if (unmarked === undefined && isRowExcluded(record.fields, options.response, asked))
        unmarked = (await hasNumberedClasses(records(quietly(context)))) ? [...asked, 'label'] : asked;
      if (isRowExcluded(record.fields, options.response, unmarked ?? asked)) {
        log.skipRow();
        log.note('rows-excluded');
        continue;
      }
    }
    const isChat = isConversation(record.fields.get('conversation') ?? '');
    const fields = new Map<string, string>();
    for (const [name, value] of record.fields) {
      // The unused columns that a conversation came from repeat its responses, so their markup must not be reported as removed.
      const isResponse = name === response || (isChat && holdsTurns(name) && !asked.includes(name));
      const markup = name === read ? 'keep' : isResponse ? 'keep-html' : 'remove';
      const isVerbatim = options.isVerbatim === true && !missingValue.test(value);
      const shown = isVerbatim ? value : shownCell(value, log, markup);
      if (refusesMessages && isSelected(nameOf(name))) refuseRawMessage(record, value, shown);
      fields.set(nameOf(name), shown);
    }
    yield { ...record, fields };
  }
}

/** Both forms are checked, because markup can hide a message, and removing it can destroy the signs of one. @throws Failure data-invalid. */
function refuseRawMessage({ file, line }: SourceRecord, stored: string, shown: string): void {
  const format = rawMessageIn(stored) ?? (shown === stored ? null : rawMessageIn(shown));
  if (format !== null) throw invalid('rawMessage', { name: file, line, problem: sentence(`failures.${format}`) });
}

/** RTF is converted even in a response, because it is how a database stores text, not what its author wrote. */
type Markup = 'keep' | 'keep-html' | 'remove';

/** Converts a cell. The turns of a conversation are converted separately, because markup in one says nothing about the others. */
function shownCell(value: string, log: RowLog, markup: Markup): string {
  if (!isConversation(value)) return shownText(value, log, markup);
  return conversationText(
    messagesIn(value).map(({ content, reasoning, ...turn }) => ({
      ...turn,
      content: shownText(content, log, markup === 'keep' ? markup : turn.role === 'assistant' ? 'keep-html' : 'remove'),
      ...(reasoning !== undefined && { reasoning: shownText(reasoning, log, 'keep-html') }),
    })),
  );
}

function shownText(value: string, log: RowLog, markup: Markup): string {
  if (value.length <= 8 && missingValue.test(value)) {
    log.note('no-value');
    return '';
  }
  let text = repairDoubleEncoding(value);
  if (text !== value) log.note('saved-twice');
  const shown = markup === 'remove' || (markup === 'keep-html' && isRtf(text)) ? shownOfMarkup(text) : null;
  if (shown !== null) {
    for (const remark of shown.remarks) log.note(remark);
    text = shown.text;
  }
  if (fontlessSigns.test(text)) {
    log.note('unknown-signs');
    text = text.split(fontlessSigns).join('\uFFFD');
  }
  // macOS stores accents as separate combining characters, which would make the same word differ.
  return accentMarks.test(text) ? text.normalize('NFC') : text;
}

function repairDoubleEncoding(text: string): string {
  if (!doubleEncoded.test(text)) return text;
  // Bytes that are unassigned in Windows-1252 survive as control characters.
  const bytes = Buffer.concat(
    text
      .split(/([\u0080-\u009F]+)/)
      .map((piece, index) => (index % 2 === 1 ? Buffer.from(piece, 'latin1') : encode(piece, 'windows-1252'))),
  );
  return isUtf8(bytes) ? bytes.toString('utf8') : text;
}
