// Fills in a report's checklist: TRIPOD-LLM for a generative model, and TRIPOD+AI otherwise. An item is claimed only if the report has
// generated content for it. What the authors typed cannot be checked, so they are asked to confirm those items.

import { linearForm } from '../../common/options/reading.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { linesOf } from '../render/blocks.ts';
import type { Block } from './exhibits.ts';
import { hasGeneratedText, hasGenerativeModel, type PaperFacts } from './facts.ts';
import { checklists, type aiItems, type Content, type Item, type Part } from './items.ts';
import type { Wording } from './wording.ts';

/** The conditions are those under which generated-texts.ts and results.ts write each content. */
function contentOf(facts: PaperFacts, blocks: readonly Block[]): Readonly<Record<Content, boolean>> {
  const { local, training, evaluations, approvals = [], compute, reading, task } = facts;
  const languageModel = linearForm(reading) === undefined;
  return {
    text: blocks.length > 0,
    table: blocks.some(({ kind }) => kind === 'table'),
    years: local?.train !== null && Boolean(local?.dataset?.imported.statistics.years),
    dataset: Boolean(local?.dataset),
    annotators: local?.dataset?.card.labelled !== undefined,
    languageModel,
    training: training !== null,
    heldOut: training !== null && languageModel,
    balancing: Boolean(training?.linear),
    output: languageModel && ['class', 'labels'].includes(specOf(task).target.kind),
    generation: hasGeneratedText(facts),
    results: evaluations.some(({ suppressed }) => suppressed !== 'all'),
    subgroups: evaluations.some(({ model }) => (model.groups?.length ?? 0) > 0),
    validation: evaluations.some(({ kind }) => kind === 'validation'),
    compute: compute !== undefined,
    approval: approvals !== 'locked' && approvals.length > 0,
  };
}

export function checklistOf(facts: PaperFacts, { say }: Wording) {
  const { name, citation, items, development, evaluation } = checklists[hasGenerativeModel(facts) ? 'llm' : 'ai'];
  const aiTopics: Readonly<Record<string, string>> = say.items satisfies Record<keyof typeof aiItems, string>;
  const topics: typeof aiTopics = hasGenerativeModel(facts) ? say.llmItems : aiTopics;
  const inapplicable = new Set([
    ...(facts.study?.given ? development : []),
    ...((facts.study?.validators.length ?? 0) > 0 ? [] : evaluation),
  ]);
  const all = Object.entries<Item>(items)
    .map(([id, item]) => ({ ...item, id, topic: topics[id] ?? aiTopics[item.sameAs ?? ''] ?? '' }))
    .toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  const coverageOf = ({ part, fully, partly }: Item, blocks: readonly Block[] = []): string => {
    const [section, field] = [say.parts[part], blocks.find((block) => block.kind === 'field')];
    if (field && linesOf(field).length === 0) return say.coverage.none;
    if (field && field.typed !== null) return say.coverage.edited({ section });
    const has = contentOf(facts, blocks);
    if (fully && has[fully]) return section;
    if (!partly || !has[partly]) return say.coverage.none;
    return say.coverage[part === 'performance' ? 'noSubgroups' : 'partly']({ section });
  };
  return {
    name,
    citation,
    /** Lists what the checklist expects in a part. */
    hintFor: (part: Part): string =>
      all
        .filter((item) => item.part === part && !inapplicable.has(item.id))
        .map(({ id, topic }) => `${topic} (${id})`)
        .join('; '),
    rowsFor: (written: ReadonlyMap<Part, readonly Block[]>): string[][] =>
      all.map((item) => [
        item.id,
        item.topic,
        inapplicable.has(item.id) ? say.inapplicable : coverageOf(item, written.get(item.part)),
      ]),
  };
}
