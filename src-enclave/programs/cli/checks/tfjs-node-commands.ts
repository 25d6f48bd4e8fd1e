// Implements `cloister tfjs-node`, which installs and tests the native library of TensorFlow.js.

import { whileDoing } from '../../../common/base/failure.ts';
import { isTfjsNodeRequested, tfjsNodeFolder } from '../../../common/base/tfjs-node.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { agreesWithReference } from '../../../ml/engine/self-test.ts';
import { noWeights } from '../../../ml/engine/executor.ts';
import { TfjsExecutor } from '../../../ml/engine/tfjs/tfjs-executor.ts';
import { installTfjsNode } from '../../../workflows/host/install-tfjs-node.ts';
import type { Invocation } from '../invocation.ts';

/** @throws Failure engine-failed, no-permission, disk-full. */
export async function runTfjsNodeCommand(action: 'install' | 'check', { context, print }: Invocation): Promise<void> {
  const folder = tfjsNodeFolder();
  if (action === 'install')
    await whileDoing(
      `installing tfjs-node in ${folder}`,
      installTfjsNode((text) => context.stderr.write(text)),
      'try again',
    );
  else if (!(await agreesWithReference(new TfjsExecutor(noWeights, { threads: 1, backend: 'native' }))))
    throw failureFor('engine-failed', 'tfjsNodeWrong');
  print({ folder }, 'tfjs-node is installed and matches the reference results. To use it, pass --engine tfjs.');
}

/** Says which backend `--engine tfjs` uses. It loads neither, because the command has not confined its process yet. */
export const describeTfjsBackend = (): string =>
  isTfjsNodeRequested()
    ? 'TensorFlow.js uses the native library, tfjs-node.'
    : 'TensorFlow.js uses WebAssembly. For the faster native library, run cloister tfjs-node install.';
