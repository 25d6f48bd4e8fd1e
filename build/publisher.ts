// Takes the maintainer and the home page of a package from whoever makes the release. The repository names neither.

import { z } from 'zod';

export type Publisher = {
  /** Arguments for electron-builder. */
  readonly args: readonly string[];
  /** False if the maintainer or the home page is a placeholder. */
  readonly isComplete: boolean;
};

/** @throws Error if CLOISTER_MAINTAINER or CLOISTER_HOMEPAGE is set but malformed. */
export function readPublisher(environment: NodeJS.ProcessEnv): Publisher {
  const { CLOISTER_MAINTAINER: maintainer = '', CLOISTER_HOMEPAGE: homepage = '' } = environment;
  if (maintainer !== '' && !/^[^<>\r\n]+ <[^<>@\s]+@[^<>@\s]+>$/.test(maintainer))
    throw new Error('CLOISTER_MAINTAINER must be a name followed by an email address in angle brackets.');
  if (homepage !== '' && (/\s/.test(homepage) || !z.url({ protocol: /^https?$/ }).safeParse(homepage).success))
    throw new Error('CLOISTER_HOMEPAGE must be an address that starts with https:// or http://.');
  const isComplete = maintainer !== '' && homepage !== '';
  // A Debian package requires both fields, and earlier scripts build one without setting them.
  const args = [
    `-c.linux.maintainer=${maintainer || 'The Cloister authors <cloister@example.org>'}`,
    `-c.extraMetadata.homepage=${homepage || 'https://example.org/cloister'}`,
  ];
  return { args, isComplete };
}
