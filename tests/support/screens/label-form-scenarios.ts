// The screens that ask about the form of labels: coded values and multi-hot vectors in an import, and similar codes in a study.

import type { ImportAnswers, SourceFacts } from '../../../src-main/contract/index.ts';
import type { Scenario } from './app-double.ts';
import { answered, datasetEntry, importView, reading, withData } from './data-samples.ts';
import { invitedStudy } from './study-views.ts';

const task = 'multi-label';

function importOf(labels: readonly string[], more: Partial<SourceFacts['columns'][number]>) {
  const { source } = importView(answered, {}).facts;
  const usual = { type: 'number', filled: 900, distinct: 3, averageCharacters: 2, identifier: null } as const;
  const texts = source?.columns.filter(({ name }) => name === 'letter_text') ?? [];
  const columns = Object.fromEntries(labels.map((name) => [name, 'answer' as const]));
  const answers: ImportAnswers = {
    ...answered,
    task: answered.task && { ...answered.task, task },
    fields: { columns: { letter_text: 'text', ...columns } },
  };
  return {
    answers,
    source: source && { ...source, columns: [...texts, ...labels.map((name) => ({ ...usual, name, ...more }))] },
  };
}

export const labelFormScenarios: readonly Scenario[] = [
  {
    name: 'import-label-values',
    place: '#/import/import-0123456789ab/identifiers',
    state: () => {
      const findings = ['has_oedema', 'has_pneumonia'];
      const { answers, source } = importOf(findings, {});
      const labelValues = findings.flatMap((column, at) =>
        ['1', '2'].map((value) => ({ column, value, rows: 310 * Number(value) + at })),
      );
      return withData({ imports: [importView(answers, { source, reading: { ...reading, rows: 0, labelValues } })] });
    },
  },
  {
    name: 'import-label-names',
    place: '#/import/import-0123456789ab/fields',
    state: () => {
      const { answers, source } = importOf(['labels'], { type: 'list', listed: 4, positions: 4 });
      return withData({ imports: [importView(answers, { source })] });
    },
  },
  {
    name: 'study-invited-similar-codes',
    place: `#/studies/${invitedStudy().id}/terms`,
    state: () => {
      const study = invitedStudy();
      const recipe = { ...study.terms.recipe, task, labels: ['E11.9', 'I10', 'J45.9'] } as const;
      const dataset = datasetEntry({ card: { ...datasetEntry().card, task, labels: ['E119', 'I10', 'J459', 'K21'] } });
      return {
        ...withData({ registered: [dataset] }),
        studies: [{ ...study, terms: { ...study.terms, recipe: { ...recipe, labels: [...recipe.labels] } } }],
      };
    },
  },
];
