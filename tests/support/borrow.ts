// A lent engine whose borrower is reached as another process is: everything crosses as bytes.

import { deserialize, serialize } from 'node:v8';
import type { RemoteEngine } from '../../src-enclave/ml/engine/remote/engine-lender.ts';
import { RemoteExecutor } from '../../src-enclave/ml/engine/remote/remote-executor.ts';

export function borrow(engine: RemoteEngine): RemoteExecutor {
  const cross = (message: unknown): unknown => deserialize(serialize(message));
  return new RemoteExecutor(async (request) => cross(await engine.answer(cross(request))));
}
