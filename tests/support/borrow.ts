// A lent engine whose borrower is reached as another process is: everything crosses as bytes.

import { deserialize, serialize } from 'node:v8';
import type { LentEngine } from '../../src-enclave/engine/remote/engine-lender.ts';
import { LentExecutor } from '../../src-enclave/engine/remote/lent-executor.ts';

export function borrow(engine: LentEngine): LentExecutor {
  const cross = (message: unknown): unknown => deserialize(serialize(message));
  return new LentExecutor(async (request) => cross(await engine.answer(cross(request))));
}
