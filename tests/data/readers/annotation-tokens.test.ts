// The columns of CoNLL files, and lists of tokens with lists of tags.

import { describe, expect, it } from 'vitest';
import { lines } from './reading.ts';
import { sourceOf, spanRows } from './span-rows.ts';

const conll = (content: string): string => sourceOf({ 'a.conll': content });

describe('CoNLL', () => {
  it.each([
    ['a document ID and a number', 'n1 0 Has O\nn1 1 lung B-D\nn1 2 cancer I-D\n'],
    ['token IDs', 't1 Has O\nt2 lung B-D\nt3 cancer I-D\n'],
    ['offsets', '0 3 Has O\n4 8 lung B-D\n9 15 cancer I-D\n'],
    ['parts of speech', 'VBZ Has O\nNN lung B-D\nNN cancer I-D\n'],
  ])('finds the words after %s', async (_, content) => {
    expect((await spanRows(conll(content))).rows).toEqual(['Has [lung cancer](D)']);
  });

  it('counts a column that repeats the labels of an earlier one, and reads it if it is chosen', async () => {
    const path = conll('1\tlung\tB-D\tO\n2\tcancer\tI-D\tB-D\n');
    expect(await spanRows(path)).toEqual({
      rows: ['[lung cancer](D)'],
      notes: { 'other-layers': 1, 'span-columns': { layers: 'column 3', columns: 'column 3, column 4' } },
    });
    expect((await spanRows(path, 'text', 'column 4')).rows).toEqual(['lung [cancer](D)']);
  });

  it('restores the spacing and the multiword tokens of CoNLL-U', async () => {
    const tokens = ['1-2 zum _', '1 zu NER=O', '2 dem NER=O', '3 Arzt NER=B-P|SpaceAfter=No', '4 . NER=O'];
    const body = tokens.map((line) => line.replace(/ (\S+) /, '\t$1\t_\t_\t_\t_\t0\t_\t_\t')).join('\n');
    expect((await spanRows(sourceOf({ 'a.conllu': `# text = zum Arzt.\n${body}\n` }))).rows).toEqual([
      'zum [Arzt](P).',
    ]);
  });

  it.each([
    ['1 O\n2 B-D\n3 I-D\n', /no column of words/],
    ['NN O\nNN B-D\nVBZ O\n', /no column of words/],
    ['1 Has\n2 flu\n', /without a column of entity tags/],
    ['Has O O\nthe O O\nflu Disease O\nand O O\niron O B-Drug\n', /line 3 of a\.conll: .*not a token/],
    ['Has O\n\nflu B-D\n\n'.repeat(10), /empty line after nearly every token/],
  ])('refuses an ambiguous file (%#)', async (content, message) => {
    await expect(spanRows(conll(content))).rejects.toThrow(message);
  });
});

describe('lists of tokens', () => {
  const tokens = ['Has', 'flu', '.'];
  const read = async (row: object, text = 'tokens') =>
    (await spanRows(sourceOf({ 'a.jsonl': lines(row, row) }), text, 'ner_tags')).rows[0];

  it('keep the spacing of the row’s own text, and may have any name', async () => {
    const tags = { ner_tags: ['O', 'B-D', 'O'] };
    expect(await read({ text: 'Has  flu.', tokens, ...tags }, 'text')).toBe('Has  [flu](D).');
    expect(await read({ sentence: tokens, ...tags }, 'sentence')).toBe('Has [flu](D) .');
  });

  it.each([
    [[0, 1, 0], /are numbers, and the file does not name them/],
    [['O', 'B-D'], /one tag .* for each of the 3 tokens/],
    [[], /one tag .* for each of the 3 tokens/],
    [['O', 'Disease', 'O'], /one tag such as O/],
  ])('are refused with the tags %j', async (tags, message) => {
    await expect(read({ tokens, ner_tags: tags })).rejects.toThrow(message);
  });
});
