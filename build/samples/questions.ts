// Pairs of a question as somebody asks it and a known one, and questions with their answers.

import type { Random } from '../../src-enclave/base/random.ts';
import { Draft, readPhrases } from './phrases.ts';
import type { Part, Row } from './rows.ts';

const phrases = readPhrases('questions');
const entriesOf = (list: string): number[] => [...(phrases.get(list)?.entries.keys() ?? [])];

/** Each of 800 different questions stands beside the known question that answers it, and beside one about something else. */
export function pairs(random: Random): Row[] {
  const draw = () => {
    const draft = new Draft(phrases, random).take('illness').take('asked');
    const [chq, faq] = [draft.write('<chq>'), draft.write('<faq>')];
    return { chq, faq, topic: draft.write(faq.includes(draft.write('<drug>')) ? '<drug>' : '<illness>') };
  };
  const asked = new Set<string>();
  const rows: Row[] = [];
  while (asked.size < 800) {
    const [own, other] = [draw(), draw()];
    if (asked.has(own.chq) || own.topic === other.topic) continue;
    const place = asked.add(own.chq).size % 8;
    const part: Part = place < 4 ? 'train' : place === 4 ? 'val' : 'test';
    for (const { faq } of random.shuffle([own, other]))
      rows.push({ part, cells: { pid: String(rows.length + 1), chq: own.chq, faq, entails: String(faq === own.faq) } });
  }
  return rows;
}

/** Five questions about each illness; the illnesses to test on are not among those to train on. */
export function answers(random: Random): Row[] {
  return entriesOf('illness').flatMap((illness) =>
    entriesOf('answered').map((kind): Row => {
      const draft = new Draft(phrases, random).take('illness', illness).take('answered', kind);
      const cells = ['question', 'answer', 'qtype'].map((column) => [column, draft.write(`<${column}>`)] as const);
      return { part: illness < 24 ? 'train' : 'test', cells: Object.fromEntries(cells) };
    }),
  );
}
