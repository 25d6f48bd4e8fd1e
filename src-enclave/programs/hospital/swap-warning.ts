// The warning that a hospital's own user gets if its labels seem to be swapped. It is never sent.

import { remarks } from '../../common/i18n/en/findings.ts';

export function swapWarning(
  labels: readonly string[],
  swapped: readonly number[],
  set: 'training' | 'validation' | 'test',
) {
  const names = swapped.map((label) => labels[label]).join(', ');
  const message = `${remarks['labels-swapped']} Affected labels in the ${set} set: ${names}.`;
  const note = { code: 'labels-swapped', args: { labels: names } };
  return { kind: 'warning', code: 'labels-swapped', message, note } as const;
}
