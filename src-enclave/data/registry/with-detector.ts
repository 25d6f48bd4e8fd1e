// Keeps a language model open while an import is read, to detect identifiers in addition to the rules.

import type { SecondDetector } from '../identifiers/second-detector.ts';
import { Failure } from '../../common/base/failure.ts';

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
  if (open === undefined)
    throw new Failure(
      'option-invalid',
      'This import cannot use a language model to detect identifiers. Omit identifiers.model.',
    );
  const detector = await open(model);
  try {
    return await work(detector);
  } finally {
    await detector.close();
  }
}
