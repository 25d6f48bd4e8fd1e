// Pairs of a question as somebody asks it and a known one, and questions with their answers.

import type { Random } from '../../src-enclave/common/base/random.ts';
import { Draft, readPhrases } from './phrases.ts';
import type { Part, Row } from './rows.ts';

const phrases = readPhrases('questions');
const entriesOf = (list: string): number[] => [...(phrases.get(list)?.entries.keys() ?? [])];

function questionOf(draft: Draft): { readonly chq: string; readonly faq: string } {
  draft.take('asked');
  return { chq: draft.write('<chq>'), faq: draft.write('<faq>') };
}

/** Each of 800 different questions stands beside the known question that answers it, and beside one that does not. */
export function pairs(random: Random): Row[] {
  const draft = (): Draft => new Draft(phrases, random).take('illness');
  const asked = new Set<string>();
  const rows: Row[] = [];
  while (asked.size < 800) {
    const first = draft();
    // Some ask another thing about the same illness or drug.
    const [own, other] = [questionOf(first), questionOf(random.uniform() < 0.4 ? first : draft())];
    if (asked.has(own.chq) || own.faq === other.faq) continue;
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
