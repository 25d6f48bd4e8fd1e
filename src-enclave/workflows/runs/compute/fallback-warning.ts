// Tells the user if training does not run on the engine that it should, because every substitute is much slower.

import { remarks } from '../../../common/i18n/en/findings.ts';
import type { ComputingChoice } from '../../../ml/engine/choose-engine.ts';
import type { Executor } from '../../../ml/engine/executor.ts';
import { hasFallenBack } from '../../../ml/engine/fallback-executor.ts';

const code = 'engine-fallback';

export class FallbackWatch {
  #hasWarned = false;

  /** Returns a warning the first time that it finds a substitute at work, and otherwise null. */
  check(executor: Pick<Executor, 'name'>, asked: ComputingChoice['engine'] = 'auto') {
    const isSubstitute = hasFallenBack(executor) || (asked === 'auto' && /tensorflow|tfjs/i.test(executor.name));
    if (this.#hasWarned || !isSubstitute) return null;
    this.#hasWarned = true;
    const message = `${remarks[code]} Engine: ${executor.name}. Run cloister doctor to check this computer.`;
    return { kind: 'warning', code, message } as const;
  }
}
