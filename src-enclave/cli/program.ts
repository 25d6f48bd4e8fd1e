// Defines the command line: its commands, flags, help and handling of usage errors. It must stay lightweight (commander and plain data), so
// that `--help` loads nothing else. Each command loads its own module when it runs.

import { Command, CommanderError } from 'commander';
import { Failure } from '../base/failure.ts';
import {
  auditExportFlags,
  auditHeadFlags,
  auditPrivacyFlags,
  auditRetainFlags,
  auditShowFlags,
  auditVerifyFlags,
} from './audit-flags.ts';
import { acceleratorFlags, benchFlags, benchShieldedFlags, benchWritingFlags } from './bench-flags.ts';
import type { CliContext } from './cli-context.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';
import { exportExamples, exportFlags } from './export-flags.ts';
import {
  doctorFlags,
  evaluateFlags,
  modelAddFlags,
  output,
  padCreateFlags,
  simulateFlags,
  trainFlags,
  verifyFlags,
  generateFlags,
  answerFlags,
  predictFlags,
} from './flags.ts';
import {
  acceleratorExamples,
  auditExamples,
  doctorExamples,
  evaluateExamples,
  generateExamples,
  modelExamples,
  padExamples,
  programNotes,
  simulateExamples,
  trainExamples,
  verifyExamples,
  predictExamples,
} from './help-texts.ts';
import type { ModelAction } from './model-commands.ts';
import type { PadRequest } from './pad-commands.ts';
import { dataCommands } from './data-program.ts';
import type { Invocation } from './asked.ts';
import { actions, addCommands, type CommandText, type OnExit } from './program-parts.ts';
import { imageCommands } from './image-flags.ts';
import { reportError } from './report-error.ts';
import { studyCommands } from './study-program.ts';
import { thresholdExamples, thresholdFlags } from './threshold-flags.ts';

/**
 * Runs one command line (`argv` without node and script) and returns the exit code. Never throws: everything that goes
 * wrong is reported on stderr, or as the last JSON line when `--json` is among the arguments.
 */
export async function runProgram(argv: readonly string[], context: CliContext): Promise<ExitCode> {
  let exitCode: ExitCode = exitCodes.ok;
  const program = createProgram(context, (code) => {
    exitCode = code;
  });
  try {
    await program.parseAsync([...argv], { from: 'user' });
    return exitCode;
  } catch (error) {
    // Commander also throws after printing the help or the version.
    if (error instanceof CommanderError && error.exitCode === 0) return exitCodes.ok;
    return reportError(asBadUsage(error, namedCommand(program, argv)), context, wantsJson(argv), 'running cloister');
  }
}

/** Builds the commander program. A command reports its exit code to `onExit`, and a usage error throws a CommanderError. */
export function createProgram(context: CliContext, onExit: OnExit): Command {
  const program = new Command('cloister')
    .description('Fine-tune a medical language model across hospitals; no record leaves its hospital.')
    .version(context.version, '--version', 'print the version')
    .helpOption('-h, --help', 'print help')
    .helpCommand('help [command]', 'print help of a command')
    .addHelpText('after', programNotes)
    .enablePositionalOptions()
    .exitOverride()
    .configureOutput({
      writeOut: (text) => context.stdout.write(text),
      writeErr: (text) => context.stderr.write(text),
      // `reportError` prints the error, so commander must not print it as well.
      outputError: () => undefined,
      getOutHelpWidth: () => context.stdout.columns ?? 100,
      getErrHelpWidth: () => context.stderr.columns ?? 100,
    });
  return addCommands(program, commands, context, onExit);
}

const model =
  (action: ModelAction): NonNullable<CommandText['run']> =>
  async (asked, name = '') =>
    await (await import('./model-commands.ts')).runModelCommand(action, name, asked);
const named = { '<name>': 'model of the store' };

const modelCommands: readonly CommandText[] = [
  {
    name: 'add',
    arguments: { '<model>': 'model folder, GGUF file, or org/name for one of the model hub' },
    summary: 'copy or download a model into the store',
    description: 'Copies a model folder or a GGUF file into the store, or downloads a model of the hub.',
    flags: modelAddFlags,
    run: async (asked, path = '') => await (await import('./model-add.ts')).addModel(path, asked),
  },
  {
    name: 'list',
    summary: 'list the models',
    description: 'Lists the models.',
    flags: [output],
    run: model('list'),
  },
  {
    name: 'suggest',
    summary: 'name models of the hub for a task and a language',
    description: 'Names models of the hub to begin with, by task and language, with what they take.',
    flags: [output],
    run: model('suggest'),
  },
  {
    name: 'info',
    arguments: named,
    summary: 'describe a model',
    description: 'Describes a model.',
    flags: [output],
    run: model('info'),
  },
  {
    name: 'remove',
    arguments: named,
    summary: 'remove a model',
    description: 'Removes a model from the store.',
    flags: [output],
    run: model('remove'),
  },
];

