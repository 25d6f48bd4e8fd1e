// A hospital's side of training in rounds with secure aggregation. It holds the trained adapter and responds to the server's SecAgg+
// requests. Its protocol state is written to disk before each response is sent.

import { randomBytes } from 'node:crypto';
import { sha256Hex } from '../../common/base/digest.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Journal } from '../../common/base/journal.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { encodeFrame, type FederationMessage, type Sender } from '../../common/wire/federation-messages.ts';
import { sumRule, type SumRule, type SumTerms } from '../../common/schemas/study/contributors.ts';
import { isSecure } from '../../common/wire/aggregation-rule.ts';
import type { Membership } from '../../common/wire/masked-steps.ts';
import { maskedCopy } from '../../security/secagg/masks.ts';
import {
  membersBehind,
  sumMemorySchema,
  respond,
  UnsafeQuestion,
  type SumMemory,
  type SumParameters,
} from '../../security/secagg/sum-hospital.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import { sumTensor, tensorOf } from '../shared/sum-tensor.ts';
import { summandOf, unattestedParameters, type Trained } from '../shared/summand.ts';

export type SummingOptions = SumRule & {
  /** Persists the protocol state. If null, the state stays in memory. */
  readonly journal: Pick<Journal, 'read' | 'write'> | null;
  /** The secret that the hospitals share. Null if they have none. */
  readonly peersSecret: string | null;
  /** The cap that the terms put on a hospital's weight in the average, as a number of rows. */
  readonly mostRows?: number | undefined;
  /** The hospital clips its own update to this multiple of the typical norm. Undefined disables clipping. */
  readonly clip: number | undefined;
  /** The hospital's credentials, if the server is not attested or the hospitals have made their own keys. */
  readonly membership?: Membership | undefined;
  readonly isUnattested?: boolean;
  /** Called with a sum's members before the hospital adds to it or helps to unmask it. Nothing is sent if it throws. */
  readonly onMembers?: ((members: readonly string[]) => Promise<void>) | undefined;
};

/** Returns the options for secure aggregation, or an empty object if the study does not use it. */
export function summingOf(
  terms: SumTerms,
  { membership, ...own }: Pick<SummingOptions, 'journal' | 'peersSecret' | 'membership' | 'onMembers'>,
): { readonly summing?: SummingOptions } {
  const { aggregation } = terms.recipe.federation;
  if (!isSecure(aggregation)) return {};
  const { clip, mostRows } = aggregation;
  const isUnattested = terms.unattested !== undefined;
  const signer = isUnattested || membership?.signers ? expectDefined(membership, 'membership') : undefined;
  return {
    summing: { ...sumRule(terms, 'training'), ...own, clip, mostRows, membership: signer, isUnattested },
  };
}

type Kept = Trained & {
  readonly round: number;
  readonly start: NamedTensors;
  readonly startHash: string;
  readonly digest: string;
};

export class SecureParticipant {
  readonly #options: SummingOptions;
  readonly #sender: Sender;
  #trained: Kept | null = null;
  #memory: SumMemory | null = null;

  constructor(options: SummingOptions, sender: Sender) {
    this.#options = options;
    this.#sender = sender;
  }

  keep(round: number, start: NamedTensors, trained: Trained): void {
    const { examples, loss, adapter } = trained;
    const startHash = adapterHash(start);
    const digest = sha256Hex(`${examples} ${loss} ${startHash} ${adapterHash(adapter)}`);
    this.#trained = { ...trained, round, start, startHash, digest };
  }

  /**
   * Returns the response frame and, if it carries the masked update, the training result behind it.
   * @throws Failure contribution-refused for a request that could reveal this hospital's contribution.
   */
  async answer({ round, attempt, question }: Extract<FederationMessage, { kind: 'sum-question' }>): Promise<{
    readonly frame: Uint8Array;
    readonly sent: Trained | null;
  }> {
    const sender = this.#sender;
    const { journal, peersSecret, membership, fewest, only, clip, mostRows: maxRows = Infinity } = this.#options;
    const { isUnattested = false } = this.#options;
    const trained = this.#trained;
    const frameOf = (answer: Extract<FederationMessage, { kind: 'sum-answer' }>['answer'], words: Uint32Array | null) =>
      encodeFrame(
        { kind: 'sum-answer', round, attempt, ...sender, answer },
        words && new Map([[sumTensor, tensorOf(words)]]),
      );
    if (trained?.round !== round) return { frame: frameOf({ kind: 'forgotten' }, null), sent: null };
    const known = this.#memory ?? (await this.#read());
    const hospital = {
      id: sender.participant,
      study: sender.planHash,
      peersSecret: Buffer.from(peersSecret ?? '', 'base64'),
      membership,
      fewest,
      only,
      digest: trained.digest,
      start: trained.startHash,
      summand: ({ parties, mostRows, usual }: SumParameters) => {
        if (isUnattested && (mostRows !== unattestedParameters.mostRows || usual !== unattestedParameters.usual))
          throw new UnsafeQuestion('chose its own limit on a hospital’s weight or update');
        if (mostRows > maxRows)
          throw new UnsafeQuestion('allowed a hospital to be weighted by more rows than the terms permit');
        const limit = clip === undefined || usual === null ? Infinity : clip * usual * Math.sqrt(trained.examples);
        return summandOf(trained.start, trained, limit, {
          hospitals: parties,
          mostRows,
          hidesNorm: isUnattested,
        });
      },
    };
    try {
      // The journal holds only the latest round, so an unattested server could escape its checks by replaying an earlier one.
      if (isUnattested && round < (known?.round ?? 0)) throw new UnsafeQuestion('returned to an earlier round');
      const response = respond(hospital, { round, attempt, question }, known, randomBytes);
      const members = membersBehind(question, response);
      if (members !== null) await this.#options.onMembers?.(members);
      const { memory, answer, part } = response;
      this.#memory = memory;
      await journal?.write([Buffer.from(JSON.stringify(memory))]);
      return { frame: frameOf(answer, part && (await maskedCopy(part))), sent: part === null ? null : trained };
    } catch (error) {
      if (!(error instanceof UnsafeQuestion)) throw error;
      throw failureFor('contribution-refused', 'requestRevealing', { what: error.message }, { cause: error });
    }
  }

  async #read(): Promise<SumMemory | null> {
    const entry = (await this.#options.journal?.read()) ?? null;
    return entry === null ? null : sumMemorySchema.parse(parseJsonBytes(entry.bytes));
  }
}
