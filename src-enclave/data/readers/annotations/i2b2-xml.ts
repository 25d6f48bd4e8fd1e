// Parses the XML of the i2b2 and n2c2 shared tasks, which is that of the annotation tool MAE: a root with the document in TEXT and its
// annotations in TAGS. A span has `start`, `end` and the quoted `text`, and its class in TYPE (Stubbs and Uzuner 2015); MAE 2 writes
// `spans="10~14,20~24"` instead. The risk factors of 2014 nest spans in a tag for the whole document, and the cohort selection task of 2018
// has only tags such as <ABDOMINAL met="not met"/> (Stubbs et al. 2019), each of which becomes a column.

import { invalid } from '../source-failure.ts';
import { damagedDocument, XmlReader } from '../xml.ts';
import { offsetOf, type AnnotatedDocument, type Mark } from './annotated-document.ts';

const bookkeeping = new Set(['id', 'start', 'end', 'spans', 'text']);

/** Returns the marks of a tag, which are none if it does not refer to a range of the text. */
function marksOf(layer: string, attributes: Readonly<Record<string, string>>, file: string): readonly Mark[] {
  const { start, end, spans, text } = attributes;
  const ranges =
    spans?.split(',').map((part) => part.split('~')) ?? ((start ?? end) === undefined ? [] : [[start, end]]);
  // MAE gives the offsets -1 to a tag for the whole document.
  if (spans === '' || ranges.every(([from]) => from === '-1')) return [];
  const features = new Map(Object.entries(attributes).filter(([key, value]) => !bookkeeping.has(key) && value !== ''));
  const quotes = ranges.length === 1 ? [text] : text?.split(' ... ');
  return ranges.map((range, at) => {
    const [from, to] = [offsetOf(range[0]), offsetOf(range[1])];
    if (from === null || to === null || range.length !== 2) throw invalid('i2b2Offsets', { name: file });
    return { layer, features, start: from, end: to, quote: quotes && (quotes[at] ?? (text && '')) };
  });
}

/**
 * Returns the document as one passage. Its offsets are as written, and are checked against the quotes later.
 * @throws Failure data-invalid.
 */
export function parseI2b2(content: string, file: string): AnnotatedDocument {
  // Characters beside the CDATA section would become part of the text.
  if (content.includes('CDATA[') && !(/<TEXT>\s*<!\[CDATA\[/.test(content) && /\]\]>\s*<\/TEXT>/.test(content)))
    throw damagedDocument(file);
  const path: string[] = [];
  const [marks, labels, parts]: [Mark[], Map<string, string>, string[]] = [[], new Map(), []];
  let [text, relations, discontinuous] = ['', 0, 0];
  const reader = new XmlReader(file, {
    isStrict: true,
    open: (name, read) => {
      if (path.push(name) === 2) parts.push(name);
      if (path.length < 3 || path[1] === 'META') return;
      if (path[1] !== 'TAGS') throw invalid('i2b2Inline', { name: file });
      const attributes = read();
      const own = marksOf(name, attributes, file);
      marks.push(...own);
      if (own.length > 1) discontinuous++;
      if (own.length > 0) return;
      if (attributes['met'] === undefined) relations++;
      else labels.set(name, attributes['met']);
    },
    close: () => void path.pop(),
    text: (piece) => {
      if (path[1] === 'TEXT') text += piece;
      else if (path[1] !== 'META' && piece.trim() !== '') throw damagedDocument(file);
    },
  });
  reader.write(content);
  reader.end();
  if (parts.filter((name) => name !== 'META').join() !== 'TEXT,TAGS') throw invalid('notI2b2', { name: file });
  return { passages: [{ line: 1, text, marks }], labels, relations, linguistic: 0, discontinuous };
}
