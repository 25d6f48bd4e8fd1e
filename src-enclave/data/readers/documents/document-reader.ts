// Extracts the text of Word, OpenDocument, RTF and PDF documents in a worker thread (document-worker.ts), which is terminated if a document
// takes too much time or memory.

import { Worker } from 'node:worker_threads';

import type { Phrase } from '../../../common/base/failure.ts';
import { ownModule, sourceOptions } from '../../../common/base/source-program.ts';
import { currentReaderVersion } from '../../../common/schemas/datasets/reader-version.ts';
import type { ExtractedText } from './page.ts';
import { formatBytes } from '../source-failure.ts';

type DocumentKind = 'office' | 'rtf' | 'pdf';
export type DocumentRequest = { readonly kind: DocumentKind; readonly name: string; readonly bytes: Uint8Array };
export type DocumentAnswer = ExtractedText | { readonly wrong: string; readonly sentence?: Phrase | undefined };

export const maximumDocumentBytes = 64_000_000;
const maximumMemoryMb = 512;
/**
 * The maximum growth of the process's memory for one document. Decompressed data lies outside the worker's heap, so the heap limit does not
 * cover it.
 */
const maximumGrowthBytes = 400_000_000;
/**
 * The time limits for one document. It is stopped after `softTimeoutMs` once the process has used more than `maxCpuMs` of CPU time,
 * which allows for a busy computer, and after `hardTimeoutMs` in any case.
 */
const [softTimeoutMs, hardTimeoutMs, maxCpuMs] = [20_000, 120_000, 10_000];
const pollIntervalMs = 50;

const workerFile = ownModule(import.meta.url, './document-worker.ts', 'document-worker');

/** Identifies a document's format from its first bytes. Null if it is none of the supported formats. */
export function documentKind(head: Uint8Array): DocumentKind | null {
  const start = Buffer.from(head.subarray(0, 1024)).toString('latin1');
  // Some programs write a few bytes of their own before the PDF header.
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
  // An error (out of memory, or a library fault) ends the worker, and `#ask` handles the resulting 'exit' event.
  worker.on('error', () => {});
  return worker;
}

type UsageBaseline = {
  readonly atMs: number;
  readonly cpu: NodeJS.CpuUsage;
  /**
   * The lowest resident memory seen since the start. It is the baseline because the memory of a previous worker is released with a delay.
   */
  minBytes: number;
};

type ExceededLimit = 'memory' | 'time';

function exceededLimit(begun: UsageBaseline): ExceededLimit | null {
  const { atMs, cpu } = begun;
  const bytes = process.memoryUsage.rss();
  begun.minBytes = Math.min(begun.minBytes, bytes);
  if (bytes - begun.minBytes > maximumGrowthBytes) return 'memory';
  const tookMs = performance.now() - atMs;
  if (tookMs < softTimeoutMs) return null;
  const { user, system } = process.cpuUsage(cpu);
  return tookMs > hardTimeoutMs || (user + system) / 1000 > maxCpuMs ? 'time' : null;
}

export class DocumentReader {
  readonly #keepsStamps: boolean;
  #worker: Worker | null = null;

  constructor(readerVersion = currentReaderVersion) {
    this.#keepsStamps = readerVersion < 4;
  }

  /** Reads one document; calls must not overlap. An error is returned as a sentence that names the file and quotes none of its content. */
  async read(request: DocumentRequest): Promise<DocumentAnswer> {
    const { name, bytes } = request;
    if (bytes.length > maximumDocumentBytes)
      return {
        wrong: `${name} is too large (${formatBytes(bytes.length)}). The limit for a document is ${formatBytes(maximumDocumentBytes)}.`,
      };
    const answer = await this.#ask(request);
    // Something else in this process may have caused the memory growth, so the document is tried once more.
    const last = answer === 'memory' ? await this.#ask(request) : answer;
    if (typeof last === 'string')
      return { wrong: `${name} takes too much time or memory to read. Open the document, save it again and retry.` };
    return this.#keepsStamps && 'text' in last ? { ...last, text: last.stamp ?? last.text } : last;
  }

  async #ask(request: DocumentRequest): Promise<DocumentAnswer | ExceededLimit> {
    const worker = (this.#worker ??= startWorker());
    const begun = { atMs: performance.now(), cpu: process.cpuUsage(), minBytes: process.memoryUsage.rss() };
    const answer = await new Promise<DocumentAnswer | ExceededLimit>((resolve) => {
      const end = (found: DocumentAnswer | ExceededLimit): void => {
        clearInterval(timer);
        worker.off('message', end);
        worker.off('exit', fail);
        resolve(found);
      };
      const fail = (): void => end('time');
      const timer = setInterval(() => {
        const much = exceededLimit(begun);
        if (much !== null) end(much);
      }, pollIntervalMs);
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
