import { expect, it, vi } from 'vitest';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { refusalsFor } from '../../../src-enclave/programs/cli/train/run-datasets.ts';
import { withModelKey } from '../../../src-enclave/programs/cli/train/sealed-model.ts';
import { write } from '../../data/readers/reading.ts';
import { changingSite } from '../../support/changing-site.ts';
import { letterFile, letters } from '../../support/growing-dataset.ts';
import { passphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

const unused = () => Promise.reject(new TypeError('only the passphrase is asked for'));

it('the passphrase that was typed for a sealed model also unlocks the refusals', async () => {
  const site = await changingSite(letterFile(letters(0, 30)));
  await site.withdraw('007');
  const adapter = temporaryFolder();
  write(adapter, 'adapter_model.safetensors', 'CLFOLD01');
  const asked = createInvocation('predict', { adapter }, false, fakeContext({ dataRoot: site.home }));
  const prompter = { select: unused, input: unused, confirm: unused, secret: vi.fn(async () => passphrase) };
  const refusals = await site.whileClosed(
    async () => await withModelKey(asked, async (unlocked) => await (await refusalsFor(unlocked))(), prompter),
  );
  expect(refusals).toHaveProperty('register.0');
  expect(prompter.secret).toHaveBeenCalledOnce();
});
