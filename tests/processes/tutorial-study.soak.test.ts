// Follows docs/first-study.md with the attested image, under QEMU with a software TPM. It needs the packages that the page names.

import { expect, it } from 'vitest';
import { followStudyTutorial, hasPrograms } from '../support/study-tutorial.ts';

it.skipIf(!hasPrograms('qemu-system-x86_64', 'swtpm'))(
  'runs the tutorial to the report of an attested study',
  async () => {
    expect(await followStudyTutorial('attested')).toContain('no enclave is attested: tpm2');
  },
);
