// Turns the layers of annotated documents into columns. `spans` holds every layer, labelled by its label feature or else by the layer's
// name. If there is more to choose from, each layer and each of its features also has a column, such as `Drug` and `Drug.route`.

import { spansCell } from '../../../common/schemas/tasks/spans/span-cell.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import { maximumColumns } from '../limits.ts';
import type { ReadContext } from '../read-context.ts';
import type { RowLog } from '../row-log.ts';
import { invalid } from '../source-failure.ts';
import type { AnnotatedDocument, Mark, Passage } from './annotated-document.ts';
import { noteAnnotations, selectedAmong } from './annotation-notes.ts';

/** The usual names of a label feature, in order of preference. */
const labelFeatures = ['label', 'labels', 'value', 'type', 'category', 'class', 'tag', 'kind', 'entitytype'];
/** Features that hold free text or references. They never become labels or columns. */
const remarkFeatures = /^(?:comments?|notes?|remarks?|id|identifier|text)$/i;
/** Layers whose name says nothing about an annotation, so that one without features has no label. */
const genericLayers = /^(?:Span|NamedEntity|Entity|Annotation|PHI)$/;

/** Maps each layer of a column to the feature that labels it. Null means that the layer's name is the label. */
type Column = ReadonlyMap<string, string | null>;

/** The layers and features of all documents of a source. A file declares only those that it uses, so one file is not enough. */
export class DocumentLayers {
  /** For each feature of each layer, whether any value is a word rather than a number or a truth value. */
  readonly #layers = new Map<string, Map<string, boolean>>();
  readonly #isOnlyFeatureLabel: boolean;
  #size = 0;

  /** @param isOnlyFeatureLabel Whether a layer's only feature is its label, whatever its name. In i2b2 XML it is an attribute instead. */
  constructor(isOnlyFeatureLabel: boolean) {
    this.#isOnlyFeatureLabel = isOnlyFeatureLabel;
  }

  /** @throws Failure data-invalid if there are too many layers and features. */
  add({ passages }: AnnotatedDocument): void {
    for (const { layer, features } of passages.flatMap(({ marks }) => marks)) {
      const known = this.#layers.get(layer) ?? new Map<string, boolean>();
      this.#size -= this.#layers.has(layer) ? known.size + 1 : 0;
      this.#layers.set(layer, known);
      for (const [name, value] of features)
        if (!remarkFeatures.test(name))
          known.set(name, known.get(name) === true || !/^(?:true|false|[-\d. ]+)$/.test(value));
      this.#size += known.size + 1;
      if (this.#size > maximumColumns) throw invalid('tooManyLayers', { limit: maximumColumns });
    }
  }

  columns(): ReadonlyMap<string, Column> {
    const all = new Map([...this.#layers].map(([layer, features]) => [layer, this.#labelFeature(layer, features)]));
    // A feature with an unusual name may not be meant as the label, so the layer's name can be chosen instead.
    const hasOwnName = (layer: string): boolean =>
      !genericLayers.test(layer) && !labelFeatures.includes(all.get(layer)?.toLowerCase() ?? '');
    const own = [...this.#layers].flatMap(([layer, features]): [string, Column][] => [
      ...(hasOwnName(layer) ? [[layer, new Map([[layer, null]])] satisfies [string, Column]] : []),
      ...[...features.keys()].map((name): [string, Column] => [`${layer}.${name}`, new Map([[layer, name]])]),
    ]);
    const others = own.length > 1 ? own.filter(([name]) => !['file', 'text', 'spans'].includes(name)) : [];
    return new Map([['spans', all], ...others]);
  }

  #labelFeature(layer: string, features: ReadonlyMap<string, boolean>): string | null {
    const names = [...features.keys()];
    const [usual] = labelFeatures.flatMap((wanted) => names.filter((name) => name.toLowerCase() === wanted));
    const [only, ...more] = names.filter((name) => features.get(name));
    // cTAKES gives each mention numeric features and a `subject`, which is not its label.
    const isLabel = this.#isOnlyFeatureLabel && more.length === 0 && !features.has('discoveryTechnique');
    return usual ?? (isLabel ? only : undefined) ?? (genericLayers.test(layer) ? 'label' : null);
  }
}

/** Says which layers `spans` holds, if there are other columns to choose from. */
export function noteSpanColumns(log: RowLog, layers: readonly string[], columns: readonly string[]): void {
  const listed = (names: readonly string[]): string => names.slice(0, 20).join(', ') + (names.length > 20 ? ', …' : '');
  if (columns.length > 0) log.tell(noteOf('span-columns', { layers: listed(layers), columns: listed(columns) }));
}

/** Returns a function that gives a passage's span columns, and counts what the selected column leaves out. */
export function layerFields(
  columns: ReadonlyMap<string, Column>,
  { log, options }: ReadContext,
): (passage: Passage) => [string, string][] {
  const names = [...columns.keys()];
  const [selected] = selectedAmong(names, options);
  const learned: Column = columns.get(selected ?? 'spans') ?? new Map();
  if ((selected ?? 'spans') === 'spans') {
    const layers = [...learned].map(([layer, feature]) => (feature === null ? layer : `${layer}.${feature}`));
    noteSpanColumns(log, layers, names.slice(1));
  }
  const wanted = selected === undefined ? [...columns] : [[selected, learned] as const];
  return ({ text, marks }) => {
    for (const mark of marks) {
      const feature = learned.get(mark.layer);
      if (feature === undefined) log.note('other-layers');
      else if (mark.start === mark.end) log.note('annotations-left-out');
      else if (labelIn(learned, mark) === undefined) log.note('spans-unlabelled');
      else noteAnnotations(log, 'features-left-out', mark.features.size - (feature === null ? 0 : 1));
    }
    return wanted.map(([name, column]) => [name, cellOf(column, marks, text)]);
  };
}

function labelIn(column: Column, { layer, features }: Mark): string | undefined {
  const feature = column.get(layer);
  if (feature === undefined) return undefined;
  return feature === null ? layer : features.get(feature)?.trim() || undefined;
}

function cellOf(column: Column, marks: readonly Mark[], text: string): string {
  const spans = marks.flatMap((mark) => {
    const label = labelIn(column, mark);
    return label === undefined || mark.start === mark.end
      ? []
      : [{ start: mark.start, end: mark.end, label, ...('quote' in mark && { text: mark.quote }) }];
  });
  // A format with a quote of its own does not define its offset unit, so its spans are passed on as written.
  return marks.some((mark) => 'quote' in mark) ? JSON.stringify(spans) : spansCell(spans, text);
}
