// Previews and records the patients' decisions that a steward enters in the app. A list's file is read once, so that what is recorded is
// what was previewed, and only the IDs whose consent meets a refusal are returned.

import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { WithdrawalRequest, WithdrawalResult } from '../../../common/schemas/datasets/data-view.ts';
import type { Doubt } from '../../../common/schemas/datasets/patient-consent.ts';
import { doubtsAboutList, maxListMegabytes, readIdList, type IdList } from '../../../data/readers/consent/id-list.ts';
import { openSourceFile, realPathOf } from '../../../data/readers/source-file.ts';
import { commitChange } from '../../../data/registry/consent/commit-change.ts';
import { isWholeList } from '../../../data/registry/consent/steward-lists.ts';
import { planChange, type ChangeEffect } from '../../../data/registry/consent/plan-change.ts';
import type { RegisterRequest } from '../../../data/registry/consent/register-request.ts';
import { openDoubts, stewardRequest } from '../../../data/registry/consent/steward-request.ts';
import type { DataVault } from './data-vault.ts';
import { encodingNames } from '../../../common/schemas/datasets/source-kinds.ts';

type DecisionRequest = Exclude<WithdrawalRequest, { scope: 'dataset' | 'hospital' }>;

/** Returns the effect as the steward sees and confirms it. */
function shownEffect(asked: DecisionRequest, list: IdList | null, effect: ChangeEffect): ChangeEffect {
  if (list === null || asked.scope === 'id-kind') return effect;
  // A patient may decide before their letters arrive, and the preview already says that a single ID matches nobody.
  const isOnePatient = asked.scope === 'person' && list.keys.length === 1 && !isWholeList(asked.action);
  const open = openDoubts(asked.action, effect.doubts);
  const doubts = isOnePatient
    ? open.filter(({ kind }) => kind !== 'matches-nobody')
    : [...doubtsAboutList(list, effect.unmatched), ...open];
  if (asked.scope !== 'file') return { ...effect, doubts };
  return {
    ...effect,
    doubts,
    unmatched: [],
    foundAs: [],
    unmatchedInFile: effect.unmatched.length,
    ...(list.codePage && { listEncoding: encodingNames[list.codePage] }),
  };
}

export class PatientDecisions {
  readonly #vault: DataVault;
  readonly #nowMs: () => number;
  #loaded: { readonly list: string; readonly bytes: Buffer } | null = null;

  constructor(vault: DataVault, nowMs: () => number) {
    this.#vault = vault;
    this.#nowMs = nowMs;
  }

  /** @throws Failure data-missing, data-invalid. */
  async loadList(path: string): Promise<string> {
    const file = await openSourceFile(await realPathOf(path));
    if (file.sizeBytes > maxListMegabytes * 1e6)
      throw failureFor('data-invalid', 'idListTooLarge', { megabytes: maxListMegabytes });
    this.#loaded = { list: randomUUID(), bytes: await readFile(file.path) };
    return this.#loaded.list;
  }

  async consider(asked: DecisionRequest): Promise<ChangeEffect> {
    const { request, list } = await this.#prepare(asked);
    return shownEffect(asked, list, await this.#effectOf(request));
  }

  /** @throws Failure option-invalid if the change raises a doubt that is not among `confirmed`. Nothing has changed then. */
  async record(asked: DecisionRequest, hospital: string, confirmed: readonly Doubt[]): Promise<WithdrawalResult> {
    const { request, list } = await this.#prepare(asked);
    const check = (effect: ChangeEffect): void => {
      for (const doubt of shownEffect(asked, list, effect).doubts)
        if (!confirmed.some((one) => isDeepStrictEqual(one, doubt)))
          throw failureFor('option-invalid', 'changeUnconfirmed');
    };
    const { effect, signed } = await commitChange(this.#vault.expectOpen(), request, {
      nowMs: this.#nowMs,
      hospital,
      check,
    });
    this.#loaded = null;
    return { ...shownEffect(asked, list, effect), signed };
  }

  async #effectOf(request: RegisterRequest): Promise<ChangeEffect> {
    return (await planChange(this.#vault.expectOpen(), request, this.#nowMs())).effect;
  }

  async #prepare(asked: DecisionRequest): Promise<{ request: RegisterRequest; list: IdList | null }> {
    const { dataset, idKind } = asked;
    if (asked.scope === 'id-kind') return { request: { dataset, idKind }, list: null };
    const { action = 'refuse', reachesKind, date } = asked;
    // A file for one patient may be named after them.
    const fileName = asked.scope === 'file' && isWholeList(action) ? asked.fileName : undefined;
    const list =
      asked.scope === 'file'
        ? await readIdList(this.#bytesOf(asked.list), asked.column)
        : await readIdList(Buffer.from(asked.keys.join('\n')));
    const decision = { action, keys: list.keys, dataset, reachesKind, idKind, date, fileName };
    return { request: stewardRequest(decision, this.#nowMs()), list };
  }

  #bytesOf(list: string): Buffer {
    if (this.#loaded?.list !== list) throw failureFor('data-missing', 'idListGone');
    return this.#loaded.bytes;
  }
}
