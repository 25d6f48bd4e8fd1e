// Withdraws patients or whole datasets in one call, as the commands and the app do after their previews.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { Withdrawn } from '../../src-enclave/common/schemas/datasets/data-view.ts';
import type { WithdrawalOptions } from '../../src-enclave/data/registry/carry-out-withdrawal.ts';
import { commitLocked } from '../../src-enclave/data/registry/consent/commit-change.ts';
import { stewardRequest } from '../../src-enclave/data/registry/consent/steward-request.ts';
import {
  withdraw as withdrawDatasets,
  type WithdrawalRequest as WholeRequest,
} from '../../src-enclave/data/registry/withdrawal.ts';

export type WithdrawalRequest =
  | { readonly scope: 'person' | 'list'; readonly keys: readonly string[]; readonly dataset: string | null }
  | WholeRequest;

export async function withdraw(request: WithdrawalRequest, options: WithdrawalOptions): Promise<Withdrawn> {
  if (!('keys' in request)) return await withdrawDatasets(request, options);
  const { effect, signed } = await commitLocked(stewardRequest({ ...request, action: 'refuse' }), options);
  const { unmatched, foundAs, withoutKeys, foundIn, stillIn } = effect;
  return { unmatched, foundAs, withoutKeys, foundIn, stillIn, signed: expectDefined(signed, 'certificate') };
}
