// Checks that tfjs-node loads, for `cloister doctor` and the app. A failure is only a caution, because the default engine does not need it.

import { isTfjsNodeRequested } from '../../../common/base/tfjs-node.ts';
import { nativeLoadProblem } from '../../../ml/engine/tfjs/load-library.ts';
import type { CheckLine } from '../../../common/ipc/app-records.ts';
import { caution, fine, machineMessages, textsOf, type Check } from './check.ts';

const id = 'tfjs-node';

/** Returns the app's line, or none if tfjs-node was not asked for. */
export function tfjsNodeLines(): readonly CheckLine[] {
  if (!isTfjsNodeRequested()) return [];
  const cause = nativeLoadProblem();
  return [cause === null ? { id, verdict: 'proved', args: {} } : { id, verdict: 'caution', args: { cause } }];
}

export function tfjsNodeChecks(): readonly Check[] {
  const messages = machineMessages[id];
  return tfjsNodeLines().map(({ args: { cause } }) => ({
    ...textsOf(id),
    ...(cause === undefined ? fine(messages.proved) : caution(messages.caution({ cause }), messages.fix)),
  }));
}
