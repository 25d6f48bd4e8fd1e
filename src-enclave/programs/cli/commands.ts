// Defines the interface between the command line and the code that does each command's work. This file must not import anything heavy at
// run time, because it is loaded even for `--help`.

import type { DownloadedModel, HubDownloadOptions, HubRequest } from '../../workflows/host/hub/download-model.ts';
import type { ModelCommands } from '../../ml/model/store/model-catalogue.ts';
import type { CheckedResponse } from '../../common/schemas/results/generation-metrics.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import type { OpenDatasets } from '../../data/registry/dataset-access.ts';
import type { DataControls } from '../../workflows/runs/run-data.ts';
import type {
  EvaluateOptions,
  GenerateOptions,
  SimulateOptions,
  TrainOptions,
} from '../../common/options/run-options.ts';

/** The arguments of a run that follow its options. `onReading` reports progress in reading the data file, before the first event. */
type RunParts = [signal: AbortSignal, datasets: OpenDatasets, onReading?: DataControls['onReading']];
export type RunCommand<Options> = (options: Options, ...parts: RunParts) => AsyncIterable<RunEvent>;

/**
 * The implementations of the commands. A run ends with its `result` event. When `signal` aborts, the run stops at the next step boundary
 * with its progress journalled, and either throws Failure('cancelled') or ends without a result.
 */
export type CommandTable = {
  readonly simulate: RunCommand<SimulateOptions>;
  readonly train: RunCommand<TrainOptions>;
  readonly evaluate: RunCommand<EvaluateOptions>;
  generate(
    question: string,
    options: GenerateOptions,
    signal: AbortSignal,
    warn: (message: string) => void,
    onChecked: (checked: CheckedResponse) => void,
  ): AsyncIterable<string>;
  openModels(storeRoot: string): Promise<ModelCommands>;
  downloadModel(request: HubRequest, options: Omit<HubDownloadOptions, 'fetch'>): Promise<DownloadedModel>;
};
