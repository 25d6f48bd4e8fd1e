// Numbers a report's tables and figures in the order in which they are made, and defines the manuscript that holds them.

import type { BlockOf, PaperBlock } from '../../common/schemas/results/paper.ts';
import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import { svgOf, type Drawing } from '../render/drawing.ts';
import type { Wording } from './wording.ts';

export type Figure = BlockOf<'figure'> & { readonly drawing: Drawing };
export type Table = BlockOf<'table'>;
/** The blocks of render/blocks.ts that a manuscript may use. */
export type Block = Exclude<PaperBlock, { kind: 'figure' }> | Figure;

/** A `Paper` whose figures also have the drawings from which the Word file is made. */
export type Manuscript = {
  readonly language: ResultLanguage;
  readonly title: string;
  readonly isSimulated: boolean;
  readonly front: Block[];
  readonly sections: {
    readonly heading: string;
    readonly parts: { readonly heading: string | null; readonly blocks: Block[] }[];
  }[];
};

export const paragraph = (text: string): Block => ({ kind: 'paragraph', text });

/** Returns how the text refers to a table or figure, such as "Table 2". */
export const nameOf = ({ label, number }: Table | Figure): string => `${label} ${number}`;

export function createExhibits({ say }: Wording) {
  let [tables, figures] = [0, 0];
  return {
    table: (caption: string, head: string[], rows: string[][], note = '', textColumns = 1): Table => ({
      kind: 'table',
      label: say.table,
      number: ++tables,
      caption,
      head,
      rows,
      note,
      textColumns,
    }),
    figure: (name: string, caption: string, drawing: Drawing): Figure => ({
      kind: 'figure',
      label: say.figure,
      number: ++figures,
      caption,
      fileName: `figure-${figures}-${name}.svg`,
      svg: svgOf(drawing, caption),
      drawing,
    }),
  };
}
export type Exhibits = ReturnType<typeof createExhibits>;
