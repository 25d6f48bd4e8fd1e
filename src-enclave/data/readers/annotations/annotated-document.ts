// The common form into which WebAnno TSV, UIMA XMI and i2b2 XML files are parsed: texts with annotations in named layers.

import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';

/** An annotated range. `features` holds the attributes that have a value. */
export type Mark = TextRange & {
  readonly layer: string;
  readonly features: ReadonlyMap<string, string>;
  /** The text that the file quotes for the range. */
  readonly quote?: string | undefined;
};

/** The text of one row, which is a sentence or a whole document. */
export type Passage = { readonly line: number; readonly text: string; readonly marks: readonly Mark[] };

export type AnnotatedDocument = {
  readonly passages: readonly Passage[];
  /** Labels of the whole document, by column name. */
  readonly labels?: ReadonlyMap<string, string>;
  /** The number of annotations that are not spans, such as relations. */
  readonly relations: number;
  /** The number of annotations in linguistic layers, such as parts of speech. */
  readonly linguistic: number;
  /** The number of discontinuous spans, of which each part became a mark. */
  readonly discontinuous?: number;
};

/** True for the types of DKPro Core and cTAKES that describe grammar rather than entities. `type` may be a name or a namespace URI. */
export const isLinguistic = (type: string): boolean =>
  /(?:dkpro.core.api|ctakes.typesystem.type).(?:lexmorph|segmentation|syntax|coref|textspan)\b/.test(type);

/** Parses an offset. Null unless it consists of digits. */
export const offsetOf = (written: string | undefined): number | null =>
  /^\d{1,9}$/.test(written ?? '') ? Number(written) : null;
