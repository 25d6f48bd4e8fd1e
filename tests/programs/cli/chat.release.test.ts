// Conversations and plain text as a person trains on them: alone, from an earlier adapter, and between hospitals.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { mistakesOf } from '../../../src-enclave/programs/desktop/models/mistakes.ts';
import { loadDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf } from '../../support/cli-process.ts';
import {
  importFile,
  openStewardData,
  pilotApproval,
  pilotStudy,
  questionAnswers,
  writePassphrase,
} from '../../support/steward.ts';
import { first, last, writeChats } from '../../support/tiny-chats.ts';
import { runRealStudy } from '../../support/real-study.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { wordsOf } from '../../support/command-words.ts';

const computing = '--threads 1';

async function setUp() {
  const folder = temporaryFolder();
  await writeChats(folder);
  const words = (line: string): readonly string[] => wordsOf(`${line} --data rows.jsonl ${computing}`);
  return { folder, run: (line: string) => runHere(words(line), folder), words };
}

/** What the app gets for “Read some answers” of the run `one`. */
async function readInApp(folder: string) {
  const [storeRoot, path] = [join(folder, 'store'), join(folder, 'rows.jsonl')];
  const where = { adapter: join(folder, 'one'), model: join(folder, 'tiny'), weights: 'stored', storeRoot } as const;
  const model = await openPredictor({ ...where, engine: 'onnx', arithmetic: 'float32', threads: 1 });
  onTestFinished(model.dispose);
  const dataset = await loadDataset({
    path,
    task: 'chat',
    text: 'conversation',
    answer: 'completion',
    split: '80/10/10',
    seed: 1,
  });
  const readRows = () => Promise.resolve({ dataset, registered: null, isPublic: false, study: null });
  const log = openAuditLog(dataFolders(storeRoot).ledger, () => Date.now());
  const opened = { ...model, initial: model.parameters, run: null };
  return await mistakesOf(opened, { id: 'one', from: 'run' }, { readRows, log }, new AbortController().signal);
}

it('learns every response of a conversation, flags unsupported claims, and continues training with --from', async () => {
  const { folder, run, words } = await setUp();
  const how = '--model tiny --targets all --epochs 12 --batch 4 --learning-rate 0.02 --system Briefly. --out one';
  const { test } = resultOf(await run(`train --task chat ${how}`));
  expect(test).toMatchObject({
    answers: 3,
    rouge1: 1,
    unsupported: { answers: 3, doses: 3 },
    untrained: { exactMatch: 0 },
  });
  expect(readFileSync(join(folder, 'one/report.html'), 'utf8')).toMatch(/Doses not in the input[^]*Briefly\./);

  const asked = await cliHere(
    ['generate', 'Dr. Miller saw bed 11.', '--adapter', 'one', '--threads', '1'],
    folder,
    join(folder, 'store'),
  );
  expect(JSON.parse(asked.lines[0] ?? '')).toMatchObject({ answer: first });
  await cliHere(words('predict --adapter one --text conversation --out answers.csv'), folder, join(folder, 'store'));
  expect(readFileSync(join(folder, 'answers.csv'), 'utf8')).toContain(`30,${last},`);

  const { shown } = resultOf(await run('evaluate --task chat --adapter one --answers 0 --show 1'));
  expect(shown).toMatchObject([{ wanted: last, written: last, unsupported: [{ kind: 'dose' }] }]);
  expect(shown?.[0]?.input).toMatch(/^system\nBriefly\.\nuser\nDr\. \[NAME\] saw bed/);

  expect(await readInApp(folder)).toMatchObject({ written: Array.from({ length: 3 }, () => ({ written: last })) });

  const again = resultOf(await run('train --task chat --from one --system Briefly. --epochs 1 --out two'));
  expect(again.test?.untrained?.rouge1).toBe(1);
  expect(readFileSync(join(folder, 'two/report.html'), 'utf8')).toMatch(/Initial adapter[^]*one \([\da-f]{12}\)/);
  expect(refusalOf(await run('train --task chat --from one --rank 2'), 'adapter-mismatch')).toMatch(
    /does not match the new adapter/,
  );
});

