// Letters as people keep them, in a thread of their own (document-worker.ts) that is stopped when one takes too long or too much:
// Word, OpenDocument, RTF, and PDFs that hold text.

import { Worker } from 'node:worker_threads';

import { ownModule, sourceOptions } from '../../base/source-program.ts';
import type { Shown } from './documents/page.ts';
import { formatBytes } from './source-failure.ts';

type DocumentKind = 'office' | 'rtf' | 'pdf';
export type DocumentRequest = { readonly kind: DocumentKind; readonly name: string; readonly bytes: Uint8Array };
export type DocumentAnswer = Shown | { readonly wrong: string };

export const maximumDocumentBytes = 64_000_000;
const maximumMemoryMb = 512;
/** What is unpacked lies outside the thread's own heap, and is seen in the memory of the process alone. */
const maximumGrowthBytes = 400_000_000;
/** A document may take so long; longer where the computer was busy with other things, but never beyond the last bound. */
const [longestMs, longestBusyMs, longestAtWorkMs] = [20_000, 120_000, 10_000];
const lookEveryMs = 50;

const workerFile = ownModule(import.meta.url, './document-worker.ts', 'document-worker');

/** Of a document by its first bytes; null for what is none. */
export function documentKind(head: Uint8Array): DocumentKind | null {
  const start = Buffer.from(head.subarray(0, 1024)).toString('latin1');
  // Some programs write a few bytes of their own in front.
  if (start.includes('%PDF-')) return 'pdf';
  if (/^(?:\xEF\xBB\xBF)?\s{0,20}\{\\rtf/.test(start)) return 'rtf';
  return start.startsWith('PK\u0003\u0004') ? 'office' : null;
}

function startWorker(): Worker {
  const worker = new Worker(workerFile, {
    name: 'documents',
    execArgv: [...sourceOptions],
    resourceLimits: { maxOldGenerationSizeMb: maximumMemoryMb },
  });
  // Out of memory, or a fault of a library: the thread ends, which is seen where it is waited for.
  worker.on('error', () => {});
  return worker;
}

type Begun = {
  readonly atMs: number;
  readonly cpu: NodeJS.CpuUsage;
  /** The least that the process held since then: what a thread before this one held is given back late. */
  leastBytes: number;
};

type TooMuch = 'memory' | 'time';

function tooMuch(begun: Begun): TooMuch | null {
  const { atMs, cpu } = begun;
  const bytes = process.memoryUsage.rss();
  begun.leastBytes = Math.min(begun.leastBytes, bytes);
  if (bytes - begun.leastBytes > maximumGrowthBytes) return 'memory';
  const tookMs = performance.now() - atMs;
  if (tookMs < longestMs) return null;
  const { user, system } = process.cpuUsage(cpu);
  return tookMs > longestBusyMs || (user + system) / 1000 > longestAtWorkMs ? 'time' : null;
}

export class DocumentReader {
  #worker: Worker | null = null;

  /** One after another. What is wrong is a sentence that names `name`, and quotes nothing. */
  async read(request: DocumentRequest): Promise<DocumentAnswer> {
    const { name, bytes } = request;
    if (bytes.length > maximumDocumentBytes)
      return {
        wrong: `${name} is ${formatBytes(bytes.length)} large; the limit for a letter is ${formatBytes(maximumDocumentBytes)}.`,
      };
    const answer = await this.#ask(request);
    // Memory may have been taken by something else in this process: then the second time is another.
    const last = answer === 'memory' ? await this.#ask(request) : answer;
    return typeof last === 'string'
      ? { wrong: `${name} takes more time or memory than any letter. It was closed. Open it and save it again.` }
      : last;
  }

  async #ask(request: DocumentRequest): Promise<DocumentAnswer | TooMuch> {
    const worker = (this.#worker ??= startWorker());
    const begun = { atMs: performance.now(), cpu: process.cpuUsage(), leastBytes: process.memoryUsage.rss() };
    const answer = await new Promise<DocumentAnswer | TooMuch>((resolve) => {
      const end = (found: DocumentAnswer | TooMuch): void => {
        clearInterval(timer);
        worker.off('message', end);
        worker.off('exit', fail);
        resolve(found);
      };
      const fail = (): void => end('time');
      const timer = setInterval(() => {
        const much = tooMuch(begun);
        if (much !== null) end(much);
      }, lookEveryMs);
      worker.on('message', end);
      worker.on('exit', fail);
      worker.postMessage(request);
    });
    if (typeof answer === 'string') await this.close();
    return answer;
  }

  async close(): Promise<void> {
    const worker = this.#worker;
    this.#worker = null;
    await worker?.terminate();
  }
}
