// Stores the description that a user types on the labelling screen. It is a note on the unlabelled version's rows rather than part of the
// dataset's card, because a card never changes.

import { z } from 'zod';
import { parseJsonBytes } from '../../common/base/json.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { ToLabel } from '../../common/schemas/datasets/labelling.ts';
import type { Vault } from '../../security/storage/vault.ts';
import type { UnlabelledCard } from './labelled-versions.ts';
import { nullIfUnreadable } from './row-marks.ts';

type Store = Pick<Vault, 'content'>;

/** Two imports of the same file share their rows and so their note, which therefore has an entry for each version. */
const noteSchema = z.record(z.string(), z.string());
const keyOf = ({ dataset, version }: DatasetCard): string => `${dataset}@${version}`;

/** A damaged note counts as empty, so that it cannot prevent labelling. */
async function readNote({ content }: Store, card: DatasetCard): Promise<Record<string, string>> {
  const bytes = await content.readNote(card.contentSha256).catch(nullIfUnreadable);
  return bytes === null ? {} : noteSchema.parse(parseJsonBytes(bytes));
}

/** Returns the description that was saved last or else that of the import. It is null if there is none, or if proposals are switched off. */
export async function descriptionOf(vault: Store, card: UnlabelledCard): Promise<string | null> {
  return card.toLabel.proposes ? ((await currentToLabel(vault, card))?.description ?? null) : null;
}

/** Returns what a version is labelled for, with the description that was saved last. It is undefined if the version came with labels. */
export async function currentToLabel(vault: Store, card: DatasetCard | undefined): Promise<ToLabel | undefined> {
  if (card?.toLabel === undefined) return undefined;
  const { description: imported, ...toLabel } = card.toLabel;
  const description = (await readNote(vault, card))[keyOf(card)] ?? imported;
  return description ? { ...toLabel, description } : toLabel;
}

/** @throws Failure disk-full, no-permission. */
export async function saveDescription(vault: Store, card: DatasetCard, description: string): Promise<void> {
  const note = { ...(await readNote(vault, card)), [keyOf(card)]: description };
  await vault.content.writeNote(card.contentSha256, Buffer.from(JSON.stringify(note)));
}

/**
 * Gives a saved description to a further redacted copy of a version. Without this, the copy would revert to the import's description.
 * @throws Failure disk-full, no-permission.
 */
export async function copyDescription(vault: Store, from: DatasetCard, to: DatasetCard): Promise<void> {
  const saved = (await readNote(vault, from))[keyOf(from)];
  if (saved !== undefined) await saveDescription(vault, to, saved);
}
