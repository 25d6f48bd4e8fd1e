// The table of docs/accuracy.md: trains on public sets through the command line, and prints each result beside counting words.
// Usage: node tests/bench/recipe.ts DATA_FOLDER [--tasks cancer,rare] [--seeds 1,2,3] [--settings 'A;B'] [--with 'FLAGS'] [--rows N] [--test N]
// Each of the settings is a command with its flags; `train` alone is the defaults. --with is added to all of them. --rows trains on so many
// rows, other ones for each seed, in place of a set's training part; --test tests on at most so many.

import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/base/expect.ts';
import { createRandom } from '../../src-enclave/base/random.ts';
import { runEventSchema, type Metrics, type RunResult } from '../../src-enclave/protocol/results/run-events.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    rows: { type: 'string' },
    seeds: { type: 'string', default: '1,2,3' },
    tasks: { type: 'string', default: 'cancer,rare,ade,symptoms,abstracts,rqe' },
    settings: { type: 'string', default: 'train' },
    test: { type: 'string', default: '1000' },
    with: { type: 'string', default: '' },
  },
});
const [dataFolder] = positionals;
if (dataFolder === undefined) throw new Error('usage: node tests/bench/recipe.ts DATA_FOLDER');
const scratch = mkdtempSync(join(tmpdir(), 'cloister-recipe-'));
const [mostValidation, mostTest] = [250, Number(values.test)];

const rowNumbers = z.array(z.int());
const splitSchema = z.object({
  file: z.string(),
  train: rowNumbers,
  extra: rowNumbers,
  val: rowNumbers,
  test: rowNumbers,
  labels: z.array(z.string()),
});
const splits = z
  .record(z.string(), z.unknown())
  .parse(JSON.parse(readFileSync(join(dataFolder, 'splits.json'), 'utf8')));

type Data = {
  readonly file: string;
  readonly flags: string;
  readonly split: Omit<z.infer<typeof splitSchema>, 'file'>;
};

function stored(task: string, flags: string): Data {
  const { file, ...split } = splitSchema.parse(splits[task]);
  return { file: join(expectDefined(dataFolder, 'folder'), file), flags, split };
}

const questionSchema = z.object({ qtype: z.string(), question: z.string(), answer: z.string(), focus: z.string() });
const kinds = ['information', 'symptoms', 'treatment', 'inheritance', 'frequency', 'genetic changes', 'causes'];

/** Pairs that no setting was made for: is this passage, about another disease, the kind of answer that the question wants? */
function kindsOfAnswers(): Data {
  const random = createRandom(1, 'kinds');
  const lines = readFileSync(join(expectDefined(dataFolder, 'folder'), 'medquad.jsonl'), 'utf8')
    .trimEnd()
    .split('\n');
  const all = lines.flatMap((line) => {
    const parsed = questionSchema.safeParse(JSON.parse(line));
    return parsed.success && parsed.data.answer.length > 60 ? [parsed.data] : [];
  });
  // No disease is both trained on and tested with.
  const isTest = ({ focus }: { readonly focus: string }): boolean => focus.length % 3 === 0;
  const rows: string[] = [];
  const make = (count: number, from: readonly z.infer<typeof questionSchema>[]): number[] => {
    const ofKind = new Map(kinds.map((kind) => [kind, from.filter(({ qtype }) => qtype === kind)]));
    const pick = (kind: string) => {
      const some = expectDefined(ofKind.get(kind), 'kind');
      return expectDefined(some[random.integer(some.length)], 'question');
    };
    return Array.from({ length: count }, (_, index) => {
      const place = random.integer(kinds.length);
      const isSame = index % 2 === 0;
      const other = isSame ? place : (place + 1 + random.integer(kinds.length - 1)) % kinds.length;
      const { question } = pick(expectDefined(kinds[place], 'kind'));
      const passage = pick(expectDefined(kinds[other], 'kind')).answer.slice(0, 250);
      return rows.push(JSON.stringify({ question, passage, same: isSame ? 'yes' : 'no' })) - 1;
    });
  };
  const train = make(
    2000,
    all.filter((one) => !isTest(one)),
  );
  const heldOut = make(mostValidation + mostTest, all.filter(isTest));
  const file = join(scratch, 'kinds.jsonl');
  writeFileSync(file, `${rows.join('\n')}\n`);
  const split = { train, extra: [], val: heldOut.slice(0, mostValidation), test: heldOut.slice(mostValidation) };
  return {
    file,
    flags: '--task pair --text question --pair passage --label same',
    split: { ...split, labels: ['no', 'yes'] },
  };
}