const pad = async (request: PadRequest, asked: Invocation): Promise<void> =>
  await (await import('./pad-commands.ts')).runPadCommand(request, asked);

const aSide = { '<side>': 'folder of a side' };
const padCommands: readonly CommandText[] = [
  {
    name: 'create',
    arguments: { '<folder>': 'a folder that does not exist yet' },
    summary: 'make a book',
    description: 'Makes both sides of a book.',
    flags: padCreateFlags,
    run: async (asked, folder = '') => await pad({ action: 'create', folder }, asked),
  },
  {
    name: 'split',
    arguments: { '<folder>': 'folder of a new book', '<to>': 'an existing folder' },
    summary: 'move side b to another place',
    description: 'Moves side b, checks the copy and overwrites the original.',
    flags: [output],
    run: async (asked, folder = '', to = '') => await pad({ action: 'split', folder, to }, asked),
  },
  ...actions(
    [
      ['inspect', 'describe a side of a book', [output], aSide],
      ['status', 'say how much of a side is left', [output], aSide],
      ['burn', 'overwrite and remove a side', [output], aSide],
    ],
    async (action, asked, folder) => await pad({ action, folder }, asked),
  ),
];

const auditCommands: readonly CommandText[] = [
  {
    name: 'privacy',
    arguments: { '<run>': 'folder that train or simulate left' },
    summary: 'try whether a model tells who was in its data',
    description: 'Tries on your own model, before it is shared, whether it tells which texts it learned from.',
    flags: auditPrivacyFlags,
    run: async (asked, run = '') => await (await import('./membership-command.ts')).runMembershipCommand(run, asked),
  },
  ...actions(
    [
      ['verify', 'say whether the log is intact', auditVerifyFlags],
      ['show', 'list entries', auditShowFlags],
      ['head', 'sign a head, to be kept elsewhere', auditHeadFlags],
      ['export', 'write the entries for another system', auditExportFlags],
      ['retain', 'remove entries that are older than you keep', auditRetainFlags],
    ],
    async (action, asked) => await (await import('./audit-commands.ts')).runAuditCommand(action, asked),
  ),
];

