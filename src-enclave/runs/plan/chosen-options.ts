// The options that a run really has: with its folder and name, and on --resume those that it began with.

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Failure } from '../../base/failure.ts';
import type { SimulateOptions, TrainOptions } from '../../protocol/options/run-options.ts';
import { splitBeside } from '../run-data.ts';
import { newestRun, readRunOptions, readRunPlan } from '../folder/run-folder.ts';
import { flagOf } from '../../protocol/options/option.ts';
import type { RunPlan } from '../../protocol/results/run-events.ts';

export const runsFolder = 'runs';

/** Options that say where and how to run, not what; they may differ when a run is continued. */
const free: ReadonlySet<string> = new Set(['resume', 'out', 'storeRoot', 'given', 'budget', 'faults']);

/**
 * Kept where nothing else is given. Files may have moved: what they hold is compared when the folder is opened, not where they
 * are. And any accelerator gives the same bits.
 */
const movable: ReadonlySet<string> = new Set(['data', 'labelTable', 'dataset', 'split', 'accelerator']);

type Options = SimulateOptions | TrainOptions;

/**
 * With the run's folder and name. On --resume the options of the run that is continued, where the person gave no other ones.
 * @throws Failure option-invalid when an option that decides the numbers was given another value.
 */
export async function chosenOptions<T extends Options>(options: T): Promise<{ options: T; resumed: string | null }> {
  const command = 'hospitals' in options ? 'simulate' : 'train';
  if (options.resume.kind === 'no') {
    const drawn = options.epsilon === null ? options : { ...options, splitsByHash: true };
    return { options: withPlace(drawn, command), resumed: null };
  }
  const path = await earlierFolder(options.resume);
  const saved = await readRunOptions(path, command);
  const current: Readonly<Record<string, unknown>> = options;
  for (const name of options.given) {
    if (name === 'arithmetic' && current[name] === 'auto') continue;
    // `npm run simulate` always names one: the run's own rows come first.
    if (name === 'sample') continue;
    if (
      !free.has(name) &&
      !movable.has(name) &&
      name in saved &&
      !isDeepStrictEqual(saved[name], JSON.parse(JSON.stringify(current[name] ?? null)))
    ) {
      throw new Failure(
        'option-invalid',
        `${flagOf(name)} differs from the run in ${path}. Leave it out to continue that run, or start a new one.`,
      );
    }
  }
  const kept = Object.fromEntries(
    Object.entries(saved).filter(([name]) => !free.has(name) && !(movable.has(name) && options.given.includes(name))),
  );
  if (saved['isOfFormerSample'] === true && options.data !== null && !options.given.includes('split'))
    kept['split'] = { kind: 'file', path: splitBeside(options.data) };
  if (options.resume.kind !== 'again') return { options: { run: newRunId(path), ...options, ...kept }, resumed: path };
  const { run: _run, again: _again, ...same } = kept;
  // A retrained parent takes the place of the original one.
  const parent = options.from === null ? {} : { from: options.from };
  return { options: withPlace({ ...options, ...same, ...parent }, command), resumed: null };
}

async function earlierFolder(resume: Exclude<Options['resume'], { kind: 'no' }>): Promise<string> {
  return resume.kind === 'latest' ? await newestRun(runsFolder) : resume.path;
}

/** Returns the plan of the run that is resumed or repeated. It is null for a new run, and for one that stopped before saving its plan. */
export async function earlierPlan({ resume }: Options): Promise<RunPlan | null> {
  if (resume.kind === 'no') return null;
  const path = await earlierFolder(resume);
  return existsSync(join(path, 'plan.json')) ? await readRunPlan(path) : null;
}

function withPlace<T extends Options>(options: T, command: string): T {
  const out = options.out ?? join(runsFolder, `${timestamp(new Date())}-${command}`);
  return { ...options, out, run: options.run ?? newRunId(out) };
}

/** What records and the audit log call a run: the name of its folder; one that a person chose may be chosen again. */
function newRunId(path: string): string {
  const name = basename(resolve(path));
  const plain = name.replaceAll(/[^A-Za-z0-9._-]+/g, '-').slice(0, 100);
  return /^\d{4}-\d{2}-\d{2}\D\d/.test(name) ? plain : `run-${plain}-${randomBytes(4).toString('hex')}`;
}

function timestamp(now: Date): string {
  return now.toISOString().slice(0, 19).replaceAll(':', '-');
}
