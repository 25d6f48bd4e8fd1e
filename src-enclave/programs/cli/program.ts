// Defines the command line: its commands, flags, help and handling of usage errors. It must stay lightweight (commander and plain data), so
// that `--help` loads nothing else. Each command loads its own module when it runs.

import { Command, CommanderError } from 'commander';
import { Failure } from '../../common/base/failure.ts';
import {
  auditExportFlags,
  auditHeadFlags,
  auditPrivacyFlags,
  auditRetainFlags,
  auditShowFlags,
  auditVerifyFlags,
} from './data/audit-flags.ts';
import { acceleratorFlags, benchFlags, benchShieldedFlags, benchWritingFlags } from './checks/bench-flags.ts';
import type { CliContext } from './cli-context.ts';
import { compareExamples, compareFlags } from './train/compare-flags.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';
import { exportExamples, exportFlags } from './train/export-flags.ts';
import {
  doctorFlags,
  evaluateFlags,
  modelAddFlags,
  output,
  padIssueFlags,
  simulateFlags,
  trainFlags,
  verifyFlags,
  generateFlags,
  answerFlags,
  predictFlags,
  findFlags,
  redactFlags,
} from './flags.ts';
import {
  acceleratorExamples,
  answerExamples,
  auditExamples,
  auditNotes,
  benchExamples,
  commonFlags,
  doctorExamples,
  doctorNotes,
  evaluateExamples,
  generateExamples,
  modelExamples,
  padExamples,
  programNotes,
  roles,
  simulateExamples,
  tfjsNodeExamples,
  trainExamples,
  verifyExamples,
  predictExamples,
  findExamples,
  redactExamples,
} from './help-texts.ts';
import type { ModelAction } from './train/model-commands.ts';
import { dataCommands } from './data/data-program.ts';
import { actions, addCommands, type CommandText, type TopCommand, type OnExit, usingModel } from './program-parts.ts';
import { reportError } from './report-error.ts';
import { studyCommands } from './study/study-program.ts';
import { thresholdExamples, thresholdFlags } from './train/threshold-flags.ts';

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
    .description('Fine-tune a medical language model across hospitals without sharing patient records.')
    .version(context.version, '--version', 'print the version')
    .helpOption('-h, --help', 'print help')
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
  for (const role of commandsByRole)
    addCommands(program.commandsGroup(`${role.heading}:`), role.commands, context, onExit);
  return program.helpCommand('help [command]', 'print help for a command');
}

const model =
  (action: ModelAction): NonNullable<CommandText['run']> =>
  async (asked, name = '') =>
    await (await import('./train/model-commands.ts')).runModelCommand(action, name, asked);
const named = { '<name>': 'model name, as shown by cloister model list' };

const modelCommands: readonly CommandText[] = [
  {
    name: 'add',
    arguments: { '<model>': 'model folder, GGUF file, or org/name on the model hub' },
    summary: 'add a model from a local path or the model hub',
    description: 'Copies a model folder or GGUF file into the model store, or downloads a model from the hub.',
    flags: modelAddFlags,
    run: async (asked, path = '') => await (await import('./train/model-add.ts')).addModel(path, asked),
  },
  {
    name: 'list',
    summary: 'list installed models',
    description: 'Lists the built-in and added models, and any partial downloads.',
    flags: [output],
    run: model('list'),
  },
  {
    name: 'suggest',
    summary: 'suggest models by task and language',
    description: 'Suggests models from the hub by task and language, with their download size, memory use and speed.',
    flags: [output],
    run: model('suggest'),
  },
  {
    name: 'info',
    arguments: named,
    summary: 'show a model’s details',
    description: 'Shows a model’s architecture, size, hash and origin.',
    flags: [output],
    run: model('info'),
  },
  {
    name: 'remove',
    arguments: named,
    summary: 'remove a model',
    description: 'Removes a model from the model store.',
    flags: [output],
    run: model('remove'),
  },
];

const aSide = { '<side>': 'folder with one side of a pad book' };
const padCommands: readonly CommandText[] = [
  {
    name: 'issue',
    arguments: { '<study>': 'folder created by cloister study', '<to>': 'destination, such as a drive' },
    summary: 'create a folder with a pad book for each hospital, and one for the server',
    description:
      'Creates one folder for each hospital, with its invitation and a pad book, and one for the server’s operator, who cannot read the pads in it. Run it again to give a hospital a further book.',
    flags: padIssueFlags,
    run: async (asked, study = '', to = '') => await (await import('./study/pad-issue.ts')).issuePads(study, to, asked),
  },
  ...actions(
    [
      ['inspect', 'show the details of one side of a pad book', [output], aSide],
      ['status', 'show how much of a pad book is unused', [output], aSide],
      ['burn', 'overwrite and delete one side of a pad book', [output], aSide],
    ],
    async (action, asked, folder) =>
      await (await import('./study/pad-commands.ts')).runPadCommand(action, folder, asked),
  ),
];

