// Assembles a report for a journal from the facts of a run or a study and from the authors' texts. Its structure follows TRIPOD+AI.

import type { PaperField, PaperTexts } from '../../common/schemas/results/paper.ts';
import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import { linesOf } from '../render/blocks.ts';
import { checklistOf } from './checklist.ts';
import { createExhibits, nameOf, paragraph, type Block, type Manuscript } from './exhibits.ts';
import type { PaperFacts } from './facts.ts';
import { generatedTexts } from './generated-texts.ts';
import type { Part } from './items.ts';
import { publishable } from './publishable.ts';
import { referencesIn } from './references.ts';
import { flowBlocks, hospitalBlocks, performanceBlocks } from './results.ts';
import { wordingIn } from './wording.ts';

const outline = [
  ['abstract', ['abstract']],
  ['introduction', ['background', 'objectives']],
  ['methods', ['data', 'outcome', 'annotation', 'sampleSize', 'model', 'analysis', 'fairness', 'ethics']],
  ['results', ['flow', 'participants', 'performance', 'hospitals']],
  ['discussion', ['interpretation', 'limitations']],
  ['declarations', ['funding', 'registration', 'availability', 'involvement']],
] as const satisfies readonly (readonly [string, readonly Part[]])[];

export const blocksOf = ({ front, sections }: Pick<Manuscript, 'front' | 'sections'>): Block[] => [
  ...front,
  ...sections.flatMap(({ parts }) => parts.flatMap(({ blocks }) => blocks)),
];

export function writeManuscript(exact: PaperFacts, texts: PaperTexts, language: ResultLanguage): Manuscript {
  const facts = publishable(exact);
  const wording = wordingIn(language);
  const { say } = wording;
  const writing = { facts, wording, exhibits: createExhibits(wording) };
  const generated = generatedTexts(facts, wording);
  const checklist = checklistOf(facts, wording);
  const fieldOf = (field: PaperField) => {
    const hint = checklist.hintFor(field);
    const label = say.parts[field];
    const own = { generated: generated[field] ?? '', typed: texts[field] ?? null };
    return { kind: 'field', field, label, hint, ...own, placeholder: say.toComplete({ what: hint || label }) } as const;
  };
  const blocksIn = (part: Part): Block[] => {
    if (part === 'flow') return flowBlocks(writing);
    if (part === 'performance') return performanceBlocks(writing);
    return part === 'hospitals' ? hospitalBlocks(writing) : [fieldOf(part)];
  };
  const notice: Block[] = facts.notice === null ? [] : [{ kind: 'notice', text: say.notices[facts.notice] }];
  const front = [fieldOf('title'), fieldOf('authors'), ...notice];
  const written = new Map<Part, Block[]>(
    outline.flatMap(([, parts]) => parts.map((part) => [part, blocksIn(part)] as const)),
  );
  written.set('title', [fieldOf('title')]);
  const sections = outline.map(([section, parts]) => ({
    heading: say.sections[section],
    parts: parts.map((part) => ({
      heading: parts.length > 1 ? say.parts[part] : null,
      blocks: written.get(part) ?? [],
    })),
  }));
  const { name, citation } = checklist;
  const head = [say.columns.item, say.columns.topic, say.columns.section];
  const table = writing.exhibits.table(
    say.captions.checklist({ name }),
    head,
    checklist.rowsFor(written),
    '',
    head.length,
  );
  const appendix = [paragraph(say.checklist({ table: nameOf(table), name, citation })), table];
  const cited = [...blocksOf({ front, sections }), ...appendix].flatMap((block) =>
    block.kind === 'field' ? linesOf(block) : block.kind === 'paragraph' ? block.text : [],
  );
  const references = referencesIn(cited).map((text): Block => ({ kind: 'reference', text }));
  return {
    language,
    title: linesOf(fieldOf('title')).join(' '),
    isSimulated: facts.notice === 'simulation' || facts.notice === 'simulatedStudy',
    front,
    sections: [
      ...sections,
      { heading: say.sections.references, parts: [{ heading: null, blocks: references }] },
      { heading: say.sections.appendix({ name }), parts: [{ heading: null, blocks: appendix }] },
    ],
  };
}