/** All commands, in the order of the help. docs/cli.md is generated from them. */
export const commands: readonly CommandText[] = [
  {
    name: 'simulate',
    summary: 'train across virtual hospitals on this machine',
    description:
      'Fine-tunes an adapter across virtual hospitals on this machine and shows what federation gained over each hospital alone.',
    flags: simulateFlags,
    examples: simulateExamples,
    run: async (asked) => await (await import('./run-commands.ts')).runCommands.simulate(asked),
  },
  {
    name: 'train',
    summary: 'train an adapter on one set of data',
    description: 'Fine-tunes an adapter on one set of data and tests it on the held-out rows.',
    flags: trainFlags,
    examples: trainExamples,
    run: async (asked) => await (await import('./run-commands.ts')).runCommands.train(asked),
  },
  {
    name: 'evaluate',
    summary: 'test an adapter',
    description: 'Tests an adapter on held-out rows.',
    flags: evaluateFlags,
    examples: evaluateExamples,
    run: async (asked) => await (await import('./run-commands.ts')).runCommands.evaluate(asked),
  },
  {
    name: 'predict',
    summary: 'label a file of new texts with an adapter',
    description:
      'Writes a table with the label, the probabilities and the deciding passage of each row, or its written answer.',
    flags: predictFlags,
    examples: predictExamples,
    run: async (asked) => await (await import('./predict-command.ts')).runPredict(asked),
  },
  {
    name: 'answer',
    summary: 'keep an adapter loaded for a program',
    description: 'Reads a JSON list of texts on each line of standard input, and writes a line of predictions for it.',
    flags: answerFlags,
    run: async (asked) => await (await import('./answer-command.ts')).runAnswer(asked),
  },
  {
    name: 'threshold',
    summary: 'show or move the threshold of a finding',
    description: 'Shows or moves the probability from which an adapter of two labels gives its finding.',
    flags: thresholdFlags,
    examples: thresholdExamples,
    run: async (asked) => await (await import('./threshold-command.ts')).runThreshold(asked),
  },
  {
    name: 'generate',
    arguments: { '<question>': 'in quotes' },
    summary: 'let an adapter answer',
    description: 'Writes the answer of an adapter that was trained with --task generation.',
    flags: generateFlags,
    examples: generateExamples,
    run: async (asked, question = '') => await (await import('./generate-command.ts')).runGenerate(question, asked),
  },
  {
    name: 'export',
    arguments: { '[adapter]': 'folder of a run, of a study or of an adapter' },
    summary: 'write a model for llama.cpp, Ollama, transformers or ONNX Runtime',
    flags: exportFlags,
    examples: exportExamples,
    run: async (asked, adapter) => await (await import('./export-command.ts')).runExport(adapter ?? null, asked),
  },
  {
    name: 'model',
    summary: 'add, list, describe and remove models',
    description: 'The models of this machine: the built-in one and those you added.',
    examples: modelExamples,
    commands: modelCommands,
  },
  {
    name: 'verify',
    arguments: { '<evidence>': 'quote, report, attestation document, token, or entry of the Rekor log' },
    summary: 'check attestation evidence',
    description: 'Checks evidence of attested hardware, without a network, and says what it proves.',
    flags: verifyFlags,
    examples: verifyExamples,
    run: async (asked, file = '') => await (await import('./verify-command.ts')).verifyEvidence(file, asked),
  },
  ...imageCommands,
  {
    name: 'pad',
    summary: 'make, split, describe and burn pad books',
    description: 'Pad books: random bytes that two machines share, carried from one to the other by hand.',
    examples: padExamples,
    commands: padCommands,
  },
  ...dataCommands,
  {
    name: 'audit',
    summary: 'verify, show and export the audit log',
    description: 'The audit log of this computer: who did what. It holds ids, counts and hashes, never text.',
    examples: auditExamples,
    commands: auditCommands,
  },
  {
    name: 'doctor',
    summary: 'check this computer and the way to a server',
    description: 'Checks this computer, and the way to a server; changes nothing, and says what to ask a help desk.',
    flags: doctorFlags,
    examples: doctorExamples,
    run: async (asked) => await (await import('./doctor-command.ts')).runDoctor(asked),
  },
  {
    name: 'bench',
    summary: 'measure training here, beside PyTorch + PEFT',
    description:
      'Takes training steps in turn with PyTorch + PEFT, where a Python has them, and prints time and memory.',
    flags: benchFlags,
    run: async (asked) => await (await import('./step-bench-command.ts')).benchSteps(asked),
    commands: [
      {
        name: 'shielded',
        summary: 'one training step, plain and shielded',
        description: 'Takes the same training step plain and shielded, in turn, and prints what each cost.',
        flags: benchShieldedFlags,
        run: async (asked) => await (await import('./bench-command.ts')).benchShielded(asked),
      },
      {
        name: 'writing',
        summary: 'tokens a second, beside llama.cpp',
        description: 'Writes answers in turn with llama.cpp, where that is installed, and prints the time of a token.',
        flags: benchWritingFlags,
        run: async (asked) => await (await import('./writing-bench-command.ts')).benchWriting(asked),
      },
    ],
  },
  {
    name: 'accelerator',
    summary: 'compute for shielded runs of other computers',
    description:
      'Multiplies for shielded runs elsewhere. It sees public weights and one-time-masked numbers; nobody needs to trust it.',
    flags: acceleratorFlags,
    examples: acceleratorExamples,
    run: async (asked) => await (await import('./accelerator-command.ts')).runAccelerator(asked),
  },
  ...studyCommands,
];

/** Detects `--json` in the raw arguments, for errors that occur before a command has been parsed. */
function wantsJson(argv: readonly string[]): boolean {
  return argv.includes('--json');
}

/** Returns the longest command that the leading arguments name, such as `cloister model add`. */
function namedCommand(program: Command, argv: readonly string[]): string {
  const names = [program.name()];
  let command: Command | undefined = program;
  for (const word of argv) {
    command = command.commands.find((one) => one.name() === word);
    if (command === undefined) break;
    names.push(word);
  }
  return names.join(' ');
}

function asBadUsage(error: unknown, command: string): unknown {
  if (!(error instanceof CommanderError)) return error;
  if (error.code === 'commander.help') return new Failure('option-invalid', 'A command is needed; see the help.');
  const sentence = error.message.replace(/^error: /, '').replaceAll('\n', ' ');
  return new Failure('option-invalid', `${sentence}${/[.?)]$/.test(sentence) ? '' : '.'} See ${command} --help.`);
}
