// Keeps a language model open while an import is read, to detect identifiers in addition to the rules.

import type { SecondDetector } from '../identifiers/second-detector.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';

/**
 * Opens a local token classification model.
 * @throws Failure model-missing, model-unsupported.
 */
export type OpenDetector = (model: string) => Promise<SecondDetector>;

/**
 * @param model Null if no model was chosen.
 * @throws Failure option-invalid if this process cannot open models.
 */
export async function withDetector<T>(
  model: string | null,
  open: OpenDetector | undefined,
  work: (detector: SecondDetector | null) => Promise<T>,
): Promise<T> {
  if (model === null) return await work(null);
  if (open === undefined) throw failureFor('option-invalid', 'detectorUnavailable');
  const detector = await open(model);
  try {
    return await work(detector);
  } finally {
    await detector.close();
  }
}
