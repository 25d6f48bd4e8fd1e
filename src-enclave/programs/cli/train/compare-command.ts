// Implements `cloister compare`, which simulates each chosen method on the same rows and prints one table. Each method is an ordinary run
// in a subfolder. Its name ends with a fingerprint of the rows, so after a change of the rows all methods run again.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { Failure, isAbort, throwIfCancelled } from '../../../common/base/failure.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { comparisonWords, roughTime, sayComparisonTime } from '../../../common/i18n/comparison-messages.ts';
import { runOfMethod, type ComparedMethod } from '../../../common/options/compared-methods.ts';
import { simulateSchema, type SimulateOptions } from '../../../common/options/run-options.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import { comparisonPage, comparisonView } from '../../../reports/comparison/comparison-view.ts';
import { methodResults } from '../../../reports/comparison/method-results.ts';
import { readEvents } from '../../../reports/read-events.ts';
import { planComparison, stopsComparison, type ComparisonPlan } from '../../../workflows/simulation/plan-comparison.ts';
import { reserveRunFolder, runsFolder } from '../../../workflows/runs/folder/run-names.ts';
import { movable } from '../../../workflows/runs/plan/chosen-options.ts';
import { inComparison } from '../../../workflows/simulation/compared-run.ts';
import { alignColumns } from './closing-table.ts';
import { flagsFor, methodsOf, saveSettings, settingsOf } from './compare-settings.ts';
import { createEventDescriber } from './describe-event.ts';
import { exitCodes, type ExitCode } from '../exit-codes.ts';
import { watchInterrupts } from '../interrupts.ts';
import type { GivenFlags, Invocation } from '../invocation.ts';
import { parse, parseSimulateOptions } from './parse-options.ts';
import { createPresenter } from './presenter.ts';
import { optionalText } from '../read-flags.ts';
import { reportError } from '../report-error.ts';
import { gpuPlaces, parsed } from './run-commands.ts';
import { withDatasets, type WithDatasets } from './run-datasets.ts';
import { shellWord } from './run-to-end.ts';

const words = comparisonWords.en;

/** Returns the events of a run without its steps, or null if it has not finished. */
async function finishedEvents(folder: string): Promise<readonly RunEvent[] | null> {
  const file = join(folder, 'metrics.jsonl');
  if (!existsSync(join(folder, 'report.html'))) return null;
  const events = await readEvents(file, (line) => !line.startsWith('{"kind":"step"'));
  return events.at(-1)?.kind === 'result' ? events : null;
}

class Comparison {
  readonly #asked: Invocation;
  readonly #datasets: WithDatasets;
  readonly #plan: ComparisonPlan;
  readonly #settings: GivenFlags;
  readonly #finished = new Map<ComparedMethod, readonly RunEvent[]>();
  readonly #failed = new Map<ComparedMethod, string>();
  /** The warnings that were shown. Most concern the data, so every method repeats them. */
  readonly #warned = new Set<string>();

  constructor(asked: Invocation, datasets: WithDatasets, plan: ComparisonPlan, settings: GivenFlags) {
    this.#asked = asked;
    this.#datasets = datasets;
    this.#plan = plan;
    this.#settings = settings;
  }

  #folderOf(method: ComparedMethod, out: string): string {
    const run = runOfMethod(method);
    const name = flagsFor(run, this.#settings)['local'] === true ? `${run}-and-local` : run;
    return join(out, `${name}-${this.#plan.basis.slice(0, 12)}`);
  }

  async #load(method: ComparedMethod, out: string): Promise<void> {
    const events = await finishedEvents(this.#folderOf(method, out));
    if (events !== null) this.#finished.set(method, events);
  }

  /** Returns the time that is left, as JSON and as lines. */
  async estimate(out: string | null) {
    if (out !== null) for (const { method } of this.#plan.methods) await this.#load(method, out);
    const methods = this.#plan.methods.map(({ method, seconds, refusal }) => {
      const isFinished = this.#finished.has(method);
      return { method, seconds: isFinished ? 0 : Math.round(seconds), isFinished, reason: refusal?.detail ?? null };
    });
    const seconds = sumBy(methods, (one) => one.seconds);
    const lines = methods.map(({ method, isFinished, reason, seconds: own }) => {
      const state = reason ? `is left out. ${reason}` : isFinished ? 'has finished' : `about ${roughTime(own, 'en')}`;
      return `  ${words.methods[method].padEnd(24)} ${state}`;
    });
    if (seconds > 0) lines.push(sayComparisonTime(seconds, 'en'));
    if (this.#settings['epsilon'] !== undefined) lines.push(words.spendsEpsilon);
    return { json: { seconds, methods }, lines };
  }

