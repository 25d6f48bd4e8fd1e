// Plants an invented patient in one hospital's data, and searches everything that a study or a run produces for her. Whatever is found must
// be stated in the terms or on the card.

import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { describeFullTerms } from '../../src-enclave/programs/cli/study/describe-terms.ts';
import { countFrameBody } from '../../src-enclave/common/wire/count-messages.ts';
import { decodeTensorFrame } from '../../src-enclave/common/wire/tensor-frame.ts';
import { areSealedRecords, openRecords } from '../../src-enclave/security/storage/sealed-records.ts';
import { canary, canaryLetters, searchFiles, wordsInBytes, wordsInTerms } from '../support/canary.ts';
import { recordStudy } from '../support/federation/recorded-study.ts';
import { HospitalAtWork } from '../support/hospital-at-work.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wardNotes } from '../support/ward-notes.ts';
import { wordsOf } from '../support/command-words.ts';

const hospitals = ['ash', 'birch', 'cedar'];
const messageSchema = z.object({ key: z.string().optional(), labels: z.array(z.int()).optional() });

/** Runs a study in which ash has these letters of hers, and searches its messages, logs, events and files. */
async function searchStudy(flags: string, letters: readonly string[]) {
  const folder = temporaryFolder();
  const study = await recordStudy({
    folder,
    flags: `--hospitals ${hospitals.join()} --labels north,south,${canary.label} --rounds 1 ${flags}`,
    rowsOf: (hospital) => wardNotes(hospital, 60, hospital === 'ash' ? letters : []),
    split: { train: 0.8, validation: 0.05, test: 0.15 },
  });
  const { frames, events } = expectDefined(study.hospitals.get('ash'), 'ash');
  const decoded = frames.flatMap((frame) =>
    areSealedRecords(frame) ? [] : decodeTensorFrame(countFrameBody(frame) ?? frame),
  );
  const messages = decoded.map(({ message }) => messageSchema.parse(message));
  // The server of a split study is given the key, so the search opens the parts as it does.
  const key = Buffer.from(messages.find((message) => message.key)?.key ?? '', 'base64');
  const parts = await Promise.all(frames.filter(areSealedRecords).map(async (part) => await openRecords(part, key)));
  const records = await Promise.all(
    parts.flatMap(({ count, read }) => Array.from({ length: count }, (_, at) => read(at))),
  );
  const aboutParts = JSON.stringify(parts.map(({ about }) => about));
  const told = JSON.stringify([events, study.serverLog, study.officeNews]);

  expect(wordsInBytes(readFileSync(join(folder, 'ash.csv')))).toContain('quernheim');
  for (const input of ['ash.csv', 'tiny']) rmSync(join(folder, input), { recursive: true });
  const { files, found } = searchFiles(folder);
  const inMessages = [...frames, ...records, aboutParts, told].flatMap((bytes) => wordsInBytes(bytes));
  return {
    files,
    found: [...found, ...inMessages, ...decoded.flatMap(({ tensors }) => wordsInTerms(tensors ?? new Map()))],
    inParts: wordsInBytes(aboutParts),
    showsHerLabel: messages.some(({ labels }) => (labels?.[2] ?? 0) > 0) || aboutParts.includes('"label":2'),
    terms: describeFullTerms(study.terms).join('\n'),
    read: (file: string) => readFileSync(join(folder, file), 'utf8'),
  };
}

it.each([
  [
    'synchronous training',
    '--together steps --epochs 1',
    /how many of your rows have each label[^\n]* read by the server/,
  ],
  [
    'secure aggregation and counts',
    '--together steps --epochs 1 --secure-aggregation --feasibility --results pooled',
    null,
  ],
  ['differential privacy', '--together steps --epochs 1 --epsilon 8', null],
  ['rounds', '--together rounds', null],
  [
    'split training without words',
    '--cut 1 --epochs 1 --no-words',
    /hidden states[^\n]* its label, [^.]*\. All of this can be read by the server/,
  ],
])(
  '%s reveals none of the canary patient’s words, and her label only if the terms say so',
  async (_, flags, statement) => {
    const { files, found, showsHerLabel, terms } = await searchStudy(flags, canaryLetters(6));
    expect(files.filter((file) => file.startsWith('study/results/'))).toEqual(
      expect.arrayContaining([expect.stringMatching(/README\.md$/), expect.stringMatching(/report\.html$/)]),
    );
    expect(found).toEqual([]);
    expect(showsHerLabel).toBe(statement !== null);
    expect(terms).toMatch(statement ?? /^Sent/m);
  },
);

it('reveals the canary’s words, but no identifier, only to the enclave of a split study, as its terms say', async () => {
  const { found, inParts, terms } = await searchStudy('--cut 1 --epochs 1', canaryLetters(6));
  expect(new Set(inParts)).toEqual(new Set(['concealed', 'zorvanitis', 'bridegroom']));
  expect(found).toEqual(inParts);
  expect(terms).toMatch(/its words in alphabetical order[^\n]* read by the server/);
});

it('lists the canary’s words, but no identifier, if her letters count as many people; the terms and the card say so', async () => {
  const { files, found, terms, read } = await searchStudy(
    '--together steps --adapter head',
    canaryLetters(12, canary.label, true),
  );
  const finds = found.map((find) => find.replace(/^.*\//, ''));
  const inWordHead = ['concealed', 'zorvanitis', 'bridegroom'].map((word) => `word_head.safetensors: ${word}`);
  expect(new Set(finds)).toEqual(new Set(inWordHead));
  expect(terms).toMatch(/model lists the words .* every row counts as one person/);
  const card = files.find((file) => /^study\/results\/.*README\.md$/.test(file));
  expect(read(expectDefined(card, 'card'))).toMatch(/word_head\.safetensors` lists the words/);
});

it('leaves no trace of the canary in a run, its export and report, stored data, the audit log or her withdrawal certificate', async () => {
  const here = new HospitalAtWork(60, 8);
  appendFileSync(here.file, `${canaryLetters(6, 'south').join('\n')}\n`);
  await here.register({});
  rmSync(here.file);
  const model = await writeTinyModel(temporaryFolder());
  const keys = join(temporaryFolder(), 'keys.txt');
  writeFileSync(keys, canary.key);
  const printed: unknown[] = [];
  for (const command of [
    `train --dataset notes --study pilot --model ${model} --threads 1 --adapter head --out run`,
    'export run --format onnx --out exported-onnx',
    `consent withdraw --keys ${keys} --require-match --name Ash --yes --out certificate.json`,
    'audit export --out audit.jsonl',
  ]) {
    const { ended, lines } = here.start(wordsOf(command));
    const { exitCode, last } = await ended;
    expect(exitCode, `${command}: ${last.message}`).toBe(0);
    printed.push(lines);
  }
  // The export carries the tokenizer, whose vocabulary has some of her ordinary words.
  const { files, found } = searchFiles(here.folder);
  expect(files).toEqual(
    expect.arrayContaining(['run/adapter/word_head.safetensors', 'run/report.html', 'certificate.json', 'audit.jsonl']),
  );
  expect([
    ...found.filter((find) => !find.includes('tokenizer.json')),
    ...wordsInBytes(JSON.stringify(printed)),
  ]).toEqual([]);
});
