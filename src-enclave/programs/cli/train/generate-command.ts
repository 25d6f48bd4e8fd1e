// Implements `cloister generate`, which prints a model's response while it is being generated.

import { generateSchema } from '../../../common/options/run-options.ts';
import { isAbort } from '../../../common/base/failure.ts';
import type { CheckedResponse } from '../../../common/schemas/results/generation-metrics.ts';
import { unsupportedWarnings } from '../../../workflows/runs/plan/run-warnings.ts';
import { printable, type Invocation } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { watchInterrupts } from '../interrupts.ts';
import { parseOnMachine } from './parse-options.ts';
import { reportError } from '../report-error.ts';

/** @throws Failure option-invalid before anything starts. */
export async function runGenerate(question: string, { given, isJson, context, print }: Invocation): Promise<ExitCode> {
  const options = parseOnMachine(generateSchema, given, context);
  await context.confine?.({ named: given });
  const watch = watchInterrupts(context, () => undefined);
  let answer = '';
  const warnings: string[] = [];
  const warn = (message: string): void => void warnings.push(message);
  let checked: CheckedResponse | undefined;
  try {
    for await (const piece of context.commands.generate(
      question,
      options,
      watch.signal,
      warn,
      (found) => (checked = found),
    )) {
      answer += piece;
      if (!isJson) context.stdout.write(piece.split('\n').map(printable).join('\n'));
    }
    warnings.push(...unsupportedWarnings(checked));
    print({ answer, ...checked, ...(warnings.length === 0 ? {} : { warnings }) }, '');
    for (const message of warnings) context.stderr.write(`warning: ${message}\n`);
    return exitCodes.ok;
  } catch (error) {
    if (!isJson && answer !== '') context.stdout.write('\n');
    const cause = isAbort(error, watch.signal) ? watch.signal.reason : error;
    return reportError(cause, context, isJson, 'running cloister generate');
  } finally {
    watch.stop();
  }
}
