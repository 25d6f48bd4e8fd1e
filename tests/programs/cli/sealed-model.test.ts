import { expect, it, vi } from 'vitest';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { withModelKey } from '../../../src-enclave/programs/cli/train/sealed-model.ts';
import { write } from '../../data/readers/reading.ts';
import { changingSite } from '../../support/changing-site.ts';
import { letterFile, letters } from '../../support/growing-dataset.ts';
import { passphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

const unused = () => Promise.reject(new TypeError('only the passphrase is asked for'));

it.each([
  ['a sealed model', 'CLFOLD01'],
  ['the refusals', 'not sealed'],
])('the passphrase that was typed for %s serves the whole command', async (_, content) => {
  const site = await changingSite(letterFile(letters(0, 30)));
  await site.withdraw('007');
  const adapter = temporaryFolder();
  write(adapter, 'adapter_model.safetensors', content);
  const asked = createInvocation('evaluate', { adapter }, false, fakeContext({ dataRoot: site.home }));
  const prompter = { select: unused, input: unused, confirm: unused, secret: vi.fn(async () => passphrase) };
  await site.whileClosed(async () => {
    await withModelKey(
      asked,
      async ({ open, store }) => {
        expect(prompter.secret).toHaveBeenCalledTimes(content === 'CLFOLD01' ? 1 : 0);
        expect(await open.refusals()).toHaveProperty('register.0');
        expect((await store()).datasets.names()).toContain('notes');
      },
      prompter,
    );
  });
  expect(prompter.secret).toHaveBeenCalledOnce();
});
