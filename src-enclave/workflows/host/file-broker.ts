// The file broker, which is the confined enclave's only access to the user's files. It opens a file that the user chose and passes the
// descriptor to the enclave without reading it. The enclave saves into its own folder, and the broker moves the result to the chosen one.

import { closeSync, constants, existsSync, openSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { dataFolders } from '../../common/base/data-root.ts';
import { sha256Hex } from '../../common/base/digest.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { notChosen, sendDescriptor, type BrokerReply } from '../../security/confinement/descriptors.ts';
import { hasLibc, openLibc } from '../../security/confinement/libc.ts';
import { entriesOf, isUnder, pathsNamedIn, withLinked } from '../../security/confinement/allowed-paths.ts';
import type { Fork } from './enclave-process.ts';
import { isNoiseKey, isHiddenStatesPath, isTraceOfRun } from './foreign-runs.ts';
import { localSocket } from './local-socket.ts';
import { throughOutbox } from './outbox.ts';

export type FileBroker = {
  /** Wraps a fork so that each enclave that it starts gets a socket for file requests. */
  readonly forking: (fork: Fork) => Fork;
  /** Allows a path to be read if it contains a model, because study terms may name their model by a path. */
  readonly admitModel: (name: string) => Promise<void>;
  /**
   * Makes a call to the enclave. The input's `path` or `data.path` becomes readable from now on, and whatever the call saves is moved to
   * its `folder`.
   */
  readonly carry: (input: unknown, call: (input: unknown) => Promise<unknown>) => Promise<unknown>;
};

/** The maximum number of chosen paths to remember. They let an interrupted import resume after a restart. */
const maxRememberedPaths = 500;
const rememberedSchema = z.array(z.string()).catch([]);

/** Opens the file broker. Returns null on systems where processes are not confined. */
export async function openFileBroker(dataRoot: string): Promise<FileBroker | null> {
  const libc = hasLibc ? await openLibc().catch(() => null) : null;
  if (libc === null) return null;
  const folders = dataFolders(dataRoot);
  // Paths are stored as hashes, because a file name may reveal something about a person.
  const listFile = join(folders.app, 'chosen-files.json');
  const remembered = new Set(
    rememberedSchema.parse(jsonOrNull((await readTextIfThere(listFile).catch(() => '')) ?? '')),
  );
  const descriptions = [folders.runs, folders.studies].flatMap(entriesOf).flatMap(entriesOf);
  const stored = new Set(pathsNamedIn([join(dataRoot, 'pads.json'), ...descriptions]).flatMap(withLinked));

  const isChosen = (place: string): boolean => stored.has(place) || remembered.has(sha256Hex(place));
  const granted = (wish: string, path: string): BrokerReply => {
    if (wish === 'read') {
      const real = realpathSync(path);
      if (!isUnder(real, isChosen) && !isTraceOfRun(real)) return { errno: notChosen };
      return { descriptor: openSync(real, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK) };
    }
    const real = join(realpathSync(dirname(path)), basename(path));
    if (!isHiddenStatesPath(real) && !(wish === 'remove' && isNoiseKey(real))) return { errno: notChosen };
    if (wish === 'remove') rmSync(real, { recursive: true, force: true });
    else writeFileSync(real, '', { mode: 0o600, flush: true });
    return { errno: 0 };
  };
  const answerTo = (question: string): BrokerReply => {
    const [wish = '', ...path] = question.split(' ');
    try {
      return granted(wish, resolve(path.join(' ')));
    } catch (error) {
      return { errno: -Number(Reflect.get(Object(error), 'errno')) || notChosen };
    }
  };
  const serve = (socket: Socket): void => {
    // Node has no public API for a socket's file descriptor.
    const own = Number(Reflect.get(Object(Reflect.get(socket, '_handle')), 'fd'));
    let asked = '';
    socket.setEncoding('utf8').on('error', () => {});
    socket.unref().on('data', (more: string) => {
      asked += more;
      if (!asked.endsWith('\0')) return;
      const handed = answerTo(asked.slice(0, -1));
      asked = '';
      try {
        sendDescriptor(libc, own, handed);
      } catch {
        socket.destroy();
      }
      if ('descriptor' in handed) closeSync(handed.descriptor);
    });
  };
  const remember = async (path: string): Promise<void> => {
    const fresh = withLinked(path)
      .map(sha256Hex)
      .filter((hash) => !remembered.has(hash));
    if (fresh.length === 0) return;
    for (const hash of fresh) remembered.add(hash);
    // If the list cannot be saved, the user has to choose the file again after a restart.
    await writeFileAtomically(listFile, JSON.stringify([...remembered].slice(-maxRememberedPaths)), 0o600).catch(
      () => {},
    );
  };
  const isOwn = (path: string): boolean => isUnder(resolve(path), (place) => place === resolve(dataRoot));

  return {
    forking: (fork) => (options) => {
      const door = localSocket();
      const shut = (): void => {
        server.close();
        door.remove();
      };
      const server = createServer(serve).once('connection', shut).on('error', shut).listen(door.path).unref();
      const child = fork({ ...options, environment: { ...options.environment, CLOISTER_FILE_DOOR: door.path } });
      child.onExit(shut);
      return child;
    },
    admitModel: async (name) => {
      if (isAbsolute(name) && existsSync(name.endsWith('.gguf') ? name : join(name, 'config.json')))
        await remember(name);
    },
    carry: async (input, call) => {
      const { data, path = Object(data).path, folder }: Readonly<Record<string, unknown>> = Object(input);
      if (typeof path === 'string' && !isOwn(path)) await remember(path);
      if (typeof folder !== 'string' || isOwn(folder)) return await call(input);
      const outbox = join(folders.exports, 'outbox', sha256Hex(folder).slice(0, 16));
      return await throughOutbox(outbox, folder, async () => await call({ ...Object(input), folder: outbox }));
    },
  };
}
