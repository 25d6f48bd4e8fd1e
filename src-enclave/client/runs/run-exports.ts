// What a person takes out of a run: its adapter as a PEFT folder with a card, its report as one page. An adapter is read
// back and measured on the run's test rows, from the files that were written. Existing files are never replaced.

import { existsSync } from 'node:fs';
import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Failure } from '../../base/failure.ts';
import { flatParameters } from '../../engine/parameter-layout.ts';
import { loadAdapter } from '../../model/adapters/adapter-files.ts';
import type { Saved } from '../../protocol/contracts/app-records.ts';
import { measureOf } from '../../protocol/results/case-figures.ts';
import type { ResultLanguage } from '../../protocol/words/result-numbers.ts';
import type { Metrics } from '../../protocol/results/run-events.ts';
import { readEvents } from '../../report/read-events.ts';
import { renderReport } from '../../report/render-report.ts';
import type { OpenDatasets } from '../../registry/dataset-access.ts';
import { readProfile, writeProfile } from '../../runs/predict/text-profile.ts';
import { saveRunAdapter } from '../../runs/folder/run-adapter.ts';
import { evaluationBatch } from '../../runs/evaluation/evaluated-rows.ts';
import { openChosenData } from '../../runs/run-data.ts';
import { openStoredRun, type StoredRun } from '../../runs/folder/stored-run.ts';
import { evaluateModel } from '../../training/evaluation/evaluation.ts';
import { adapterCard } from './adapter-card.ts';
import { optionsOf, type ChoiceSurroundings } from './choice-options.ts';
import { savingFailure, underFreeName } from '../../host/save-place.ts';
import { encodeExamples, evaluatorOf } from '../../tasks/index.ts';
import type { RunFiles } from './run-files.ts';
import type { RunManager } from './run-manager.ts';
import { exportAs } from '../export-as.ts';
import { originOfRun } from '../../export/export-card.ts';
import type { ExportChoice } from '../../protocol/results/export-formats.ts';

export type RunExports = {
  /**
   * Saves the adapter in a new folder inside `folder`; of a run that is not finished, that of its last combined round.
   * @param as A format of other programs; else PEFT's.
   * @throws Failure run-missing, run-busy, run-nothing-to-export, option-invalid, no-permission, disk-full and those of
   * opening a model.
   */
  adapter(id: string, folder: string, as?: ExportChoice): Promise<Saved>;
  /** The report as HTML. @throws Failure run-missing, run-nothing-to-export. */
  report(id: string, language?: ResultLanguage): Promise<string>;
};

type RunExportsOptions = {
  readonly files: RunFiles;
  readonly surroundings: ChoiceSurroundings;
  readonly runs: RunManager;
  readonly openDataset: OpenDatasets;
};

/**
 * Loads the adapter from its files and measures it on the run's test rows; null where those are of the former sample.
 * @throws Failure not-permitted, vault-locked.
 */
async function measureAgain(
  folder: string,
  { checkpoint, session, options, plan }: StoredRun,
  openDataset: OpenDatasets,
): Promise<Metrics | null> {
  const { definition, parameters, decision } = loadAdapter(folder, checkpoint.config);
  const flat = flatParameters(definition.layout, parameters);
  if (options.isOfFormerSample === true) return null;
  const reading = { labels: plan.data.labels, isForEvaluation: true };
  const { dataset } = await openChosenData(options, 'evaluate', openDataset, reading);
  const { examples } = dataset;
  const { texts } = encodeExamples(examples.test, checkpoint.tokenizer(), checkpoint.config, plan.data);
  return (
    await evaluateModel(session, texts, evaluatorOf(dataset), flat, evaluationBatch, undefined, undefined, decision)
  ).metrics;
}

export function createRunExports({ files, surroundings, runs, openDataset }: RunExportsOptions): RunExports {
  return {
    async report(id, language = 'en') {
      runs.summary(id);
      const file = join(files.folder(id), 'metrics.jsonl');
      const events = existsSync(file) ? await readEvents(file) : [];
      if (events.length === 0)
        throw new Failure('run-nothing-to-export', 'This run has not begun yet, so there is nothing to report.');
      return renderReport(events, language);
    },
    async adapter(id, folder, as) {
      const choice = runs.expectIdle(id);
      if (choice.trial !== undefined)
        throw new Failure(
          'not-permitted',
          'A trial stays on this computer. Train on a registered dataset, with the permission of a study: that adapter can be taken along.',
        );
      const summary = runs.summary(id);
      const own = files.folder(id);
      const stored = await openStoredRun(own, optionsOf(choice, own, surroundings));
      try {
        const name = `${choice.kind === 'simulate' ? 'SIMULATED-' : ''}${stored.plan.model.name}-${id}`;
        if (as !== undefined) {
          const base = {
            ...as,
            model: stored.checkpoint.path,
            storeRoot: surroundings.modelsFolder,
            origin: await originOfRun(own),
          };
          if (choice.kind === 'train') return await exportAs(folder, name, { ...base, adapter: own });
          // The last combined round is in the journal only.
          const adapter = join(own, 'exporting');
          try {
            await saveRunAdapter(adapter, stored, stored.parameters, stored.decision);
            return await exportAs(folder, name, { ...base, adapter });
          } finally {
            await rm(adapter, { recursive: true, force: true });
          }
        }
        const saved = await underFreeName(folder, [name, ''], async (path) => await mkdir(path, { mode: 0o700 }));
        const made = join(folder, saved.fileName);
        try {
          if (choice.kind === 'train') await cp(join(own, 'adapter'), made, { recursive: true });
          else await saveRunAdapter(made, stored, stored.parameters, stored.decision);
          await writeProfile(made, await readProfile(join(own, 'adapter')));
          const metrics = await measureAgain(made, stored, openDataset);
          await writeFile(
            join(made, 'README.md'),
            adapterCard({
              summary,
              plan: stored.plan,
              round: stored.round,
              metrics,
              words: stored.definition.words,
            }),
          );
          return { ...saved, checkedAccuracy: measureOf(metrics) === 'accuracy' ? (metrics?.accuracy ?? null) : null };
        } catch (error) {
          await rm(made, { recursive: true, force: true });
          throw savingFailure(error);
        }
      } finally {
        await stored.dispose();
      }
    },
  };
}
