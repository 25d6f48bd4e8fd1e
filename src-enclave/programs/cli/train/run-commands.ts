// Implements `cloister simulate`, `train` and `evaluate`. It is loaded only when one of them runs.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import type {
  EvaluateOptions,
  RunOptions,
  SimulateOptions,
  TrainOptions,
} from '../../../common/options/run-options.ts';
import { specOf, taskNames } from '../../../common/schemas/tasks/index.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import type { CliContext, CommandPlaces } from '../cli-context.ts';
import type { RunCommand } from '../commands.ts';
import { withEarlierFlags, withTrainedDataFlags } from './from-adapter-flags.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { Descent } from './parent-adapter.ts';
import { parseEvaluateOptions, parseSimulateOptions, parseTrainOptions } from './parse-options.ts';
import { withDatasets, type WithDatasets } from './run-datasets.ts';
import { runToEnd, shellWord } from './run-to-end.ts';
import { withModelKey } from './sealed-model.ts';
import { demoWording, isBareDemo } from './demo-wording.ts';

type Options = { simulate: SimulateOptions; train: TrainOptions; evaluate: EvaluateOptions };

async function demoConsent() {
  const { loadSample } = await import('../../../workflows/runs/run-data.ts');
  return (await loadSample('letters')).sampleConsent;
}

/** @throws Failure `option-invalid` before anything starts. */
const runCommand =
  <Kind extends keyof Options>(
    command: Kind,
    parse: (given: GivenFlags, machine: WithDatasets['machine']) => Options[Kind],
  ) =>
  async (asked: Invocation): Promise<ExitCode> => {
    const { isJson, context } = asked;
    const commands: { readonly [Each in keyof Options]: RunCommand<Options[Each]> } = context.commands;
    const withData = command === 'evaluate' ? withModelKey : withDatasets;
    return await withData(asked, async ({ flags, machine, open, store }) => {
      const all = await (command === 'evaluate'
        ? withTrainedDataFlags(flags, store)
        : withEarlierFlags(flags, context.storeRoot));
      const chosen = await parsed(all, context, () => parse(all, machine));
      const descent = await descentOfRun(chosen, asked, store);
      const places = await placesOf(chosen, asked.given);
      await context.confine?.({ ...places, ...(command !== 'evaluate' && gpuPlaces(chosen)) });
      const out = descent && (await folderOfNewRun(command, chosen));
      const options = out === null ? chosen : { ...chosen, out };
      return await runToEnd(
        {
          command,
          isJson,
          ...(isBareDemo(asked.given) && {
            wording: demoWording(context.environment, await demoConsent()),
          }),
          data: options.data,
          start: (signal, onReading) => {
            const events = commands[command](options, signal, open, onReading);
            return descent && out ? descent.follow(events, out) : events;
          },
          resumeCommand: resumeCommandOf(command, options),
        },
        context,
      );
    });
  };

export const runCommands = {
  simulate: runCommand('simulate', parseSimulateOptions),
  train: runCommand('train', parseTrainOptions),
  evaluate: runCommand('evaluate', parseEvaluateOptions),
};

/**
 * For a run that starts from an earlier adapter (`--from`), returns an event wrapper that records the adapter in the
 * audit log. Returns null for other runs, and loads the modules for this only with `--from`.
 */
async function descentOfRun(
  options: RunOptions,
  asked: Invocation,
  store: WithDatasets['store'],
): Promise<Descent | null> {
  if (!('from' in options) || options.from === null) return null;
  const [{ descentOf }, { localRecords }] = [await import('./parent-adapter.ts'), await import('./local-records.ts')];
  return await descentOf(options, localRecords(asked, store));
}

/** Call this after the confinement, which could not remove an unused folder that was reserved before it. */
async function folderOfNewRun(command: string, options: RunOptions): Promise<string> {
  const { reserveRunFolder } = await import('../../../workflows/runs/folder/run-names.ts');
  return ('out' in options ? options.out : null) ?? (await reserveRunFolder(command));
}

/**
 * Returns the paths that the confined run needs. A resumed run needs those of its original options; if these cannot be read, the run itself
 * reports the error.
 * @throws Failure option-invalid, run-exists, no-permission if the file of `--predictions` cannot be written.
 */
async function placesOf(given: RunOptions, flags: GivenFlags): Promise<CommandPlaces> {
  if (!('resume' in given)) return await withPredictionsFile({ named: [given, flags] }, given, given.adapter);
  const { runsFolder } = await import('../../../workflows/runs/folder/run-names.ts');
  const { chosenOptions } = await import('../../../workflows/runs/plan/chosen-options.ts');
  const chosen = given.resume.kind === 'no' ? null : await chosenOptions(given).catch(() => null);
  const options = chosen?.options ?? given;
  const folder = chosen?.resumed ?? (given.resume.kind === 'folder' ? given.resume.path : given.out) ?? runsFolder;
  const places = { named: [options, flags], own: [folder], accelerators: options.accelerator };
  // A finished run has saved its predictions, and only shows its result again.
  const isSaved = given.predictions === null && existsSync(join(folder, 'report.html'));
  return isSaved ? places : await withPredictionsFile(places, options, chosen?.resumed ?? given.out);
}

/** Adds the places for the file of `--predictions`, which is checked now so that no run fails at its end. */
async function withPredictionsFile(
  places: CommandPlaces,
  { predictions, data }: RunOptions,
  run: string | null,
): Promise<CommandPlaces> {
  if (predictions === null) return places;
  const { expectPredictionsPath, placesForTable } = await import('./output-file.ts');
  expectPredictionsPath(predictions, data, run);
  const { own, writableFolders } = placesForTable(predictions);
  return { ...places, own: [...(places.own ?? []), ...own], writableFolders };
}

/** Asks the confinement to time the GPU first, if a training with these options may use it. */
export const gpuPlaces = ({ engine, arithmetic, threads }: RunOptions): Pick<CommandPlaces, 'gpuAgainstThreads'> =>
  engine === 'gpu' || (engine === 'auto' && arithmetic === 'auto') ? { gpuAgainstThreads: threads } : {};

/** Parses the options. If that fails and the user named a data file but not its columns, the error suggests which columns to use. */
export async function parsed<Given>(flags: GivenFlags, context: CliContext, parse: () => Given): Promise<Given> {
  try {
    return parse();
  } catch (error) {
    const task = taskNames.find((name) => name === flags['task']);
    const isNamed = task !== undefined && (flags['text'] ?? specOf(task).usualColumns) !== undefined;
    const lacksColumns = flags['data'] !== undefined && !isNamed;
    if (!(error instanceof Failure) || !lacksColumns) throw error;
    await context.confine?.({ named: flags });
    const { withSuggestion } = await import('./suggest-flags.ts');
    throw await withSuggestion(flags, error);
  }
}

function resumeCommandOf(command: string, options: RunOptions): string | null {
  if (!('resume' in options)) return null;
  const folder = options.resume.kind === 'folder' ? options.resume.path : options.out;
  return `cloister ${command} --resume${folder === null ? '' : ` ${shellWord(folder)}`}`;
}
