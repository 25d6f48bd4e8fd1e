// Installs tfjs-node with the user's npm. All packages are fetched with their scripts disabled, and the one script that is needed is then
// run by name. This works alike in npm 10, 11 and 12, which have different ways of approving scripts.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { assetPath } from '../../common/base/assets.ts';
import { tfjsNodeFolder, tfjsNodePackage } from '../../common/base/tfjs-node.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';

export const tfjsNodeVersion = '4.22.0';

type OnOutput = (text: string) => void;

/** Waits for a process. Returns null if it succeeded, and otherwise the first line of its output that reports an error. */
async function problemOf(child: ReturnType<typeof spawn>, onOutput: OnOutput): Promise<string | null> {
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      onOutput(text);
    });
  await once(child, 'close');
  if (child.exitCode === 0) return null;
  const line = /^(?:\w*error\b.*:|npm error|.* ERR!).*|.*not (?:found|recognized).*/im.exec(output)?.[0];
  return line?.replace(/^error: /i, '').split('. ')[0] ?? child.signalCode ?? `exit code ${child.exitCode}`;
}

/** npm is a batch file on Windows, so it needs a shell. `words` must therefore never contain a path or other input. */
const npm = (words: string, cwd: string) => spawn(`npm --prefix . --ignore-scripts ${words}`, { cwd, shell: true });

/** The self-test has its own process, because TensorFlow can crash on an unsupported processor, and Windows locks a loaded library. */
const selfTest = () => spawn(process.execPath, [join(dirname(assetPath()), 'bin/cloister.js'), 'tfjs-node', 'check']);

/**
 * Copies Windows' library beside the binding. The install script puts it into the folder of Node's own Node-API version instead
 * (`modulePath` in tfjs-node's scripts/deps-constants.js; tensorflow/tfjs#8579).
 */
async function placeWindowsLibrary(packageFolder: string): Promise<void> {
  const library = join(packageFolder, 'deps/lib/tensorflow.dll');
  if (!existsSync(library)) return;
  const target = join(packageFolder, 'lib/napi-v8/tensorflow.dll');
  // The target may be a link to the library itself.
  await rm(target, { force: true });
  await copyFile(library, target);
}

async function installInto(folder: string, onOutput: OnOutput): Promise<void> {
  const packageFolder = join(folder, 'node_modules', tfjsNodePackage);
  // npm and the install script would both keep the files of a damaged copy.
  await rm(packageFolder, { recursive: true, force: true });
  let cause = await problemOf(
    npm(`install --save-exact --no-audit --no-fund ${tfjsNodePackage}@${tfjsNodeVersion}`, folder),
    onOutput,
  );
  if (cause !== null) throw failureFor('engine-failed', 'tfjsNodeNotFetched', { cause });
  cause = await problemOf(npm('run install', packageFolder), onOutput);
  if (cause !== null) throw failureFor('engine-failed', 'tfjsNodeNotBuilt', { cause });
  await placeWindowsLibrary(packageFolder);
  cause = await problemOf(selfTest(), () => {});
  if (cause !== null) throw failureFor('engine-failed', 'tfjsNodeNotWorking', { cause });
}

/**
 * Installs or repairs tfjs-node, unless it already passes the self-test. A folder that this call created is removed after a failure.
 * @throws Failure engine-failed, and errors of the file system.
 */
export async function installTfjsNode(onOutput: OnOutput): Promise<void> {
  if ((await problemOf(selfTest(), () => {})) === null) return;
  const folder = tfjsNodeFolder();
  const isNew = (await mkdir(folder, { recursive: true })) !== undefined;
  onOutput(`Installing tfjs-node in ${folder}. This can take several minutes.\n`);
  try {
    await installInto(folder, onOutput);
  } catch (error) {
    if (isNew) await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    throw error;
  }
}
