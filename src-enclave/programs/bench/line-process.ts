// Wraps a child process that replies to each line of JSON with one line of JSON: either our engine or the PyTorch peer. Both measure their
// own time, so the pipe's latency does not affect the results.

import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { z } from 'zod';
import { expectDefined } from '../../common/base/expect.ts';

const status = z.looseObject({ ok: z.boolean(), error: z.string().optional() });

export class LineProcess {
  readonly #child: ChildProcessByStdio<Writable, Readable, Readable>;
  readonly #waiting: { readonly resolve: (line: string) => void; readonly reject: (error: Error) => void }[] = [];
  #stderrTail = '';

  constructor(command: string, commandArguments: readonly string[]) {
    this.#child = spawn(command, [...commandArguments], { stdio: ['pipe', 'pipe', 'pipe'] });
    this.#child.stderr.on('data', (chunk) => {
      this.#stderrTail = (this.#stderrTail + String(chunk)).slice(-2000);
    });
    createInterface({ input: this.#child.stdout }).on('line', (line) => this.#waiting.shift()?.resolve(line));
    const stop = (reason: string): void => {
      for (const { reject } of this.#waiting.splice(0)) reject(new Error(`${command} ${reason}. ${this.#stderrTail}`));
    };
    this.#child.on('error', (error) => stop(error.message));
    this.#child.on('close', (code) => stop(`exited with ${code ?? 'a signal'}`));
    this.#child.stdin.on('error', () => {});
  }

  async ask<Schema extends z.ZodType>(
    schema: Schema,
    request: Readonly<Record<string, unknown>>,
  ): Promise<z.infer<Schema>> {
    const line = new Promise<string>((resolve, reject) => this.#waiting.push({ resolve, reject }));
    this.#child.stdin.write(`${JSON.stringify(request)}\n`);
    const answer: unknown = JSON.parse(await line);
    const { ok, error } = status.parse(answer);
    if (!ok) throw new Error(expectDefined(error, 'error'));
    return schema.parse(answer);
  }

  stop(): void {
    this.#child.kill();
  }
}

export const stepAnswer = z.object({ seconds: z.number(), loss: z.number() });
export const infoAnswer = z.object({ rssBytes: z.number(), peakRssBytes: z.number() });
export const gemmAnswer = z.object({ gflops: z.number() });
