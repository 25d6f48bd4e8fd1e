// Fits the head that the server of a split model starts from, in runs and studies that began before split training had a linear stage.

import type { EncodedText } from '../batching/encode.ts';
import { headOf } from '../linear/saved-form.ts';
import { fitParts } from '../linear/fit-parts.ts';
import { mixOf, priorOffsets, priorShare } from '../linear/label-prior.ts';
import { BagSite, type ProgressOptions } from '../linear/site.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { shifted, type FrozenModel } from './frozen-model.ts';

/** Returns the parameters to start from, and the offsets that the loss adds to the logits from then on. */
export function startFromHead(frozen: FrozenModel, texts: readonly EncodedText[]) {
  const { labelSpace, encoder, lacksBias } = frozen;
  const { prior } = mixOf(texts, labelSpace.classes);
  return {
    labelOffsets: priorOffsets(prior, 'plain'),
    parameters: async (progress: ProgressOptions): Promise<Float32Array> => {
      const fit = fitParts({ ...labelSpace, parts: ['head'], width: encoder.width, hasFolds: false, lacksBias });
      const { outputs, parts } = await new BagSite({ ...labelSpace, train: texts, encoder }).run(fit, progress);
      const head = Float64Array.from(headOf(outputs, expectDefined(parts[0], 'head')));
      return frozen.withHead(
        shifted(
          head,
          prior.map((share) => priorShare * share),
        ),
      );
    },
  };
}
