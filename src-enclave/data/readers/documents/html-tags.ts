// Distinguishes HTML tags from text that only looks like one. Clinical texts contain "Troponin <LOD" or "left<right" alongside generated
// <br> tags, and a browser would swallow everything up to the next ">". It runs in linear time on any input.

const words = (list: string): ReadonlySet<string> => new Set(list.split(' '));

export const blockTags = words(
  'address article aside blockquote body br caption center dd details dialog dir div dl dt fieldset figcaption figure footer ' +
    'form h1 h2 h3 h4 h5 h6 header hgroup hr html legend li main menu nav ol p pre section summary table textarea ul',
);
export const voidTags = words('area base basefont br col embed hr img input link meta param source track wbr');
const otherTags = words(
  'a abbr acronym audio b bdi bdo big blink button canvas cite code colgroup data datalist del dfn em font head i iframe ins kbd ' +
    'label map mark math meter nobr noscript object optgroup option output picture progress q rb rp rt ruby s samp script select ' +
    'small span strike strong style sub sup svg tbody td template tfoot th thead time title tr tt u var video xml',
);
/** Attributes that need no value. */
const flags = words(
  'allowfullscreen async autofocus border checked compact contenteditable controls defer disabled hidden ismap itemscope ' +
    'multiple noshade novalidate nowrap open readonly required reversed selected',
);

export const isHtmlTag = (name: string): boolean => blockTags.has(name) || voidTags.has(name) || otherTags.has(name);

export type Tag = {
  /** The tag name. It and the attribute names are in lower case; attribute values are as written. */
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
  readonly kind: 'open' | 'close' | 'empty';
  /** The offset just after the tag. */
  readonly end: number;
};

const none: ReadonlyMap<string, string> = new Map();
const maxAttributes = 64;

/** Returns a function that parses the tag at a "<" in `markup`. That function returns null if the "<" is a less-than sign. */
export function tagReader(markup: string): (at: number) => Tag | null {
  const start = /<(\/?)([a-z][\w:.-]{0,60})(?=[\s/>])/iy;
  const next = /\s*(?:(\/?>)|([^\s<>=/]+|\/)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s<>]*)))?)/y;
  let closed: ReadonlySet<string> | null = null;
  const isClosed = (name: string): boolean =>
    (closed ??= new Set(markup.match(/(?<=<\/)[\w:.-]{1,61}(?=\s*>)/g)?.map((one) => one.toLowerCase()))).has(name);
  return (at) => {
    start.lastIndex = at;
    const begun = start.exec(markup);
    if (begun === null) return null;
    const name = (begun[2] ?? '').toLowerCase();
    let attributes: Map<string, string> | null = null;
    let [hasValue, hasWord] = [false, false];
    if (markup[start.lastIndex] === '>' && isHtmlTag(name))
      return { name, attributes: none, kind: begun[1] === '/' ? 'close' : 'open', end: start.lastIndex + 1 };
    next.lastIndex = start.lastIndex;
    for (let count = 0; count <= maxAttributes; count++) {
      const found = next.exec(markup);
      if (found === null) return null;
      if (found[1] !== undefined) {
        const kind = begun[1] === '/' ? 'close' : found[1] === '/>' ? 'empty' : 'open';
        const isNamed = isHtmlTag(name) || kind !== 'open' || isClosed(name);
        const isTag = hasValue || (isNamed && !hasWord);
        return isTag ? { name, attributes: attributes ?? none, kind, end: next.lastIndex } : null;
      }
      const key = (found[2] ?? '').toLowerCase();
      const quoted = found[3] ?? found[4];
      // An unquoted value is weaker evidence of a tag, because plain text such as "p<a with n=12, q>1" has one too.
      hasValue ||= quoted !== undefined || (found[5] !== undefined && !hasWord && isHtmlTag(name));
      hasWord ||= (quoted ?? found[5]) === undefined && !flags.has(key) && !/^(?:\/$|data-)/.test(key);
      (attributes ??= new Map()).set(key, quoted ?? found[5] ?? '');
    }
    return null;
  };
}
