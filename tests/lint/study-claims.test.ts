// What the documentation says of the comparison (`npm run study`) is what its committed results say.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  meanScore,
  readStudyResults,
  studyFacts,
  studyRows,
  type StudyCell,
  type StudyRow,
} from '../bench/study-results.ts';
import { studyPage, studyTable } from '../bench/study-table.ts';

const docs = join(import.meta.dirname, '../../docs');
const results = readStudyResults(join(docs, 'study/results.jsonl'));
const rows = studyRows(results);
/** Of one page, on one line. */
const textOf = (page: string): string => readFileSync(join(docs, page), 'utf8').replaceAll(/\s+/g, ' ');

const learned = ['rqe', 'qtype', 'abstracts'] as const;
const chosen = (method: StudyRow['method'], tasks: readonly StudyRow['task'][] = learned): readonly StudyRow[] =>
  rows.filter((row) => row.method === method && tasks.includes(row.task));
/** Points that a way loses beside another, over some rows: the smallest and the largest. */
function lost(from: StudyCell, to: StudyCell, some: readonly StudyRow[]): readonly [number, number] {
  const points = some
    .filter(({ cells }) => cells[from].length > 0 && cells[to].length > 0)
    .map(({ cells }) => meanScore(cells[from]) - meanScore(cells[to]));
  return [Math.min(...points), Math.max(...points)];
}

it('the tables are those of the results', () => {
  const facts = studyFacts(results);
  expect(readFileSync(join(docs, 'study/table.md'), 'utf8')).toBe(studyTable(rows, facts));
  expect(readFileSync(join(docs, 'study/table.html'), 'utf8')).toBe(studyPage(rows, facts));
});

it('docs/accuracy.md says how much synchronous training loses', () => {
  const mostOf = (method: StudyRow['method']): string =>
    lost('whole', 'steps', chosen(method, ['rqe', 'qtype', 'ade', 'symptoms', 'abstracts']))[1].toFixed(1);
  expect(textOf('accuracy.md')).toContain(
    `loses at most ${mostOf('lora')} points against centralised training, and with P-tuning v2 at most ${mostOf('prefix')}`,
  );
});

describe('docs/split.md says of the results', () => {
  const page = textOf('split.md');

  it('what split and federated training lose against centralised training', () => {
    const [least, most] = lost('centralised', 'split', chosen('lora'));
    expect(page).toContain(`${Math.max(-least, most).toFixed(1)} points apart at most`);
    expect(page).toContain(`up to ${lost('centralised', 'split', chosen('prefix'))[1].toFixed(1)} lower`);
    const [few, many] = lost('centralised', 'rounds', chosen('lora'));
    const [prefixFew, prefixMany] = lost('centralised', 'rounds', chosen('prefix'));
    expect(page).toContain(
      `In rounds, LoRA loses ${few.toFixed(0)} to ${many.toFixed(0)} points on those tasks, and P-tuning v2 ${prefixFew.toFixed(0)} to ${prefixMany.toFixed(0)}`,
    );
  });

  it('what rounds lose if the label distributions differ', () => {
    const skewed = chosen('lora', ['ade', 'symptoms']).filter(({ partition }) => partition !== 'iid');
    const [least, most] = lost('whole', 'rounds', skewed);
    expect(page).toContain(`LoRA loses ${least.toFixed(0)} to ${most.toFixed(0)}.`);
  });

  it('the perplexity of generated text, and that PubMedQA was not learned', () => {
    const [answers] = chosen('lora', ['answers']);
    const score = (cell: StudyCell): string => (answers ? meanScore(answers.cells[cell]).toFixed(1) : '');
    expect(page).toContain(
      `${score('centralised')} (centralised), ${score('split')} (split) and ${score('rounds')} (in rounds) with LoRA`,
    );
    const [pubmedqa] = chosen('lora', ['pubmedqa']);
    expect(page).toContain(
      `${meanScore(pubmedqa?.cells.rounds ?? []).toFixed(1)} % is what always answering yes gives`,
    );
  });
});