const auditCommands: readonly CommandText[] = [
  {
    name: 'privacy',
    arguments: { '<run>': 'run folder created by cloister train or simulate, or a hospital’s study folder' },
    summary: 'test a model with membership inference attacks',
    description:
      'Runs membership inference attacks on your model, to test whether it reveals which texts it was trained on. A generative model is also tested for memorisation, and its model card then states the result.',
    flags: auditPrivacyFlags,
    run: async (asked, run = '') =>
      await (await import('./train/membership-command.ts')).runMembershipCommand(run, asked),
  },
  ...actions(
    [
      ['verify', 'verify that the audit log is intact', auditVerifyFlags],
      ['show', 'show audit log entries', auditShowFlags],
      ['head', 'sign the log’s latest hash (its head), to store elsewhere', auditHeadFlags],
      ['export', 'export the audit log as JSON or FHIR', auditExportFlags],
      ['retain', 'remove entries older than the retention period', auditRetainFlags],
    ],
    async (action, asked) => await (await import('./data/audit-commands.ts')).runAuditCommand(action, asked),
  ),
];

/** The help lists the commands of each role in this order. */
const commands: readonly TopCommand[] = [
  {
    name: 'simulate',
    role: 'training',
    summary: 'simulate federated training with virtual hospitals',
    description:
      'Fine-tunes an adapter across virtual hospitals on this machine, and compares federated with local-only training.',
    flags: simulateFlags,
    commonFlags: commonFlags.simulate,
    examples: simulateExamples,
    run: async (asked) => await (await import('./train/run-commands.ts')).runCommands.simulate(asked),
  },
  {
    name: 'train',
    role: 'training',
    summary: 'train an adapter on one dataset',
    description: 'Fine-tunes an adapter on one dataset and evaluates it on the test set.',
    flags: trainFlags,
    commonFlags: commonFlags.train,
    examples: trainExamples,
    run: async (asked) => await (await import('./train/run-commands.ts')).runCommands.train(asked),
  },
  {
    name: 'compare',
    role: 'training',
    summary: 'compare the training methods on your data',
    description:
      'Simulates local-only, plain federated, shielded and split training on the same rows, and compares their scores, time, traffic and who must be trusted.',
    flags: compareFlags,
    commonFlags: commonFlags.compare,
    examples: compareExamples,
    run: async (asked) => await (await import('./train/compare-command.ts')).runCompare(asked),
  },
  {
    name: 'evaluate',
    role: 'training',
    summary: 'evaluate an adapter',
    description: 'Evaluates an adapter on held-out data.',
    flags: evaluateFlags,
    commonFlags: commonFlags.evaluate,
    examples: evaluateExamples,
    run: async (asked) => await (await import('./train/run-commands.ts')).runCommands.evaluate(asked),
  },
  {
    name: 'predict',
    role: 'using',
    summary: 'make predictions for a file of new texts',
    description:
      'Writes a table with each row’s predicted label, probabilities and most influential passage, or its generated text.',
    flags: predictFlags,
    commonFlags: commonFlags.predict,
    examples: predictExamples,
    run: async (asked) => await (await import('./train/predict-command.ts')).runPredict(asked),
  },
  {
    name: 'answer',
    role: 'using',
    arguments: { '[text]': 'one text to predict, in quotes; other users of this computer can see it' },
    summary: 'predict one text, or serve predictions over standard input and output',
    description:
      'Predicts the given text. Without one, it reads one JSON array of texts per line from standard input, and prints one line of predictions for each.',
    flags: answerFlags,
    examples: answerExamples,
    run: usingModel(async (asked, text) => await (await import('./train/answer-command.ts')).runAnswer(asked, text)),
  },
  {
    name: 'generate',
    role: 'using',
    arguments: { '<question>': 'the prompt, in quotes' },
    summary: 'generate text with an adapter',
    description: 'Generates a response with an adapter that was trained with --task generation.',
    flags: generateFlags,
    examples: generateExamples,
    notes: 'Generated text is not medical advice.',
    run: usingModel(
      async (asked, question = '') => await (await import('./train/generate-command.ts')).runGenerate(question, asked),
    ),
  },
  {
    name: 'threshold',
    role: 'using',
    summary: 'show or change a binary classifier’s decision threshold',
    description: 'Shows or changes the probability at which a binary classifier predicts the positive label.',
    flags: thresholdFlags,
    examples: thresholdExamples,
    run: async (asked) => await (await import('./train/threshold-command.ts')).runThreshold(asked),
  },
  {
    name: 'export',
    role: 'using',
    arguments: { '[adapter]': 'run, study or adapter folder' },
    summary: 'export a model for llama.cpp, Ollama, transformers or ONNX Runtime',
    flags: exportFlags,
    examples: exportExamples,
    run: async (asked, adapter) => await (await import('./train/export-command.ts')).runExport(adapter ?? null, asked),
  },
  {
    name: 'find',
    role: 'using',
    summary: 'rank a file’s texts by a description, without labels',
    description:
      'Searches the texts of a file for a finding and other words for it, tells affirmed mentions from denied ones, and ranks the texts. The result is not measured.',
    arguments: { '<description>': 'the finding and other words for it, with commas between them' },
    flags: findFlags,
    commonFlags: commonFlags.find,
    examples: findExamples,
    run: async (asked, description = '') => await (await import('./train/find-command.ts')).runFind(description, asked),
  },
  {
    name: 'redact',
    role: 'using',
    summary: 'redact a file’s texts as training does',
    description:
      'Saves the texts of a file with their identifiers redacted as in training, for example as input for an exported model.',
    flags: redactFlags,
    commonFlags: commonFlags.redact,
    examples: redactExamples,
    run: async (asked) => await (await import('./train/redact-command.ts')).runRedact(asked),
  },
  {
    name: 'model',
    role: 'training',
    summary: 'add, list, inspect and remove base models',
    description: 'Manages the base models on this machine: the built-in model and any that you add.',
    examples: modelExamples,
    commands: modelCommands,
  },
  ...studyCommands,
  ...dataCommands,
  {
    name: 'doctor',
    role: 'checks',
    summary: 'diagnose this computer and its connection to a server',
    description:
      'Checks this computer and its connection to a server without changing anything, and suggests fixes for your IT help desk.',
    flags: doctorFlags,
    examples: doctorExamples,
    notes: doctorNotes,
    run: async (asked) => await (await import('./checks/doctor-command.ts')).runDoctor(asked),
  },
  {
    name: 'tfjs-node',
    role: 'training',
    summary: 'install or test native TensorFlow for --engine tfjs',
    examples: tfjsNodeExamples,
    commands: actions(
      [
        ['install', 'download tfjs-node with npm, run its install script and test it', [output]],
        ['check', 'test that tfjs-node loads and computes correctly', [output]],
      ],
      async (action, asked) => await (await import('./checks/tfjs-node-commands.ts')).runTfjsNodeCommand(action, asked),
    ),
  },
  {
    name: 'verify',
    role: 'checks',
    arguments: { '<evidence>': 'quote, report, attestation document, token or Rekor log entry' },
    summary: 'verify attestation evidence',
    description: 'Verifies hardware attestation evidence offline, and shows the result of each check.',
    flags: verifyFlags,
    examples: verifyExamples,
    run: async (asked, file = '') => await (await import('./checks/verify-command.ts')).verifyEvidence(file, asked),
  },
  {
    name: 'pad',
    role: 'office',
    summary: 'manage one-time pad books',
    description: 'Manages pad books: supplies of one-time pads that two machines share, delivered by hand on a drive.',
    examples: padExamples,
    commands: padCommands,
  },
  {
    name: 'audit',
    role: 'checks',
    summary: 'verify, show and export the audit log',
    description:
      'Works with this computer’s audit log, which records who did what. It contains IDs, counts and hashes, but no patient text.',
    examples: auditExamples,
    notes: auditNotes,
    commands: auditCommands,
  },
  {
    name: 'bench',
    role: 'checks',
    summary: 'benchmark training against PyTorch + PEFT',
    description:
      'Measures the time and memory of a training step, and compares them with PyTorch + PEFT if those are installed.',
    flags: benchFlags,
    examples: benchExamples,
    run: async (asked) => await (await import('./checks/step-bench-command.ts')).benchSteps(asked),
    commands: [
      {
        name: 'shielded',
        summary: 'benchmark the overhead of shielded training',
        description: 'Runs the same training step with and without shielding, and prints the cost of each.',
        flags: benchShieldedFlags,
        run: async (asked) => await (await import('./checks/bench-command.ts')).benchShielded(asked),
      },
      {
        name: 'writing',
        summary: 'benchmark text generation against llama.cpp',
        description: 'Measures the time per generated token, and compares it with llama.cpp if that is installed.',
        flags: benchWritingFlags,
        run: async (asked) => await (await import('./checks/writing-bench-command.ts')).benchWriting(asked),
      },
    ],
  },
  {
    name: 'accelerator',
    role: 'hospital',
    summary: 'run an accelerator for shielded training on other computers',
    description:
      'Multiplies matrices for shielded training on other computers. The accelerator sees only public weights and values hidden by one-time pads, so it need not be trusted.',
    flags: acceleratorFlags,
    examples: acceleratorExamples,
    run: async (asked) => await (await import('./checks/accelerator-command.ts')).runAccelerator(asked),
  },
];

/** All commands, grouped and ordered as in the help. docs/cli.md is generated from them. */
export const commandsByRole = Object.entries(roles).map(([role, heading]) => ({
  heading,
  commands: commands.filter((command) => command.role === role),
}));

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
  if (error.code === 'commander.help')
    return new Failure('option-invalid', 'No command was given. See cloister --help.');
  const sentence = error.message.replace(/^error: /, '').replaceAll('\n', ' ');
  return new Failure('option-invalid', `${sentence}${/[.?)]$/.test(sentence) ? '' : '.'} See ${command} --help.`);
}
