// Explains why a hub mirror's URL is invalid. The contract's schema decides validity; this only picks the message.

import { mirrorSchema } from '../../../src-main/contract/index.ts';

type MirrorProblem = 'empty' | 'notAnAddress' | 'notHttps' | 'hasCredentials' | 'hasQuery' | 'tooLong' | 'other';

/** Returns the kind of problem, or null if the URL is valid. */
export function mirrorProblem(text: string): MirrorProblem | null {
  if (mirrorSchema.safeParse(text).success) return null;
  if (text === '') return 'empty';
  if (text.length > 500) return 'tooLong';
  if (!URL.canParse(text)) return 'notAnAddress';
  const { protocol, username, password, search, hash } = new URL(text);
  // Without this check, `hub.example.org:8080` would parse as a URL with the scheme `hub.example.org:`.
  if (!text.includes('://')) return 'notAnAddress';
  if (protocol !== 'https:') return 'notHttps';
  if (username !== '' || password !== '') return 'hasCredentials';
  return search !== '' || hash !== '' ? 'hasQuery' : 'other';
}
