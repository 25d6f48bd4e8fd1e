// Copies a hospital's adapter out of the image's encrypted state, if the terms let hospitals take the model.

import { cpSync, readFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import { decodeTerms } from '../../../../common/schemas/study/study.ts';
import { readInvitation } from '../../../../security/channel/invitation.ts';

/** Returns the sentence for the console. */
export function exportAdapter(invitationFile: string, state: string, home: string): string {
  const { terms } = readInvitation(readFileSync(invitationFile)).invitation;
  if (decodeTerms(terms).modelFor !== 'everyone')
    return 'The terms do not let hospitals take the model, so no adapter leaves this machine.';
  const exported = join('exports', parse(invitationFile).name);
  cpSync(join(state, 'adapter'), join(home, exported), { recursive: true });
  return `The adapter was saved to ${exported} on the home disk.`;
}
