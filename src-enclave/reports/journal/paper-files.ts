// Returns the contents of the files in which a manuscript is exported.

import type { PaperFormat } from '../../common/schemas/results/paper.ts';
import { section, type Blocks } from '../render/blocks.ts';
import { renderPage } from '../render/page.ts';
import type { Manuscript } from './exhibits.ts';
import { blocksOf } from './manuscript.ts';

export const paperExtensions = { word: '.docx', html: '.html' } as const;

/** Returns one HTML file for reading and printing, whose figures are inline SVG. */
export function renderHtml({ language, title, isSimulated, front, sections }: Manuscript): string {
  const body = sections.map(({ heading, parts }) =>
    section({
      heading,
      blocks: parts.flatMap((part): Blocks =>
        part.heading === null ? part.blocks : [section({ heading: part.heading, blocks: part.blocks })],
      ),
    }),
  );
  const prefix = isSimulated ? 'SIMULATED – ' : '';
  return renderPage({ title: prefix + title, language, theme: 'journal', blocks: [...front, ...body] });
}

/** The Word library is large, so it is loaded only when a Word file is written. */
export async function renderPaper(manuscript: Manuscript, format: PaperFormat): Promise<string | Uint8Array> {
  return format === 'html' ? renderHtml(manuscript) : await (await import('./render-word.ts')).renderWord(manuscript);
}

/** Returns the file name and the SVG source of each figure. */
export function figureFiles(manuscript: Manuscript): (readonly [name: string, svg: string])[] {
  const prefix = manuscript.isSimulated ? 'SIMULATED-' : '';
  return blocksOf(manuscript).flatMap((block) =>
    block.kind === 'figure' ? [[prefix + block.fileName, block.svg] as const] : [],
  );
}
