// Supports shielded runs in the app: it asks the main process to start accelerators, and measures what shielding costs on this computer.
// The code that connects to accelerators is loaded only when the first one is needed.

import { readFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { dataFolders } from '../../common/base/data-root.ts';
import type { Failure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import type { Accelerators } from '../../workflows/host/accelerator-host.ts';
import { openAuditLog } from '../../security/ledger/audit-log.ts';
import { shieldingCostSchema, type ShieldingCost } from '../../common/ipc/app-records.ts';
import type { Emit, Handlers } from '../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../common/ipc/enclave-contract.ts';
import { resolveRunOptions, trainSchema } from '../../common/options/run-options.ts';
import { openPlainEngine, type OpenEngine } from '../../workflows/runs/compute/run-engine.ts';

export type Shielding = {
  readonly openEngine: OpenEngine;
  readonly handlers: Handlers<EnclaveContract>['shielding'];
};

type Awaited = { readonly resolve: (addresses: readonly string[]) => void; readonly reject: (error: Failure) => void };

/** @param isWorking Tells whether a run is active. Measuring is refused then, because it would slow the run and be distorted by it. */
export function createShielding(dataRoot: string, emit: Emit<EnclaveContract>, isWorking: () => boolean): Shielding {
  const folders = dataFolders(dataRoot);
  const costFile = join(folders.app, 'shielding-cost.json');
  const awaited = new Map<number, Awaited>();
  let last = 0;
  let measuring: Promise<ShieldingCost> | null = null;

  const start = async (count: number, threads: number): Promise<Accelerators> => {
    const request = ++last;
    const addresses = await new Promise<readonly string[]>((resolve, reject) => {
      awaited.set(request, { resolve, reject });
      emit('shielding.wanted', { request, count, threads });
    });
    return { addresses, stop: async () => emit('shielding.unwanted', { request }) };
  };

  const measure = async (): Promise<ShieldingCost> => {
    const { measureShieldedCosts } = await import('../../workflows/runs/compute/shielded-costs.ts');
    const options = resolveRunOptions('train', trainSchema.parse({ maxTokens: 64 }), {
      cores: availableParallelism(),
      storeRoot: folders.models,
      given: [],
    });
    const { rows, accelerator } = await measureShieldedCosts(options, { steps: 3, kinds: ['plain', 'book'], start });
    const [plain, shielded] = rows;
    const cost: ShieldingCost = {
      measuredAtMs: Date.now(),
      plainMs: plain?.milliseconds ?? 0,
      shieldedMs: shielded?.milliseconds ?? 0,
      accelerator,
    };
    await writeFileAtomically(costFile, JSON.stringify(cost));
    return cost;
  };

  return {
    openEngine: async (checkpoint, choice) => {
      if (choice.shielding === null) return await openPlainEngine(checkpoint, choice);
      const { anyEngine } = await import('../../workflows/runs/compute/shielded-engine.ts');
      const log = openAuditLog(folders.ledger, () => Date.now());
      return await anyEngine({ start, log })(checkpoint, choice);
    },
    handlers: {
      cost: async () => {
        const text = await readFile(costFile, 'utf8').catch(() => 'null');
        return shieldingCostSchema.nullable().catch(null).parse(jsonOrNull(text));
      },
      measure: async () => {
        if (isWorking()) throw failureFor('run-busy', 'measureLater');
        measuring ??= measure().finally(() => {
          measuring = null;
        });
        return await measuring;
      },
      started: ({ request, addresses, problem }) => {
        const asked = awaited.get(request);
        awaited.delete(request);
        if (problem === null) asked?.resolve(addresses);
        else asked?.reject(failureFor('accelerator-failed', 'acceleratorProblem', { problem }));
      },
    },
  };
}
