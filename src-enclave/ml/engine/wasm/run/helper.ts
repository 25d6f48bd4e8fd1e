// The entry point of a helper thread of the WebAssembly engine (machine.ts).

import { parentPort, workerData } from 'node:worker_threads';
import { Runner, type Command } from './runner.ts';

const { memory, thread }: { readonly memory: WebAssembly.Memory; readonly thread: number } = workerData;
const runner = new Runner(memory, thread);
parentPort?.on('message', (order: Command) => runner.obey(order));
parentPort?.postMessage('ready');
