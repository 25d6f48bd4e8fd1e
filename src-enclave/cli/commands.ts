// The work behind each command, as the command line sees it. Nothing here may import anything heavy at run time:
// the program loads before it knows whether it is asked for more than --help.

import type { DownloadedModel, HubDownloadOptions, HubRequest } from '../host/hub/download-model.ts';
import type { ModelCommands } from '../model/store/model-catalogue.ts';
import type { RunEvent } from '../protocol/results/run-events.ts';
import type { OpenDatasets } from '../registry/dataset-access.ts';
import type { DataControls } from '../runs/run-data.ts';
import type {
  EvaluateOptions,
  GenerateOptions,
  SimulateOptions,
  TrainOptions,
} from '../protocol/options/run-options.ts';

/** `onReading` is told how far a file has been read, before the first event. */
type RunParts = [signal: AbortSignal, datasets: OpenDatasets, onReading?: DataControls['onReading']];
export type RunCommand<Options> = (options: Options, ...parts: RunParts) => AsyncIterable<RunEvent>;

/**
 * What the program runs. A run ends with its `result` event; when `signal` aborts it stops at the next step boundary,
 * journalled, and throws Failure('cancelled') or ends without a result.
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
  ): AsyncIterable<string>;
  openModels(storeRoot: string): Promise<ModelCommands>;
  downloadModel(request: HubRequest, options: Omit<HubDownloadOptions, 'fetch'>): Promise<DownloadedModel>;
};
