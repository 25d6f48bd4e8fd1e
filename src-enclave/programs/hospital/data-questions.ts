// Sends the requests of a hospital's process about its registered dataset: once for access to the rows, and before each round for
// permission to continue. The parent process supplies the responses. Access is granted in encrypted form, so a process in between cannot
// read it.

import { z } from 'zod';
import { asError, failureFromRecord } from '../../common/base/failure.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import type { TaskDataset } from '../../data/rows/task-data.ts';
import type { PrivacySpend } from '../../common/schemas/dp/dp-plan.ts';
import { datasetGrantSchema } from '../../common/schemas/datasets/dataset.ts';
import type { LoggedDisclosure } from '../../common/schemas/study/disclosures.ts';
import { type SealedBytes, type FromEnclave, type ToEnclave } from '../../common/schemas/study/hospital-events.ts';
import { storedRefusalsSchema, type StoredRefusals } from '../../data/registry/known-refusals.ts';
import { loadGranted } from '../../data/registry/stored-rows.ts';
import { openGrantRequest } from '../../security/storage/key-grant.ts';
import { folderKeySchema, type FolderKey } from '../../common/base/sealed-bytes.ts';
import { sha256Hex } from '../../common/base/digest.ts';
import {
  memberGrantSchema,
  type MemberGrant,
  type MemberKeeper,
  type MemberQuestion,
} from '../../common/schemas/study/known-members.ts';
import type { RecordSum } from '../../common/schemas/study/exact-sums.ts';

/** `rowsKey` can be derived only until the dataset is erased, and is for copies of the rows. */
export type GrantedDataset = TaskDataset & { readonly rowsKey?: string | undefined };

/** A process's access to its hospital's identity and known members. */
export type MemberQuestions = {
  /** Returns null if the parent process keeps no identity. */
  readonly grant: () => Promise<MemberGrant | null>;
  /** Resolves once the keeper has stored what it is told. */
  readonly tell: (news: Exclude<MemberQuestion, { kind: 'grant' }>) => Promise<void>;
};

export type DataQuestions = {
  readonly member?: MemberQuestions | undefined;
  /** Returns the key that seals the study's folder, or null if the stored data is not open. */
  readonly folderKey: () => Promise<FolderKey | null>;
  /** Returns the refusals against which a plain file is checked. */
  readonly refusals?: (() => Promise<StoredRefusals>) | undefined;
  /** @throws Failure not-permitted, dataset-damaged, dataset-missing, data-empty. */
  readonly openData: () => Promise<GrantedDataset>;
  /**
   * Checks the dataset's permission before a round.
   * @param learning The privacy cost to charge, or null if differential privacy is not used.
   * @throws Failure not-permitted.
   */
  readonly expectPermitted: (learning?: PrivacySpend | null) => Promise<void>;
  /** A hospital that reads a registered dataset needs it, unless it is a simulation's. */
  readonly recordSum?: RecordSum | undefined;
};

/** Returns a grant, encrypted for the given public key. */
type GrantTo = (publicKey: string) => Promise<string>;

async function receive(grantTo: GrantTo): Promise<unknown> {
  const request = openGrantRequest();
  return parseJsonBytes(request.open(await grantTo(request.publicKey)));
}

export async function openGranted(grantTo: GrantTo): Promise<GrantedDataset> {
  const grant = datasetGrantSchema.parse(await receive(grantTo));
  return { ...(await loadGranted(grant)), rowsKey: sha256Hex(`cloister rows key v1 ${grant.files[0]?.fileKey}`) };
}

/** The key comes alone unless the hospital reads a plain file. */
const keyGrantSchema = z.union([
  z.object({ key: folderKeySchema.nullable(), refusals: storedRefusalsSchema }),
  folderKeySchema.nullable().transform((key) => ({ key, refusals: null })),
]);

export const grantedKey = async (grantTo: GrantTo): Promise<FolderKey | null> =>
  keyGrantSchema.parse(await receive(grantTo)).key;

export function memberQuestions(keeper: MemberKeeper): MemberQuestions {
  return {
    grant: async () => {
      const request = openGrantRequest();
      const sealed = await keeper({ kind: 'grant', publicKey: request.publicKey });
      return sealed === '' ? null : memberGrantSchema.parse(parseJsonBytes(request.open(sealed)));
    },
    tell: async (news) => void (await keeper(news)),
  };
}

type Answer = Extract<ToEnclave, { kind: 'data-granted' | 'round-permitted' | 'sum-judged' | 'data-refused' }>;
type Waiting = { readonly resolve: (answer: Answer) => void; readonly reject: (error: Error) => void };

export class DataPort implements DataQuestions {
  readonly #post: (message: FromEnclave) => void;
  readonly #waiting: Waiting[] = [];

  /** @param signal When aborted, rejects all pending requests. */
  constructor(post: (message: FromEnclave) => void, signal: AbortSignal) {
    this.#post = post;
    signal.addEventListener('abort', () => {
      for (const { reject } of this.#waiting.splice(0)) reject(asError(signal.reason));
    });
  }

  take(answer: Answer): void {
    const question = this.#waiting.shift();
    if (answer.kind !== 'data-refused') return question?.resolve(answer);
    question?.reject(failureFromRecord(answer.failure));
  }

  openData = async (): Promise<GrantedDataset> => await openGranted(this.#grantOf('data-wanted'));

  folderKey = async (): Promise<FolderKey | null> => await grantedKey(this.#grantOf('key-wanted'));

  refusals = async (): Promise<StoredRefusals> =>
    keyGrantSchema.parse(await receive(this.#grantOf('key-wanted'))).refusals;

  readonly member = memberQuestions(async (question) => await this.#granted({ kind: 'member-asked', question }));

  expectPermitted = async (learning: PrivacySpend | null = null): Promise<void> => {
    await this.#ask({ kind: 'round-wanted', learning });
  };

  recordSum: RecordSum = async (sum) => {
    const answer = await this.#ask({ kind: 'sum-wanted', sum });
    if (answer.kind !== 'sum-judged') throw new TypeError('expected a sum-judged response from the parent process');
    return answer.conflict;
  };

  /** Resolves once the disclosures are in the audit log. `sent` is what the process has sent so far. */
  async logDisclosures(disclosures: readonly LoggedDisclosure[], sent: SealedBytes): Promise<void> {
    await this.#ask({ kind: 'disclosing', sent, disclosures });
  }

  #grantOf(kind: 'data-wanted' | 'key-wanted'): GrantTo {
    return async (publicKey) => await this.#granted({ kind, publicKey });
  }

  async #granted(question: FromEnclave): Promise<string> {
    const answer = await this.#ask(question);
    if (answer.kind !== 'data-granted') throw new TypeError('expected a data-granted response from the parent process');
    return answer.sealed;
  }

  async #ask(question: FromEnclave): Promise<Answer> {
    return await new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
      this.#post(question);
    });
  }
}
