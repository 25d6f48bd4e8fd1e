// Exports a run's adapter, with a model card, and its report as a single page. An adapter in PEFT format is evaluated again on the run's
// test set, from the files that are exported. Existing files are never replaced.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { flatParameters } from '../../../ml/engine/parameter-layout.ts';
import { loadAdapter } from '../../../ml/model/adapters/adapter-files.ts';
import type { Saved } from '../../../common/ipc/app-records.ts';
import { measureOf } from '../../../common/schemas/results/case-figures.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';
import type { Metrics } from '../../../common/schemas/results/run-events.ts';
import { readEvents } from '../../../reports/read-events.ts';
import { renderReport } from '../../../reports/run/render-report.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { copyLanguages } from '../../../workflows/runs/predict/model-languages.ts';
import { readProfile, writeProfile } from '../../../workflows/runs/predict/text-profile.ts';
import { saveRunAdapter } from '../../../workflows/runs/folder/run-adapter.ts';
import { openChosenData } from '../../../workflows/runs/run-data.ts';
import { openStoredRun, type StoredRun } from '../../../workflows/runs/folder/stored-run.ts';
import { evaluationBatch, evaluateModel } from '../../../ml/training/evaluation/evaluation.ts';
import { runCardContent } from './adapter-card.ts';
import { optionsOf, type ChoiceSurroundings } from './choice-options.ts';
import { encodeExamples, evaluatorOf } from '../../../ml/tasks/index.ts';
import type { RunFiles } from './run-files.ts';
import type { RunManager } from './run-manager.ts';
import { exportAs, exportAsPeft } from '../export-as.ts';
import { readLineage } from '../../../workflows/runs/provenance/read-lineage.ts';
import { expectNoTestRun } from '../../../workflows/runs/release/release-model.ts';
import type { LocalRecords } from '../../../workflows/runs/release/withdrawals.ts';
import type { ExportChoice } from '../../../common/schemas/results/export-formats.ts';
import { writeMemorisation, readMemorisation } from '../../../ml/model/adapters/memorisation-file.ts';
import { expectUsable } from '../../../ml/model/adapters/unusable-mark.ts';

export type RunExports = {
  /**
   * Saves the adapter in a new folder inside `folder`. For an unfinished run, this is the adapter of its last completed round.
   * @param as The format of another program. Defaults to PEFT.
   * @throws Failure run-missing, run-busy, run-nothing-to-export, not-permitted, model-withdrawn, option-invalid, no-permission, disk-full,
   * or any failure from opening a model.
   */
  adapter(id: string, folder: string, as?: ExportChoice, allowsWithdrawn?: boolean): Promise<Saved>;
  /** Returns the report as HTML. @throws Failure run-missing, run-nothing-to-export. */
  report(id: string, language?: ResultLanguage): Promise<string>;
};

type RunExportsOptions = {
  readonly files: RunFiles;
  readonly surroundings: ChoiceSurroundings;
  readonly runs: RunManager;
  readonly openDataset: OpenDatasets;
  readonly records: LocalRecords;
};

/**
 * Loads the adapter from its files and evaluates it on the run's test set. Returns null if the run used a sample that is no longer shipped.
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
  const reading = { labels: plan.recipe.labels, isForEvaluation: true };
  const { dataset } = await openChosenData(options, 'evaluate', openDataset, reading);
  const { examples } = dataset;
  const { texts } = encodeExamples(examples.test, checkpoint.tokenizer(), checkpoint.config, plan.recipe);
  return (
    await evaluateModel(session, texts, evaluatorOf(dataset), flat, evaluationBatch, undefined, undefined, decision)
  ).metrics;
}

export function createRunExports({ files, surroundings, runs, openDataset, records }: RunExportsOptions): RunExports {
  return {
    async report(id, language = 'en') {
      runs.summary(id);
      const file = join(files.folder(id), 'metrics.jsonl');
      const events = existsSync(file) ? await readEvents(file) : [];
      if (events.length === 0) throw failureFor('run-nothing-to-export', 'nothingToReport');
      return renderReport(events, language);
    },
    async adapter(id, folder, as, allowsWithdrawn = false) {
      const choice = runs.expectIdle(id);
      const summary = runs.summary(id);
      const own = files.folder(id);
      const lineage = readLineage(own);
      // Refuse a test run now, before the model is loaded and evaluated.
      expectNoTestRun(lineage);
      expectUsable(join(own, 'adapter'));
      const datasetTask = summary.task ?? undefined;
      const stored = await openStoredRun(own, optionsOf(choice, own, { ...surroundings, datasetTask }));
      // A simulation's last completed round exists only in its journal, so it is first saved to a temporary folder.
      const adapter = join(own, choice.kind === 'train' ? 'adapter' : 'exporting');
      try {
        if (choice.kind === 'simulate') {
          await saveRunAdapter(adapter, { ...stored, lineage }, stored.parameters, stored.decision);
          await writeProfile(adapter, await readProfile(join(own, 'adapter')));
          await copyLanguages(join(own, 'adapter'), adapter);
          await writeMemorisation(adapter, await readMemorisation(join(own, 'adapter')));
        }
        const { plan, round, baseModel } = stored;
        const name = `${choice.kind === 'simulate' ? 'SIMULATED-' : ''}${plan.model.name}-${id}`;
        const [destination, source] = [
          { folder, name, records: { ...records, allowsWithdrawn } },
          { adapter, object: { kind: 'run', id } },
        ];
        if (as !== undefined)
          return await exportAs(destination, {
            ...as,
            ...source,
            run: own,
            model: baseModel,
            storeRoot: surroundings.modelsFolder,
          });
        const metrics = await measureAgain(adapter, stored, openDataset);
        const saved = await exportAsPeft(destination, {
          ...source,
          card: runCardContent({ summary, plan, round, metrics }),
        });
        return { ...saved, checkedAccuracy: measureOf(metrics) === 'accuracy' ? (metrics?.accuracy ?? null) : null };
      } finally {
        if (choice.kind === 'simulate') await rm(adapter, { recursive: true, force: true });
        await stored.dispose();
      }
    },
  };
}