  async #simulate(method: ComparedMethod, out: string, signal: AbortSignal): Promise<void> {
    const { context, isJson, tell } = this.#asked;
    const flags = { ...flagsFor(method, this.#settings), out, resume: existsSync(join(out, 'options.json')) };
    const options = inComparison(parseSimulateOptions(flags, this.#datasets.machine), this.#plan.basis);
    tell({ kind: 'method', method, out }, ['', words.methods[method]]);
    const describeEvent = createEventDescriber();
    const describe = (event: RunEvent): string | null => {
      if (event.kind !== 'warning' || this.#warned.has(event.message)) return null;
      this.#warned.add(event.message);
      return describeEvent(event);
    };
    const presenter = createPresenter(context, isJson, { describe, closing: () => '' });
    try {
      // The run's stored options take precedence on resuming. `settingsOf` has checked the user's flags against them.
      const given = flags.resume ? options.given.filter((name) => movable.has(name)) : options.given;
      for await (const event of context.commands.simulate({ ...options, given }, signal, this.#datasets.open))
        if (event.kind !== 'result') presenter.show(event);
    } finally {
      presenter.close();
    }
  }

  async run(out: string, signal: AbortSignal): Promise<void> {
    for (const { method, refusal } of this.#plan.methods) {
      if (refusal !== null || runOfMethod(method) !== method || this.#finished.has(method)) continue;
      try {
        await this.#simulate(method, this.#folderOf(method, out), signal);
      } catch (error) {
        if (!(error instanceof Failure) || stopsComparison(method, error)) throw error;
        this.#failed.set(method, error.message);
      }
      throwIfCancelled(signal);
      await this.#load(method, out);
    }
  }

  async report(out: string): Promise<ExitCode> {
    const compared = expectDefined(methodResults(methodsOf(this.#settings), this.#finished), 'plain run');
    const missing = this.#plan.methods.flatMap(({ method, refusal }) => {
      const reason = refusal?.detail ?? this.#failed.get(method);
      return reason === undefined ? [] : { method, reason };
    });
    const view = comparisonView(compared, 'en');
    const notes = [
      ...missing.map(({ method, reason }) => `${words.methods[method]} has no result. ${reason}`),
      ...view.notes,
    ];
    const report = join(out, 'report.html');
    await writeFileAtomically(report, comparisonPage({ ...view, notes }));
    const methods = compared.results.map((result) => ({ ...result, out: this.#folderOf(result.method, out) }));
    const json = { measure: compared.measure, testRows: compared.plan.data.test, methods, missing, out };
    this.#asked.print(json, [
      '',
      ...alignColumns([view.heads, ...view.rows]),
      '',
      ...notes,
      `Report with chart  ${report}`,
    ]);
    return this.#failed.size === 0 ? exitCodes.ok : exitCodes.badInput;
  }
}

/** Refuses invalid flags, and confines the process. Returns the options of the plain run. */
async function confined(
  { context }: Invocation,
  { flags, machine }: WithDatasets,
  out: string | null,
): Promise<SimulateOptions> {
  const plain = flagsFor('plain', flags);
  const options = await parsed(plain, context, () => parseSimulateOptions(plain, machine));
  const { accelerator } = parse(simulateSchema, flagsFor('shielded', flags));
  parse(simulateSchema, flagsFor('split-spf', flags));
  await context.confine?.({
    named: [options, flags],
    own: [out ?? runsFolder],
    accelerators: accelerator,
    ...gpuPlaces(options),
  });
  return options;
}

/** @throws Failure option-invalid, run-exists or run-missing before anything starts. */
export async function runCompare(asked: Invocation): Promise<ExitCode> {
  const { context, isJson } = asked;
  const { out: _out, resume, estimate, passphraseFile, ...typed } = asked.given;
  const named = typeof resume === 'string' ? resume : optionalText(asked.given, 'out');
  const { basis, ...flags } = await settingsOf(typed, named, resume !== undefined);
  return await withDatasets({ ...asked, given: { ...flags, passphraseFile } }, async (datasets) => {
    // The default model depends on the adapter, but all methods must start from the same one.
    const { model } = await confined(asked, datasets, named);
    const optionsFor = (method: ComparedMethod) =>
      parseSimulateOptions(flagsFor(method, { ...flags, model }), datasets.machine);
    const watch = watchInterrupts(context, () => asked.say('Stopping after this step.'));
    const { signal } = watch;
    let hint: string | null = null;
    try {
      const plan = await planComparison(methodsOf(flags), optionsFor, datasets.open, { signal });
      const message = 'The rows have changed since this comparison began, so its earlier results are not used.';
      if (basis !== undefined && basis !== plan.basis)
        asked.tell({ kind: 'warning', code: 'rows-changed', message }, message);
      const settings = { ...flags, model, ...(plan.dataset !== null && { dataset: plan.dataset }) };
      const comparison = new Comparison(asked, datasets, plan, settings);
      const { json, lines } = await comparison.estimate(named);
      if (estimate === true) {
        asked.print(json, lines);
        return exitCodes.ok;
      }
      asked.tell({ kind: 'estimate', ...json }, lines);
      const out = named ?? (await reserveRunFolder('compare'));
      await saveSettings(out, { ...settings, basis: plan.basis });
      hint = `To resume, run: cloister compare --resume ${shellWord(out)}`;
      await comparison.run(out, signal);
      return await comparison.report(out);
    } catch (error) {
      const cause: unknown = signal.aborted && isAbort(error, signal) ? signal.reason : error;
      return reportError(cause, context, isJson, 'running cloister compare', hint);
    } finally {
      watch.stop();
    }
  });
}
