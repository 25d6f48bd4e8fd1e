// The table of docs/accuracy.md: trains on public sets through the command line, and prints each result beside the linear stage and the
// baseline.
// Usage: node tests/bench/recipe.ts DATA_FOLDER [--tasks cancer,rare] [--seeds 1,2,3] [--settings 'A;B'] [--with 'FLAGS'] [--rows N] [--test N]
// [--meanings 'yes=…']
// Each of the settings is a command with its flags; `train` alone is the defaults. `study` deals the rows to four non-IID hospitals and
// runs `serve` and `join` with secure aggregation. `turns` is such a study in rounds, without secure aggregation, with one hospital
// online at a time. `protected` adds pad books to `study`, and its first hospital is shielded and is killed once during training.
// --with is added to all of them. --rows trains on so many
// rows, other ones for each seed, in place of a set's training part; --test tests on at most so many.

import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { partitionDirichlet } from '../../src-enclave/data/rows/partition.ts';
import { validationShare } from '../../src-enclave/federation/local/linear-sums.ts';
import { mentionNotes, type Mention } from './mention-notes.ts';
import { killInTraining, runRealStudy } from '../support/real-study.ts';
import type { Pooled } from '../../src-enclave/common/schemas/study/counts.ts';
import { runEventSchema, type Metrics, type RunResult } from '../../src-enclave/common/schemas/results/run-events.ts';
import { rareCodes } from './public-sets.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    rows: { type: 'string' },
    meanings: { type: 'string' },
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
const [maxValidation, maxTest] = [250, Number(values.test)];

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
  /** Each hospital's rows in a study. Without them, the training rows are dealt with label skew. */
  readonly shares?: readonly (readonly number[])[] | undefined;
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
  const heldOut = make(maxValidation + maxTest, all.filter(isTest));
  const file = join(scratch, 'kinds.jsonl');
  writeFileSync(file, `${rows.join('\n')}\n`);
  const split = { train, extra: [], val: heldOut.slice(0, maxValidation), test: heldOut.slice(maxValidation) };
  return {
    file,
    flags: '--task pair --text question --pair passage --label same',
    split: { ...split, labels: ['no', 'yes'] },
  };
}

const reportSchema = z.object({ part: z.string(), text: z.string(), label: z.string(), labels: z.array(z.string()) });

/** The first letters of the codes that at least 20 training reports have. */
const chapters = 'A B C D E F G H I J K L M N Q R S T W Z'.split(' ');

