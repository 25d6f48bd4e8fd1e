// Makes a change to the register. If stored rows leave, it is a withdrawal, whether it came from a steward, a list or a file.

import type { Certificate, SignedCertificate } from '../../../common/schemas/datasets/records.ts';
import { limitedPatients } from '../consent-sources/kept-consent.ts';
import { carryOutWithdrawal, type WithdrawalOptions } from '../carry-out-withdrawal.ts';
import { nextCertificate } from '../certificates.ts';
import type { Change } from '../history/changes.ts';
import { recordChange } from '../history/record-change.ts';
import type { Stores } from '../stores.ts';
import { noteWidths } from './known-patients.ts';
import { planChange, type ChangeEffect, type ChangePlan } from './plan-change.ts';
import type { RegisterItem } from './register-content.ts';
import type { RegisterRequest, Statement } from './register-request.ts';
import { itemId, storeItems } from './register-store.ts';
import { withholdValues } from './withheld-values.ts';

type CommitOptions = Pick<WithdrawalOptions, 'nowMs' | 'hospital'> & {
  /** Other changes that are logged and applied together with this one. */
  readonly more?: Change | undefined;
  /** Sees the final effect, and throws to prevent the change. */
  readonly check?: (effect: ChangeEffect) => void;
};

/** `signed` is null if the change was no withdrawal. */
export type Committed = ChangePlan & { readonly signed: SignedCertificate | null };

/** @throws Failure disk-full if the change cannot be logged, and those of `planChange`. Nothing has changed in these cases. */
export async function commitChange(data: Stores, request: RegisterRequest, options: CommitOptions): Promise<Committed> {
  return await data.log.use(async (log) => await commitLocked(request, { ...data, ...options, log }));
}

/** Does the same for a caller that holds the log, whose lock keeps other changes and the starts of runs out. */
export async function commitLocked(
  request: RegisterRequest,
  options: WithdrawalOptions & CommitOptions,
): Promise<Committed> {
  const { dataset, file, statements = [] } = request;
  const atMs = options.nowMs();
  const plan = await planChange(options, request, atMs);
  const { items, effect, duties } = plan;
  options.check?.(effect);
  // A steward gets a certificate even if no row leaves.
  const isRequested = file === undefined && statements.some(({ decision }) => decision === 'refused');
  let signed: SignedCertificate | null = null;
  if (isRequested || effect.rows > 0 || duties.touched.length > 0) {
    const certificate = nextCertificate(options.vault);
    const register = items.map((item): RegisterItem =>
      item.kind === 'entry' && item.decision !== 'consented'
        ? { ...item, certificate: item.certificate ?? certificate }
        : item,
    );
    register.push(...plan.covered.map((letters) => ({ ...letters, certificate })));
    const isOfOneDataset = (effect.foundIn ?? []).every((name) => name === dataset);
    const change = { ...options.more, register };
    const scope = certificateScope(statements, items);
    // A list about a whole population is complete even though most of its IDs match nobody.
    const isTyped = statements.some(({ source }) => source.kind === 'withdrawal');
    const certified = isTyped ? effect : { ...effect, unmatched: [] };
    signed = await carryOutWithdrawal(
      { scope, dataset: isOfOneDataset ? dataset : null, atMs, effect: certified, duties, change },
      options,
    );
  } else await recordItems(request, items, options);
  if (dataset !== null && file !== undefined)
    noteWidths(options, dataset, file.patients.concat(file.identifiers ?? []));
  await withholdValues(options);
  return { ...plan, signed };
}

const isNewRefusal = (item: RegisterItem): boolean =>
  item.kind === 'entry' && item.decision === 'refused' && !item.isRepetition;

function certificateScope(statements: readonly Statement[], items: readonly RegisterItem[]): Certificate['scope'] {
  if (items.some(({ kind }) => kind === 'removal') && !items.some(isNewRefusal)) return 'letters';
  const refusers = statements.flatMap(({ decision, patientIds }) => (decision === 'refused' ? patientIds : []));
  return refusers.filter((id) => id.trim() !== '').length === 1 ? 'person' : 'list';
}

async function recordItems(
  { dataset, file }: RegisterRequest,
  items: readonly RegisterItem[],
  options: WithdrawalOptions & CommitOptions,
): Promise<void> {
  const { vault, more = {} } = options;
  // Every backup that has a new dataset also has its numbering and identifiers, so they need no entry in the log.
  const isNewNumbering = (item: RegisterItem): boolean =>
    (item.kind === 'numbering' || item.kind === 'identifiers') &&
    file !== undefined &&
    options.datasets.find(item.dataset, null) === null;
  if (items.every(isNewNumbering) && Object.keys(more).length === 0) {
    vault.database.transaction(() => storeItems(vault, items));
    return;
  }
  const refusal = items.find(isNewRefusal);
  const withPeriod = more.readings?.find(({ kept, atMs }) => limitedPatients(kept.periods, atMs).length > 0);
  await recordChange(
    options,
    {
      action: 'decisions.recorded',
      role: 'steward',
      outcome: 'done',
      ...(dataset !== null && { object: { kind: 'dataset', id: dataset } }),
      ...(withPeriod && { ids: { periods: withPeriod.dataset } }),
      ...(refusal && { ids: { refusals: itemId(refusal) } }),
    },
    { ...more, register: items },
  );
}
