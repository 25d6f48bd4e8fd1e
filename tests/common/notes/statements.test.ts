import { execFileSync, spawnSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { assetPath } from '../../../src-enclave/common/base/assets.ts';
import * as cues from '../../../src-enclave/common/notes/cues.ts';
import { statementsOf, withHeading } from '../../../src-enclave/common/notes/statements.ts';
import { redactedSource, wordBagOf, wordLists, wordsByScope } from '../../../src-enclave/ml/model/heads/word-scopes.ts';
import { statementPassages } from '../../../src-enclave/ml/training/batching/statement-passages.ts';
import { examples, untidyNote } from './examples.ts';
import { textItems } from '../../../src-enclave/ml/tasks/spans/items.ts';
import { caseCount } from '../../support/soak.ts';

const read = (note: string): readonly string[] => statementsOf(note).map(withHeading);
const count = caseCount({ usual: 300, soak: 30_000 });
const notes = [...Object.values(examples).map(([note]) => note), ...fc.sample(untidyNote, { seed: 1, numRuns: count })];

it.each(Object.entries(examples))('reads %s', (_, [note, ...statements]) => {
  expect(read(note)).toEqual(statements);
});

it('points into the original text', () => {
  const note = '😷 Risks:\r\n 1. No sign of\r\n    stroke.  Fall: N\u001EHome';
  const quoted = statementsOf(note).map(({ start, end }) => note.slice(start, end));
  expect(quoted).toEqual(['1. No sign of\r\n    stroke.', 'Fall: N', 'Home']);
});

it('loses no finding, wherever it is in the note', () => {
  for (const [at, note] of notes.entries()) {
    const whole = note.slice(0, at % (note.length + 1)) + 'Qqq' + note.slice(at % (note.length + 1));
    expect({ whole, read: read(whole).join() }).toEqual({ whole, read: expect.stringContaining('Qqq') });
  }
});

it('cuts only a statement that exceeds the window, and repeats its heading', () => {
  const lengths = (text: string) => text.split(' ').flatMap(({ length }) => (length > 0 ? [length] : []));
  const passages = statementPassages('Risks:\nAF\nfall gout ulcer stroke', lengths, 3);
  expect(passages.map(({ ids }) => ids.join())).toEqual(['6,2', '6,4,4', '6,5,6']);
  expect(statementPassages('--', lengths, 3)).toMatchObject([{ ids: [] }]);
});

it('gives the word features the scopes of answers and headings', () => {
  const note = 'no rash\ngout\n\n[ ] Fall\n[x] Ulcer\nFamily history:\n- asthma\n- stroke';
  expect(wordBagOf({ note })).toEqual([
    'gout ulcer yes',
    'fall no no rash',
    'asthma family family history history stroke',
  ]);
  expect(wordBagOf(redactedSource({ note: 'Ann: no' }, (text) => text.replace('Ann', '')))).toEqual(['', 'no', '']);
});

const program = `
import json, sys, note_statements as reader
notes = json.load(sys.stdin)
print(json.dumps({
    "statements": [[reader.with_heading(*one) for one in reader.statements_of(note)] for note in notes],
    "sentences": list(map(reader.as_sentences, notes)),
    "items": list(map(reader.text_items, notes)),
    "cues": [sorted(one) for one in vars(reader).values() if isinstance(one, set)],
}))`;

it.runIf(spawnSync('python3', ['--version']).status === 0)('has a Python port that gives the same result', () => {
  const options = { cwd: assetPath('export'), input: JSON.stringify(notes), maxBuffer: 2 ** 28 };
  const found = JSON.parse(execFileSync('python3', ['-B', '-X', 'utf8', '-c', program], options).toString());
  const sets = [cues.abbreviations, cues.openEndings, cues.openBeginnings, cues.headingWords, cues.denials];
  expect(found.cues).toEqual(sets.map((words) => [...words].toSorted()));
  expect(found.items).toEqual(notes.map(textItems));
  for (const [at, note] of notes.entries())
    expect([note, found.statements[at], wordsByScope(found.sentences[at])]).toEqual([
      note,
      read(note),
      wordLists({ note }, true),
    ]);
});