/** CodiEsp in the parts of its makers: whether a report has a code for cancer, or which of the given codes it has. */
function codiEsp(language: 'en' | 'es', codes: readonly string[] | null): Data {
  const lines = readFileSync(join(expectDefined(dataFolder, 'folder'), `codiesp-${language}.jsonl`), 'utf8');
  const reports = lines
    .trimEnd()
    .split('\n')
    .map((line) => reportSchema.parse(JSON.parse(line)));
  const file = join(scratch, `codiesp-${language}.jsonl`);
  const rows = reports.map(({ text, label, labels }) => ({
    text,
    label: codes?.filter((code) => labels.some((own) => own.toUpperCase().startsWith(code))) ?? label,
  }));
  writeFileSync(file, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
  const of = (wanted: string): number[] => [...reports.keys()].filter((row) => reports[row]?.part === wanted);
  const split = { train: of('train'), extra: [], val: of('validation'), test: of('test') };
  return {
    file,
    flags: `--task ${codes ? 'multi-label' : 'classification'} --text text --label label`,
    split: { ...split, labels: [...(codes ?? ['no cancer', 'cancer'])] },
  };
}

/** The sample letters. Seed 1 has the sample's own split and hospitals, and every other seed draws parts of the same sizes. */
function letters(seed: number): Data {
  const sample = join(import.meta.dirname, '../../assets/samples/sample-discharge-letters');
  const own = splitSchema
    .pick({ train: true, val: true, test: true })
    .extend({ hospitals: z.object({ hospital: z.array(rowNumbers) }) })
    .parse(JSON.parse(readFileSync(`${sample}.split.json`, 'utf8')));
  const all = [...own.train, ...own.val, ...own.test];
  const rows = seed === 1 ? all : createRandom(seed, 'letters').shuffle(all);
  const [train, val, test] = [rows.splice(0, own.train.length), rows.splice(0, own.val.length), rows];
  const flags = '--task classification --text letter --label thrombosis';
  const shares = seed === 1 ? own.hospitals.hospital : undefined;
  return { file: `${sample}.csv`, flags, shares, split: { train, extra: [], val, test, labels: ['no', 'yes'] } };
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

/** Made-up notes with one affirmed disease, one denied disease and one of a relative. The label says whether one of them is a cancer. */
function mentions(asked: Mention, seed: number): Data {
  const file = join(scratch, `${asked}-${seed}.jsonl`);
  const notes = [...mentionNotes(600, 0, seed), ...mentionNotes(600, 1, seed)];
  writeFileSync(file, notes.map((note) => `${JSON.stringify(note)}\n`).join(''));
  const rows = [...notes.keys()];
  const split = {
    train: rows.slice(0, 500),
    extra: [],
    val: rows.slice(500, 600),
    test: rows.slice(600),
    labels: ['no', 'yes'],
  };
  return { file, flags: `--task classification --text note --label ${asked}`, split };
}

const tasks: Readonly<Record<string, (seed: number) => Data>> = {
  letters,
  'letters-skewed': (seed) => ({ ...letters(seed), shares: undefined }),
  cancer: () => codiEsp('en', null),
  'cancer-es': () => codiEsp('es', null),
  codes: () => codiEsp('en', rareCodes),
  chapters: () => codiEsp('en', chapters),
  'codes-es': () => codiEsp('es', rareCodes),
  rare,
  affirmed: (seed) => mentions('affirmed', seed),
  family: (seed) => mentions('family', seed),
  denied: (seed) => mentions('denied', seed),
  ade: () => stored('ade', '--task classification --text sentence --label adverse'),
  symptoms: () => stored('symptoms', '--task classification --text symptoms --label condition'),
  rqe: () => stored('rqe', '--task pair --text chq --pair faq --label entails'),
  qtype: () => stored('medquad_qtype', '--task classification --text question --label qtype'),
  abstracts: () => stored('medical_abstracts', '--task classification --text medical_abstract --label condition_label'),
  kinds: kindsOfAnswers,
};

async function run(args: readonly string[]): Promise<RunResult> {
  const main = join(import.meta.dirname, '../../src-enclave/programs/cli/main.ts');
  const child = spawn(process.execPath, [main, ...args, '--json'], { stdio: ['ignore', 'pipe', 'inherit'] });
  let result: RunResult | undefined;
  for await (const line of createInterface({ input: child.stdout })) {
    const event = runEventSchema.safeParse(JSON.parse(line)).data;
    if (event?.kind === 'result') result = event;
  }
  return expectDefined(result, `result of ${args.join(' ')}`);
}

const hospitals = ['ash', 'birch', 'cedar', 'dahlia'];

/** Deals the training rows as `simulate` does by default, with label skew (Dirichlet, α = 0.5). Held-out rows are dealt in turn. */
async function study(given: readonly string[], { file, flags, split, shares }: Data, seed: number, kind: string) {
  const [takesTurns, isProtected] = [kind === 'turns', kind === 'protected'];
  const folder = mkdtempSync(join(scratch, 'study-'));
  const [, task = '', ...columns] = words(flags);
  const column = columns.at(-1) ?? '';
  const content = readFileSync(file, 'utf8');
  const rows = z
    .array(z.record(z.string(), z.unknown()))
    .parse(
      file.endsWith('.csv')
        ? parse(content, { columns: true })
        : JSON.parse(`[${content.trimEnd().replaceAll('\n', ',')}]`),
    );
  // A row with several labels counts for its first one.
  const labels = split.train.map((row) => split.labels.indexOf(String([rows[row]?.[column]].flat()[0])) + 1);
  const dealt = partitionDirichlet(labels, hospitals.length, 0.5, createRandom(seed, 'partition'), 8);
  const joining = hospitals.map((name, at) => {
    const [val, test] = [split.val, split.test].map((all) => validationShare(all, at, hospitals.length));
    const train =
      shares?.[at]?.filter((row) => split.train.includes(row)) ?? dealt[at]?.map((place) => split.train[place]);
    writeFileSync(join(folder, `${name}.json`), JSON.stringify({ train, val, test, labels: split.labels }));
    return [
      name,
      [
        '--keep-identifiers',
        '--data',
        resolve(file),
        '--split',
        `${name}.json`,
        ...columns,
        ...(isProtected && at === 0 ? ['--shielded'] : []),
      ],
    ] as const;
  });
  const mode = takesTurns ? '--together rounds' : '--together steps --secure-aggregation --results pooled';
  const terms = `--task ${task} ${mode} --seed ${seed}`;
  const startMs = performance.now();
  const { onJoin, hasResumed } = killInTraining('ash');
  const { view, saved } = await runRealStudy({
    folder,
    takesTurns: takesTurns ? 'cut' : undefined,
    ...(isProtected && { onJoin, padBytes: 750e6 }),
    study: [...words(terms), '--labels', split.labels.join(), ...given],
    hospitals: Object.fromEntries(joining),
  });
  if (isProtected && !hasResumed()) throw new Error('No hospital was killed during training.');
  const { model, linear, baseline } = view.counts?.[0]?.pooled ?? {};
  const seconds = (performance.now() - startMs) / 1000;
  return {
    model,
    linear,
    baseline,
    outcome: view.fineTuning,
    seconds,
    adapter: resolve(folder, expectDefined(saved.at(-1), 'saved adapter')),
  };
}

async function here(args: readonly string[]) {
  const { federated, test, seconds } = await run(args);
  const model = federated ?? test;
  return {
    model,
    linear: model?.linearStage,
    baseline: model?.baseline,
    outcome: model?.fineTuning,
    seconds,
    adapter: null,
  };
}

const percent = (share: number | undefined): string => (share === undefined ? '' : (100 * share).toFixed(1));

function figures(metrics: Metrics['baseline'] | Metrics | Pooled['model'] | undefined): readonly string[] {
  return [
    percent(metrics && 'microF1' in metrics ? metrics.microF1 : metrics?.accuracy),
    percent(metrics?.macroF1),
    percent(metrics?.finding?.f1),
    metrics?.auroc?.toFixed(3) ?? '',
  ];
}

const words = (text: string): readonly string[] => text.split(' ').filter((word) => word !== '');
const print = (cells: readonly (string | number)[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
const measures = ['accuracy or micro-F1 %', 'macro-F1 %', 'F1 of the finding %', 'AUROC'];
const figureNames = ['', 'linear stage: ', 'words: '].flatMap((model) => measures.map((name) => model + name));
const head = ['task', 'settings', 'seed', ...figureNames, 'fine-tuning', 'seconds'];
print(head);
print(head.map(() => '---'));
for (const task of values.tasks.split(','))
  for (const seed of values.seeds.split(',').map(Number)) {
    const { file, flags, split, shares } = expectDefined(tasks[task], task)(seed);
    const all = [...split.train, ...split.extra];
    const start = ((seed - 1) * Number(values.rows)) % all.length;
    const train =
      values.rows === undefined
        ? split.train
        : [...all.slice(start), ...all.slice(0, start)].slice(0, Number(values.rows));
    const [val, test] = [split.val.slice(0, maxValidation), split.test.slice(0, maxTest)];
    const splitFile = join(scratch, `${task}-${seed}.json`);
    writeFileSync(splitFile, JSON.stringify({ train, val, test, labels: split.labels }));
    for (const settings of values.settings.split(';')) {
      const out = join(mkdtempSync(join(scratch, 'run-')), 'run');
      const data = ['--keep-identifiers', '--data', file, '--split', splitFile, ...words(flags)];
      const [command = '', ...given] = [
        ...words(settings),
        ...(values.meanings ? ['--meanings', values.meanings] : []),
      ];
      const { model, linear, baseline, outcome, seconds, adapter } = ['study', 'protected', 'turns'].includes(command)
        ? await study(
            [...given, ...words(values.with)],
            { file, flags, shares, split: { ...split, train, val, test } },
            seed,
            command,
          )
        : await here([command, ...given, ...data, ...words(values.with), '--seed', String(seed), '--out', out]);
      print([task, settings, seed, ...[model, linear, baseline].flatMap(figures), outcome ?? '', seconds.toFixed(0)]);
      if (adapter === null) continue;
      // Hospitals group their scores before pooling them, which lowers the AUROC. The test set is public here, so it can be exact.
      const exact = await here(['evaluate', '--adapter', adapter, ...data]);
      const cells = [...[exact.model, undefined, undefined].flatMap(figures), '', exact.seconds.toFixed(0)];
      print([task, 'evaluate the study’s model', seed, ...cells]);
    }
  }
rmSync(scratch, { recursive: true, force: true });
