// Lets several callers share an executor that cannot compile or run two programs at once, such as a shielded one.

import { createSerialQueue } from '../../common/base/serial-queue.ts';
import type { Executor } from './executor.ts';

export function serialExecutor(executor: Executor): Executor {
  const inTurn = createSerialQueue();
  return {
    name: executor.name,
    compile: async (program) => {
      const compiled = await inTurn(() => executor.compile(program));
      return {
        run: (inputs, signal) => inTurn(() => compiled.run(inputs, signal)),
        dispose: () => inTurn(() => compiled.dispose()),
      };
    },
    dispose: () => executor.dispose(),
  };
}
