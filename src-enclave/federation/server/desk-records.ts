// Stores what the consortium's desk passes on: the hospitals' cards, their revocations, the office's newest policy and each study's offers.
// All of it is signed or encrypted, and its recipients verify it.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail } from '../../common/base/failure.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import {
  directorySchema,
  offerSchema,
  type Card,
  type Directory,
  type Offer,
  type Revocation,
} from '../../common/schemas/study/consortium.ts';
import { isGenuineRevocation } from '../../security/consortium/identity.ts';
import { isSignedCard } from '../../security/consortium/offers.ts';

const keptSchema = directorySchema.extend({
  schema: z.literal(1),
  policy: z.object({ version: z.number(), renewal: z.string() }).nullable(),
});
type Kept = z.infer<typeof keptSchema>;

/** Stops one hospital from filling the server's disk with identities. Its oldest cards give way. */
const maxCardsOfHospital = 16;
const offersFile = 'offers.json';

/** @throws Failure run-invalid. */
function readJson<Content>(path: string, schema: z.ZodType<Content>, otherwise: Content): Content {
  if (!existsSync(path)) return otherwise;
  return orFail('run-invalid', `${path} is damaged. Restore it from a backup, or delete it.`, () =>
    schema.parse(JSON.parse(readFileSync(path, 'utf8'))),
  );
}

export class DeskRecords {
  readonly #file: string;
  readonly #inTurn = createSerialQueue();
  #loaded: Kept | null = null;

  constructor(state: string) {
    this.#file = join(state, 'consortium.json');
  }

  /** The file is read on first use, when the server holds the folder's lock. @throws Failure run-invalid. */
  get #kept(): Kept {
    return (this.#loaded ??= readJson(this.#file, keptSchema, { schema: 1, cards: [], revocations: [], policy: null }));
  }

  get directory(): Directory {
    return { cards: this.#kept.cards, revocations: this.#kept.revocations };
  }

  get renewal(): string | null {
    return this.#kept.policy?.renewal ?? null;
  }

  /** Stores the card of a hospital that a study has admitted. */
  readonly keepCard = async (card: Card): Promise<void> => {
    await this.#change(({ cards, revocations }) => {
      if (cards.some((other) => isDeepStrictEqual(other, card)) || !isSignedCard(card)) return null;
      const dropped = new Set(
        cards.filter(({ hospital }) => hospital === card.hospital).slice(0, 1 - maxCardsOfHospital),
      );
      const kept = [...cards.filter((other) => !dropped.has(other)), card];
      return { cards: kept, revocations: revocations.filter((one) => isListed(kept, one)) };
    });
  };

  /** Stores the genuine revocations of identities that have a card here. */
  async revoke(sent: readonly Revocation[]): Promise<void> {
    for (const one of sent)
      await this.#change(({ cards, revocations }) =>
        isListed(cards, one) && !isListed(revocations, one) && isGenuineRevocation(one)
          ? { revocations: [...revocations, one] }
          : null,
      );
  }

  async keepRenewal(renewal: string, version: number): Promise<void> {
    await this.#change(({ policy }) => (version > (policy?.version ?? 0) ? { policy: { version, renewal } } : null));
  }

  offersOf(studyFolder: string): readonly Offer[] {
    return readJson(join(studyFolder, offersFile), z.array(offerSchema), []);
  }

  async keepOffers(studyFolder: string, offers: readonly Offer[]): Promise<void> {
    await writeFileAtomically(join(studyFolder, offersFile), JSON.stringify(offers), 0o600);
  }

  /** @param change Returns null to leave everything as it is. */
  async #change(change: (kept: Kept) => Partial<Kept> | null): Promise<void> {
    await this.#inTurn(async () => {
      const changed = change(this.#kept);
      if (changed === null) return;
      const kept = { ...this.#kept, ...changed };
      await writeFileAtomically(this.#file, JSON.stringify(kept), 0o600);
      this.#loaded = kept;
    });
  }
}

const isListed = (list: readonly { identity: string }[], { identity }: Revocation): boolean =>
  list.some((one) => one.identity === identity);
