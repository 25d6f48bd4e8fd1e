// Validates the flags that commander collected against a command's schema and resolves them to options. Every error message names the flag.
// It imports zod, so it is loaded only when a command runs.

import type { z } from 'zod';
import { Failure } from '../../../common/base/failure.ts';
import type { GivenFlags } from '../invocation.ts';
import type { CliContext } from '../cli-context.ts';
import { flagOf } from '../../../common/options/option.ts';
import {
  type EvaluateOptions,
  evaluateSchema,
  resolveEvaluateOptions,
  resolveRunOptions,
  type RunSurroundings,
  type SimulateOptions,
  simulateSchema,
  type TrainOptions,
  trainSchema,
} from '../../../common/options/run-options.ts';
import { defaultModel, notesModel } from '../../../common/options/built-in-models.ts';
import { threadChoice } from '../../../common/options/threads.ts';
import { hasFields, taskNames } from '../../../common/schemas/tasks/index.ts';

/**
 * Implements `simulate --demo`, which `npm run simulate` passes. Its settings are defaults: each gives way to the user's flags, and a
 * protection that gives way is reported.
 * @param resolve Resolves the user's flags on top of the given defaults.
 * @throws Failure option-invalid if the user's own flags are invalid.
 */
function withDemoDefaults(
  given: GivenFlags,
  task: unknown,
  resolve: (defaults: GivenFlags) => SimulateOptions,
): SimulateOptions {
  // The linear extractor exists only for the general encoder.
  const isForm = taskNames.some((name) => name === task && hasFields(name));
  let defaults: GivenFlags = { sample: 'letters', ...(!isForm && { model: notesModel }) };
  let options = resolve(defaults);
  if (options.resume.kind !== 'no') return options;
  const notes: string[] = [];
  /** Adds a default, or returns why it conflicts with the other options. */
  const add = (flags: GivenFlags): string | null => {
    try {
      options = resolve({ ...defaults, ...flags });
      defaults = { ...defaults, ...flags };
      return null;
    } catch (error) {
      if (error instanceof Failure && error.code === 'option-invalid') return error.message;
      throw error;
    }
  };
  const whyNotSecure = options.declinesSecureAggregation ? 'you declined it.' : options.gaveWay?.secureAggregation;
  if (whyNotSecure !== undefined) notes.push(`Secure aggregation is off: ${whyNotSecure}`);
  if (options.channel !== 'pad') {
    const reason = given['channel'] === undefined ? add({ channel: 'pad' }) : 'you chose --channel keystream.';
    if (reason !== null) notes.push(`One-time pads are off: ${reason}`);
  }
  return { ...options, demoDefaults: { applied: Object.keys(defaults).filter((name) => !(name in given)), notes } };
}

type Machine = Pick<CliContext, 'cores' | 'storeRoot'> & Pick<RunSurroundings, 'datasetTask' | 'isSplit'>;

/** @throws Failure `option-invalid` that names the flag and what it accepts. */
export function parseSimulateOptions(given: GivenFlags, machine: Machine): SimulateOptions {
  const { demo, ...own } = given;
  const resolve = (defaults: GivenFlags): SimulateOptions => {
    const flags = { ...defaults, ...given };
    return withDefaultModel(
      resolveRunOptions('simulate', parse(simulateSchema, flags), surroundings(own, machine)),
      flags,
    );
  };
  return demo === true ? withDemoDefaults(own, given['task'] ?? machine.datasetTask, resolve) : resolve({});
}

/** @throws Failure `option-invalid` that names the flag and what it accepts. */
export function parseTrainOptions(given: GivenFlags, machine: Machine): TrainOptions {
  return withDefaultModel(resolveRunOptions('train', parse(trainSchema, given), surroundings(given, machine)), given);
}

/** Fills in the base model unless `--model` was given. A resumed run replaces it with its saved model. */
export function withDefaultModel<Options extends Pick<TrainOptions, 'task' | 'model'>>(
  options: Options,
  given: GivenFlags,
): Options {
  return given['model'] === undefined ? { ...options, model: defaultModel(options.task, given) } : options;
}

/** @throws Failure `option-invalid` that names the flag and what it accepts. */
export function parseEvaluateOptions(given: GivenFlags, machine: Machine): EvaluateOptions {
  return resolveEvaluateOptions(parse(evaluateSchema, given), surroundings(given, machine));
}

/**
 * Parses the options of a command that uses a trained model, and adds this computer's thread count and model store.
 * @throws Failure `option-invalid` that names the flag and what it accepts.
 */
export function parseOnMachine<Choices extends { readonly threads: number | null }>(
  schema: z.ZodType<Choices>,
  given: GivenFlags,
  { cores, storeRoot }: Machine,
) {
  const choices = parse(schema, given);
  return { ...choices, ...threadChoice(choices.threads, cores), storeRoot };
}

function surroundings(given: GivenFlags, machine: Machine): RunSurroundings {
  const { cores, storeRoot, datasetTask, isSplit } = machine;
  return { cores, storeRoot, given: Object.keys(given).sort(), datasetTask, isSplit };
}

/** @throws Failure `option-invalid` that names the flag and what it accepts. */
export function parse<Schema extends z.ZodType>(schema: Schema, given: GivenFlags): z.output<Schema> {
  const parsed = schema.safeParse(given);
  if (parsed.success) return parsed.data;
  const sentences = parsed.error.issues.map((issue) => describe(issue, given));
  throw new Failure('option-invalid', sentences.join(' '));
}

function describe(issue: z.core.$ZodIssue, given: GivenFlags): string {
  if (issue.code === 'unrecognized_keys') return `Unknown option: ${issue.keys.map(flagOf).join(', ')}.`;
  const option = String(issue.path[0] ?? '');
  const value = given[option];
  const shown = typeof value === 'string' && issue.message.startsWith('must be') ? `, not ${quote(value)}` : '';
  const message = value === undefined && issue.code !== 'custom' ? 'is required' : issue.message;
  return `${flagOf(option)} ${message}${shown}.`;
}

function quote(value: string): string {
  return JSON.stringify(value.length > 60 ? `${value.slice(0, 60)}…` : value);
}
