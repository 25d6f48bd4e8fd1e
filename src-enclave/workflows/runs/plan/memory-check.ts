// Checks before training starts whether it fits this computer's memory. If not, it is refused with the settings that would fit.

import { failureFor, quantity, terminalOr } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { formatBytes } from '../../../reports/format.ts';
import { memoryShortage } from './memory-need.ts';

/** @throws Failure option-invalid if training needs more memory than is available. */
export function expectMemory(...training: Parameters<typeof memoryShortage>): void {
  const shortage = memoryShortage(...training);
  if (shortage === null) return;
  const [{ name }] = training;
  const { needed, held, rowBytes, step, memory, ways } = shortage;
  throw failureFor('option-invalid', 'trainingMemory', {
    name,
    needed: quantity(formatBytes(needed)),
    weights: quantity(formatBytes(held)),
    rows: quantity(formatBytes(rowBytes)),
    text: quantity(formatBytes(step)),
    memory: quantity(formatBytes(memory)),
    ways: terminalOr(ways, sentence('failures.smallerModel')),
  });
}