/** Whether a case report of CodiEsp has a code for cancer, in the parts of its makers. */
function cancer(): Data {
  const file = join(expectDefined(dataFolder, 'folder'), 'codiesp-en.jsonl');
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  const parts = lines.map((line) => z.object({ part: z.string() }).parse(JSON.parse(line)).part);
  const of = (wanted: string): number[] => [...parts.keys()].filter((row) => parts[row] === wanted);
  const split = { train: of('train'), extra: [], val: of('validation'), test: of('test') };
  return {
    file,
    flags: '--task classification --text text --label label',
    split: { ...split, labels: ['no cancer', 'cancer'] },
  };
}

/** All sentences without an adverse effect, and so few with one that they are 4 %; each seed has others. */
function rare(seed: number): Data {
  const { file, flags, split } = stored('ade', '--task classification --text sentence --label adverse');
  const rows = z.array(z.object({ adverse: z.string() })).parse(parse(readFileSync(file), { columns: true }));
  const random = createRandom(seed, 'rare');
  const of = (label: string): number[] =>
    random.shuffle([...rows.keys()].filter((row) => rows[row]?.adverse === label));
  const others = of('no');
  const cases = of('yes').slice(0, Math.round(others.length / 24));
  const part = (from: number, to: number): number[] =>
    [others, cases].flatMap((some) => some.slice(Math.round(from * some.length), Math.round(to * some.length)));
  const [train, val, test] = [part(0, 0.5), part(0.5, 0.6), part(0.6, 1)].map((some) => random.shuffle(some));
  return { file, flags, split: { ...split, train: train ?? [], extra: [], val: val ?? [], test: test ?? [] } };
}

const tasks: Readonly<Record<string, (seed: number) => Data>> = {
  cancer,
  rare,
  ade: () => stored('ade', '--task classification --text sentence --label adverse'),
  symptoms: () => stored('symptoms', '--task classification --text symptoms --label condition'),
  rqe: () => stored('rqe', '--task pair --text chq --pair faq --label entails'),
  qtype: () => stored('medquad_qtype', '--task classification --text question --label qtype'),
  abstracts: () => stored('medical_abstracts', '--task classification --text medical_abstract --label condition_label'),
  kinds: kindsOfAnswers,
};

async function run(args: readonly string[]): Promise<RunResult> {
  const main = join(import.meta.dirname, '../../src-enclave/cli/main.ts');
  const child = spawn(process.execPath, [main, ...args, '--json'], { stdio: ['ignore', 'pipe', 'inherit'] });
  let result: RunResult | undefined;
  for await (const line of createInterface({ input: child.stdout })) {
    const event = runEventSchema.safeParse(JSON.parse(line)).data;
    if (event?.kind === 'result') result = event;
  }
  return expectDefined(result, `result of ${args.join(' ')}`);
}

const percent = (share: number | undefined): string => (share === undefined ? '' : (100 * share).toFixed(1));

function figures(metrics: Metrics['baseline'] | Metrics): readonly string[] {
  return [
    percent(metrics?.accuracy),
    percent(metrics?.macroF1),
    percent(metrics?.finding?.f1),
    metrics?.auroc?.toFixed(3) ?? '',
  ];
}

const words = (text: string): readonly string[] => text.split(' ').filter((word) => word !== '');
const print = (cells: readonly (string | number)[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
const measures = ['accuracy %', 'macro-F1 %', 'F1 of the finding %', 'AUROC'];
const head = ['task', 'settings', 'seed', ...measures, ...measures.map((name) => `words: ${name}`), 'seconds'];
print(head);
print(head.map(() => '---'));
for (const task of values.tasks.split(','))
  for (const seed of values.seeds.split(',').map(Number)) {
    const { file, flags, split } = expectDefined(tasks[task], task)(seed);
    const all = [...split.train, ...split.extra];
    const start = ((seed - 1) * Number(values.rows)) % all.length;
    const train =
      values.rows === undefined
        ? split.train
        : [...all.slice(start), ...all.slice(0, start)].slice(0, Number(values.rows));
    const [val, test] = [split.val.slice(0, mostValidation), split.test.slice(0, mostTest)];
    const splitFile = join(scratch, `${task}-${seed}.json`);
    writeFileSync(splitFile, JSON.stringify({ train, val, test, labels: split.labels }));
    for (const settings of values.settings.split(';')) {
      const out = join(mkdtempSync(join(scratch, 'run-')), 'run');
      const data = ['--data', file, '--split', splitFile, ...words(flags), ...words(values.with)];
      const result = await run([...words(settings), ...data, '--seed', String(seed), '--out', out]);
      const metrics = result.federated ?? result.test;
      print([task, settings, seed, ...figures(metrics), ...figures(metrics?.baseline), result.seconds.toFixed(0)]);
    }
  }
rmSync(scratch, { recursive: true, force: true });
