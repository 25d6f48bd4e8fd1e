// Implements `cloister ask`, which sends a question to the model that the server of a split study holds. This process passes the question
// to an enclave process, which runs the front layers on it, and prints the response. It therefore sees both the question and the response.

import { generateSchema } from '../../../common/options/run-options.ts';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { CheckedResponse } from '../../../common/schemas/results/generation-metrics.ts';
import { Failure } from '../../../common/base/failure.ts';
import type { ServerAnswer } from '../../../common/schemas/study/hospital-events.ts';
import { formatPercent, plural } from '../../../reports/format.ts';
import { defaultResponseTokens } from '../../../ml/training/generation/response-length.ts';
import {
  truncatedQuestionMessage,
  unfinishedWarnings,
  unsupportedWarnings,
} from '../../../workflows/runs/plan/run-warnings.ts';
import { printable, type Invocation } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import { describeHospitalEvent } from './join-command.ts';
import { joinedStudy } from './joined-study.ts';
import { parseOnMachine } from '../train/parse-options.ts';
import { takePart } from './run-hospital-process.ts';

const writingFlags = ['maxNewTokens', 'temperature', 'topP', 'seed', 'threads'] as const;

/**
 * @throws Failure invitation-invalid, not-approved if this hospital has not joined the study, or the reason for which the server is
 * rejected.
 */
export async function askStudy(file: string, question: string, asked: Invocation): Promise<void> {
  const { given, isJson, context, say, print } = asked;
  const { terms, link } = await joinedStudy(file, given, context);
  if (!existsSync(join(link.folder, 'study.json')))
    throw new Failure(
      'not-approved',
      'This computer has not joined the study. Run cloister join first, or pass the state folder that it used with --state.',
    );
  const writing = Object.fromEntries(writingFlags.flatMap((name) => (name in given ? [[name, given[name]]] : [])));
  const options = parseOnMachine(generateSchema, { adapter: '-', ...writing }, context);
  const { maxNewTokens, temperature, topP, seed, threads } = options;
  let written = '';
  const warnings: string[] = [];
  let classes: Extract<ServerAnswer, { kind: 'classified' }>['classes'] | null = null;
  let checked: CheckedResponse | undefined;
  const take = (answer: ServerAnswer): void => {
    if (answer.kind === 'busy') {
      const who = plural(answer.others, 'other hospital is', 'other hospitals are');
      context.stderr.write(`${who} also querying the model, so the response may be slower.\n`);
      return;
    }
    if (answer.kind === 'cut' || answer.kind === 'unfinished') {
      warnings.push(answer.kind === 'cut' ? truncatedQuestionMessage(answer.tokens) : unfinishedWarnings[answer.why]);
      return;
    }
    if (answer.kind === 'checked') {
      ({ checked } = answer);
      return;
    }
    if (answer.kind === 'classified') {
      classes = answer.classes;
      say(answer.classes.map(({ label, share }) => `${formatPercent(share)}  ${label}`));
      return;
    }
    written += answer.text;
    if (!isJson) context.stdout.write(answer.text.split('\n').map(printable).join('\n'));
  };
  await takePart(
    {
      job: {
        isAsking: true,
        ...link,
        storeRoot: context.storeRoot,
        question,
        pair: optionalText(given, 'pair'),
        maxNewTokens: maxNewTokens ?? defaultResponseTokens,
        temperature,
        topP,
        seed,
        threads,
      },
      permit: null,
      study: terms.id,
      onEvent: (event) => {
        const line = describeHospitalEvent(event);
        if (line !== null) context.stderr.write(`${printable(line)}\n`);
      },
      onAnswer: take,
    },
    context,
  );
  warnings.push(...unsupportedWarnings(checked));
  print(
    {
      simulated: terms.isSimulated,
      answer: written,
      classes,
      ...checked,
      ...(warnings.length === 0 ? {} : { warnings }),
    },
    written === '' ? null : '',
  );
  for (const warning of warnings) context.stderr.write(`warning: ${warning}\n`);
}
