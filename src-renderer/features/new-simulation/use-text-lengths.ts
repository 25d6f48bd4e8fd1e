// A hook that measures the chosen dataset's text lengths in the chosen model's tokens, before a run starts.

import type { SampleName, TextLengths } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';

/**
 * Returns the lengths, or null until they are measured or if measuring fails.
 * @param dataset Null means the sample.
 */
export function useTextLengths(dataset: string | null, model: string, sample?: SampleName): TextLengths | null {
  return useCallResult(
    async () => await api.datasets.lengths({ dataset, model, sample }),
    JSON.stringify([dataset, model, sample]),
  ).answer;
}
