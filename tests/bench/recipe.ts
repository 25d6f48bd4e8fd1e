// The table behind training/recipe.ts: trains on a few hundred rows of several tasks with the defaults and with settings that a
// person might choose, through the command line, and prints the accuracy of each.
// Usage: node tests/bench/recipe.ts DATA_FOLDER [--rows 400] [--seeds 1] [--tasks ade,kinds] [--settings 'A;B'] [--with 'FLAGS'] [--test 300]
// Each of the settings is a line of flags of `cloister train`; an empty one is the defaults. --with is added to all of them. --test rows
// are tested on, at most.

import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/base/expect.ts';
import { createRandom } from '../../src-enclave/base/random.ts';
import { runEventSchema } from '../../src-enclave/protocol/run-events.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    rows: { type: 'string', default: '400' },
    seeds: { type: 'string', default: '1' },
    tasks: { type: 'string', default: 'ade,symptoms,rqe,kinds' },
    settings: { type: 'string', default: ';--epochs 3 --batch 16' },
    test: { type: 'string', default: '300' },
    with: { type: 'string', default: '--cut 3 --max-tokens 32 --threads 1' },
  },
});
const [dataFolder] = positionals;
if (dataFolder === undefined) throw new Error('usage: node tests/bench/recipe.ts DATA_FOLDER');
const scratch = mkdtempSync(join(tmpdir(), 'cloister-recipe-'));
const [mostValidation, mostTest] = [100, Number(values.test)];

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

const tasks: Readonly<Record<string, () => Data>> = {
  ade: () => stored('ade', '--task classification --text sentence --label adverse'),
  symptoms: () => stored('symptoms', '--task classification --text symptoms --label condition'),
  rqe: () => stored('rqe', '--task pair --text chq --pair faq --label entails'),
  qtype: () => stored('medquad_qtype', '--task classification --text question --label qtype'),
  abstracts: () => stored('medical_abstracts', '--task classification --text medical_abstract --label condition_label'),
  kinds: kindsOfAnswers,
};

type Ran = { readonly accuracy: number; readonly steps: number; readonly seconds: number; readonly restarts: number };

async function run(args: readonly string[]): Promise<Ran> {
  const main = join(import.meta.dirname, '../../src-enclave/cli/main.ts');
  const child = spawn(process.execPath, [main, 'train', ...args, '--json'], { stdio: ['ignore', 'pipe', 'inherit'] });
  let ran: Ran | null = null;
  let [steps, restarts] = [0, 0];
  for await (const line of createInterface({ input: child.stdout })) {
    const event = runEventSchema.safeParse(JSON.parse(line)).data;
    if (event?.kind === 'step') ({ steps } = event);
    if (event?.kind === 'warning' && event.code === 'begun-again') restarts++;
    if (event?.kind === 'result')
      ran = { accuracy: 100 * (event.test?.accuracy ?? Number.NaN), steps, seconds: event.seconds, restarts };
  }
  return expectDefined(ran, `result of ${args.join(' ')}`);
}

const words = (text: string): readonly string[] => text.split(' ').filter((word) => word !== '');
const print = (cells: readonly (string | number)[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
print(['task', 'settings', 'seed', 'accuracy %', 'steps', 'seconds', 'begun again']);
print(Array.from({ length: 7 }, () => '---'));
for (const task of values.tasks.split(',')) {
  const { file, flags, split } = expectDefined(tasks[task], task)();
  for (const seed of values.seeds.split(',').map(Number)) {
    // Another seed, other rows.
    const all = [...split.train, ...split.extra];
    const start = ((seed - 1) * Number(values.rows)) % all.length;
    const train = [...all.slice(start), ...all.slice(0, start)].slice(0, Number(values.rows));
    const [val, test] = [split.val.slice(0, mostValidation), split.test.slice(0, mostTest)];
    const splitFile = join(scratch, `${task}-${seed}.json`);
    writeFileSync(splitFile, JSON.stringify({ train, val, test, labels: split.labels }));
    for (const settings of values.settings.split(';')) {
      const out = mkdtempSync(join(scratch, 'run-'));
      const data = ['--data', file, '--split', splitFile, ...words(flags), ...words(values.with), ...words(settings)];
      const { accuracy, steps, seconds, restarts } = await run([
        ...data,
        '--seed',
        String(seed),
        '--out',
        join(out, 'run'),
      ]);
      print([task, settings || 'default', seed, accuracy.toFixed(1), steps, seconds.toFixed(0), restarts]);
    }
  }
}
rmSync(scratch, { recursive: true, force: true });