it.each([
  ['chat', '--together steps --epsilon 8 --mask-identifiers --rounds 1 --epochs 1'],
  ['pretraining', '--epsilon 8 --max-tokens 24 --rounds 1 --epochs 1'],
])('trains %s between hospitals with %s', async (task, flags) => {
  const { run } = await setUp();
  const end = await run(`simulate --task ${task} --model tiny --hospitals 3 ${flags}`);
  const { federated } = resultOf(end);
  expect(federated).toMatchObject({ answers: federated?.examples, untrained: { exactMatch: 0 } });
  expect(federated?.unread).toBeUndefined();
  expect(federated?.besideUntrained?.trained).not.toBe(federated?.besideUntrained?.untrained);
});

it.each([
  ['train --task pretraining --model tiny --system Briefly.', /pretraining does not support --system/],
  ['train --task pretraining --model tiny --thinking', /pretraining does not support --thinking/],
  ['train --model tiny', /rows\.jsonl: --task chat --text conversation --answer completion/],
])('refuses %s', async (line, message) => {
  const { run } = await setUp();
  expect((await run(line)).error?.message).toMatch(message);
});

it.each([
  ['chat', { conversation: 'text', completion: 'answer' }, /Dr\. \[NAME\] saw bed \d+\.\nassistant\nRest\.\nuser/],
  ['pretraining', { text: 'text' }, /^Bed \d+/],
] as const)(
  'learns %s from a registered dataset, and writes down that answers were read',
  async (task, columns, input) => {
    const { folder } = await setUp();
    const data = await openStewardData(join(folder, 'store'));
    for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
    const named = { task, dataset: 'rows', title: 'Rows', noun: 'row', description: '', licence: 'CC BY 4.0' } as const;
    await importFile(data, join(folder, 'rows.jsonl'), questionAnswers({ task: named, fields: { columns } }));
    data.close();
    const rows = `--dataset rows --study pilot --passphrase-file ${writePassphrase(folder)} --answers 1 ${computing}`;
    resultOf(await runHere(wordsOf(`train ${rows} --model tiny --epochs 1 --out one`), folder));
    const { shown } = resultOf(await runHere(wordsOf(`evaluate ${rows} --adapter one --show 1`), folder));
    expect(shown?.[0]?.input).toMatch(input);
    const ledger = dataFolders(join(folder, 'store')).ledger;
    const entries = await openAuditLog(ledger, () => Date.now()).use(async (chain) => await chain.entries({ from: 1 }));
    expect(entries.map(({ event }) => event)).toContainEqual(
      expect.objectContaining({ action: 'rows.shown', counts: { rows: 1 } }),
    );
  },
);

it.each(['chat', 'pretraining --max-tokens 24'])(
  'computes the same first loss for %s with and without --cut',
  async (task) => {
    const { run } = await setUp();
    const firstLoss = async (flags: string) => {
      const { events } = await run(`train --task ${task} --model tiny --epochs 1 --batch 24 --answers 0 ${flags}`);
      return events.find((event) => event.kind === 'step')?.loss ?? Number.NaN;
    };
    expect(await firstLoss('--cut 1 --out cut')).toBeCloseTo(await firstLoss('--out whole'), 2);
  },
);

it('learns both responses of a conversation in a split study', async () => {
  const { folder, run } = await setUp();
  const model = join(folder, 'tiny');
  const terms = `--task chat --model ${model} --licence MIT --cut 1 --spf 0.5 --targets all --rounds 1 --epochs 20 --learning-rate 0.02`;
  const { saved } = await runRealStudy({
    folder,
    study: wordsOf(terms),
    hospitals: { ash: ['--data', 'rows.jsonl'] },
  });
  const { shown } = resultOf(
    await run(`evaluate --task chat --adapter ${saved.at(-1)} --part test --answers 0 --show 1`),
  );
  expect(shown).toMatchObject([{ written: last }]);
  const words = ['generate', 'Dr. Miller saw bed 12.', '--adapter', saved.at(-1) ?? ''];
  expect(JSON.parse((await cliHere(words, folder, join(folder, 'store'))).lines[0] ?? '')).toMatchObject({
    answer: first,
  });
});
