// Cards, and the offers that are encrypted to them. Opening an offer takes both the hospital's identity and the offer secret from its
// invitation file. The operator has neither, a stolen invitation lacks the first, and breaking X25519 does not give the second.

import { createHmac, randomBytes, timingSafeEqual, type KeyObject } from 'node:crypto';
import { numberedNonce, seal, unseal } from '../../common/base/aes-gcm.ts';
import { canonicalJson } from '../../common/base/digest.ts';
import type { Card, Directory, Offer } from '../../common/schemas/study/consortium.ts';
import { offerSecretOf } from '../channel/invitation.ts';
import { derive, pairSeed, privateKeyOf, publicKeyOf } from '../secagg/sum-keys.ts';
import { isGenuineRevocation, isSignedByIdentity, type Identity } from './identity.ts';

type CardContent = Omit<Card, 'signature' | 'mac'>;

const textOf = ({ hospital, identity, seal: sealKey, invitation }: CardContent): string =>
  canonicalJson({ hospital, identity, seal: sealKey, invitation });

const macOf = (card: CardContent, offerSecret: string): Buffer =>
  createHmac('sha256', Buffer.from(offerSecret, 'base64')).update(textOf(card)).digest();

export function makeCard(identity: Identity, given: Pick<Card, 'hospital' | 'invitation'>, offerSecret: string): Card {
  const content = { ...given, identity: identity.key, seal: identity.seal };
  const signature = identity.sign(['card', textOf(content)]);
  return { ...content, signature, mac: macOf(content, offerSecret).toString('base64') };
}

/** True if the card's identity made it. The server can check no more than that. */
export const isSignedCard = (card: Card): boolean =>
  isSignedByIdentity(card.identity, ['card', textOf(card)], card.signature);

const secretOfCard = (office: KeyObject, { hospital, invitation }: Card): string =>
  offerSecretOf(office, { hospital, ...invitation });

const isInvitedCard = (office: KeyObject, card: Card): boolean =>
  isSignedCard(card) && timingSafeEqual(Buffer.from(card.mac, 'base64'), macOf(card, secretOfCard(office, card)));

/**
 * Adds to the office's directory what it can verify of the server's. A card gives way only to one from a later invitation, and a revocation
 * is never dropped, so a server cannot bring back an identity that was replaced.
 */
export function mergeDirectory(office: KeyObject, kept: Directory, fetched: Directory): Directory {
  const cards = new Map(kept.cards.map((card) => [card.hospital, card]));
  for (const card of fetched.cards) {
    const isLater = card.invitation.issuedAt > (cards.get(card.hospital)?.invitation.issuedAt ?? '');
    if (isLater && isInvitedCard(office, card)) cards.set(card.hospital, card);
  }
  const revocations = [...kept.revocations, ...fetched.revocations.filter(isGenuineRevocation)];
  return {
    cards: [...cards.values()],
    revocations: [...new Map(revocations.map((one) => [one.identity, one])).values()],
  };
}

/** The key encrypts one message, so its nonce can be constant. */
function offerKey(privateKey: KeyObject, publicKey: string, from: string, offerSecret: string): Uint8Array {
  const shared = pairSeed(privateKey, publicKey, `offer ${from}`);
  return derive(Buffer.concat([shared, Buffer.from(offerSecret, 'base64')]), 'offer');
}

/** @param invitation The text of an invitation file, and when it expires. */
export function sealOffer(office: KeyObject, card: Card, invitation: { text: string; expiresAt: string }): Offer {
  const ephemeral = randomBytes(32);
  const from = publicKeyOf(ephemeral);
  const key = offerKey(privateKeyOf(ephemeral), card.seal, from, secretOfCard(office, card));
  const box = seal(key, numberedNonce(0), Buffer.from(invitation.text)).toString('base64');
  return { hospital: card.hospital, identity: card.identity, expiresAt: invitation.expiresAt, from, box };
}

/** Returns the invitation's bytes, or null if the offer is altered or was not made for this identity and secret. */
export function openOffer(identity: Identity, offerSecret: string, { from, box }: Offer): Buffer | null {
  try {
    return unseal(offerKey(identity.opener, from, from, offerSecret), numberedNonce(0), Buffer.from(box, 'base64'));
  } catch {
    // X25519 rejects a key of small order.
    return null;
  }
}
