// Binds a hospital's keys for one study to its lasting identity.

import type { MemberKey } from '../../common/wire/key-messages.ts';
import { isSignedByIdentity, type Identity } from './identity.ts';

type Study = { readonly officeKey: string; readonly termsHash: string };

const statementOf = ({ officeKey, termsHash }: Study, { hospital, signer, seal }: MemberKey) =>
  ['study keys', officeKey, termsHash, hospital, signer, seal] as const;

export function withIdentity(key: MemberKey, identity: Identity, study: Study): MemberKey {
  return { ...key, identity: { key: identity.key, signature: identity.sign(statementOf(study, key)) } };
}

/** True if the key's identity has signed it for this study and this name. */
export function hasGenuineIdentity(key: MemberKey, study: Study): boolean {
  const { identity } = key;
  return identity !== undefined && isSignedByIdentity(identity.key, statementOf(study, key), identity.signature);
}

/** Returns the names of two hospitals that have presented the same identity, or null if there are none. */
export function sharingAnIdentity(keys: readonly MemberKey[]): readonly string[] | null {
  const names = new Map<string, string>();
  for (const { hospital, identity } of keys) {
    if (identity === undefined) continue;
    const other = names.get(identity.key) ?? hospital;
    if (other !== hospital) return [other, hospital];
    names.set(identity.key, hospital);
  }
  return null;
}
