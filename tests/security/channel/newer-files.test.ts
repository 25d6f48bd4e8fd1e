// A study's files from a newer release ask for an update, and damaged ones do not.

import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readServerFile, writeServerFile } from '../../../src-enclave/federation/server/server-file.ts';
import { makeInvitation, readInvitation, readTerms } from '../../../src-enclave/security/channel/invitation.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const known = sampleTerms({ id: 'falls' });
const update = /comes from a newer version of Cloister.* Update Cloister/;
const damaged = /Create the file|send the \w+ again/;
const cases: readonly (readonly [string, object, RegExp])[] = [
  ['an unknown term', { laterSetting: true }, update],
  ['an unknown term in the recipe', { recipe: { ...known.recipe, laterSetting: true } }, update],
  ['an unknown choice', { recipe: { ...known.recipe, adapter: 'later' } }, update],
  ['a higher schema', { schema: 99, rounds: 'adaptive' }, update],
  ['a missing choice', { recipe: { ...known.recipe, adapter: undefined } }, damaged],
  ['a misspelt term', { channel: undefined, chanel: 'pad' }, damaged],
];

it.each(cases)(
  'gives the right advice for a study file, a server file and an invitation with %s',
  async (_, change, advice) => {
    const terms = { ...known, ...change };
    const common = { terms, server: 'wss://study.example:7443', policy: '{}' };
    const path = join(temporaryFolder(), 'falls.cloister-server');
    await writeServerFile(path, {
      ...common,
      secret: 'a'.repeat(64),
      officeKey: 'b'.repeat(64),
      initialAdapter: new Map(),
    });
    const invitation = makeInvitation(
      { ...common, hospital: 'ash', expiresAt: '2099-01-01T00:00:00.000Z' },
      randomBytes(32),
      generateKeyPairSync('ed25519').privateKey,
    );
    const refusal = (code: string): unknown =>
      expect.objectContaining({ code, message: expect.stringMatching(advice) });
    expect(() => readTerms(Buffer.from(JSON.stringify(terms)))).toThrow(refusal('study-invalid'));
    expect(() => readServerFile(path)).toThrow(refusal('study-invalid'));
    expect(() => readInvitation(Buffer.from(invitation))).toThrow(refusal('invitation-invalid'));
  },
);
