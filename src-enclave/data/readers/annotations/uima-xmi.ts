// Parses a UIMA CAS in XMI, as specified in the chapter "XMI CAS Serialization Reference" of the Apache UIMA References. The text is the
// `sofaString` of a Sofa element, an annotation is an element with `begin` and `end` in UTF-16 units, and a View lists the annotations that
// belong to the text. The type system is not needed, because an element's name is its layer and its attributes are its features.

import { invalid } from '../source-failure.ts';
import { damagedDocument, XmlReader } from '../xml.ts';
import { isLinguistic, offsetOf, type AnnotatedDocument, type Mark } from './annotated-document.ts';

type Element = { readonly name: string; readonly namespace: string; readonly attributes: Map<string, string> };

/** The types that only divide or describe a document. Nobody annotated them, so they are not counted as left out. */
const structure =
  /^(?:Token|Sentence|Paragraph|Div|Heading|DocumentAnnotation|DocumentMetaData|SourceDocumentInformation|CASMetadata|(?:Tagset|Tag)Description|(?:Layer|Feature)Definition|Xml[A-Z]\w+|Pdf(?:Page|Chunk))$/;
const bookkeeping = new Set(['xmi:id', 'sofa', 'begin', 'end']);

/** Returns the children of the root. A feature may be written as a child element instead of an attribute. */
function elementsOf(content: string, file: string): readonly Element[] {
  const elements: Element[] = [];
  let namespaces: Readonly<Record<string, string>> = {};
  let [depth, child] = [0, ''];
  const reader = new XmlReader(file, {
    isStrict: true,
    open: (name, attributes, qualified) => {
      if (++depth === 1) namespaces = attributes();
      child = '';
      if (depth !== 2) return;
      const own = attributes();
      const declaration = qualified === name ? 'xmlns' : `xmlns:${qualified.slice(0, -name.length - 1)}`;
      const namespace = own[declaration] ?? namespaces[declaration];
      if (namespace === undefined || (own['xmi:id'] === undefined) !== (name === 'View')) throw damagedDocument(file);
      elements.push({ name, namespace, attributes: new Map(Object.entries(own)) });
    },
    close: (name) => {
      const attributes = depth-- === 3 ? elements.at(-1)?.attributes : undefined;
      attributes?.set(name, attributes.has(name) ? `${attributes.get(name)}, ${child}` : child);
    },
    text: (text) => {
      if (depth > 2) child += text;
      else if (text.trim() !== '') throw damagedDocument(file);
    },
  });
  // XML parsers read CR LF as one character (XML 1.0, section 2.11), and UIMA writes a real CR as &#13;.
  reader.write(content.replaceAll(/\r\n?/g, '\n'));
  reader.end();
  return elements;
}

/**
 * Returns the document as one passage.
 * @throws Failure data-invalid.
 */
export function parseXmi(content: string, file: string): AnnotatedDocument {
  const elements = elementsOf(content, file);
  const isCas = ({ namespace }: Element): boolean => namespace.endsWith('/uima/cas.ecore');
  const sofas = elements.filter((one) => isCas(one) && one.name === 'Sofa' && one.attributes.has('sofaString'));
  const sofa = sofas.find(({ attributes }) => attributes.get('sofaID') === '_InitialView') ?? sofas[0];
  if (sofa === undefined || (sofas.length > 1 && sofa.attributes.get('sofaID') !== '_InitialView'))
    throw invalid('xmiText', { name: file });
  const [text = '', sofaId] = [sofa.attributes.get('sofaString'), sofa.attributes.get('xmi:id')];
  const view = elements.find((one) => isCas(one) && one.name === 'View' && one.attributes.get('sofa') === sofaId);
  const listed = view?.attributes.get('members')?.match(/\S+/g) ?? null;
  const [members, ids] = [new Set(listed), new Set(elements.map(({ attributes }) => attributes.get('xmi:id')))];
  if (listed?.some((id) => !ids.has(id)) === true) throw damagedDocument(file);
  const marks: Mark[] = [];
  let [relations, linguistic] = [0, 0];
  for (const element of elements) {
    const { name, namespace, attributes } = element;
    if (isCas(element) || (structure.test(name) && !namespace.includes('custom'))) continue;
    const isOfText =
      (attributes.get('sofa') ?? sofaId) === sofaId && (listed === null || members.has(attributes.get('xmi:id') ?? ''));
    const isLink = ['Governor', 'Dependent', 'referenceType'].some((feature) => attributes.has(feature));
    if (isLinguistic(namespace)) linguistic++;
    else if (!isOfText || isLink || !(attributes.has('begin') || attributes.has('end'))) relations++;
    else {
      const [start, end] = [offsetOf(attributes.get('begin')), offsetOf(attributes.get('end'))];
      if (start === null || end === null || start > end || end > text.length)
        throw invalid('xmiOffsets', { name: file });
      const features = new Map([...attributes].filter(([key, value]) => !bookkeeping.has(key) && value !== ''));
      marks.push({ layer: name, features, start, end });
    }
  }
  return { passages: [{ line: 1, text, marks }], relations, linguistic };
}
