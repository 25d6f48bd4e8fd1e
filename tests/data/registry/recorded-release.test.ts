// Tests that what Cloister stores names the release that wrote it, and that what does not name one keeps its signature.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { productVersion } from '../../../src-enclave/common/base/assets.ts';
import { makeBackup } from '../../../src-enclave/data/registry/backup.ts';
import { signCertificate } from '../../../src-enclave/data/registry/certificates.ts';
import { storedEntries } from '../../../src-enclave/data/registry/history/stored-history.ts';
import { certificateText, verifyCertificate } from '../../../src-enclave/data/registry/withdrawal.ts';
import { verifiedManifest } from '../../../src-enclave/security/storage/backup-files.ts';
import { Site } from '../../support/restored-site.ts';
import { passphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('records the release in a card, a certificate, its audit entry and a backup', async () => {
  const site = await Site.create();
  const { vault, datasets } = site.data;
  const { certificate } = await site.withdraw('dill');
  const to = join(temporaryFolder(), 'backup');
  await makeBackup(site.home, { unlock: vault, to, passphrase }, Date.now);
  expect([
    datasets.version('letters', null).card.release,
    certificate.release,
    storedEntries(vault, 'records.withdrawn')[0]?.event.ids?.['release'],
    (await verifiedManifest(to, vault.subkey('backup'))).release,
  ]).toEqual(Array.from({ length: 4 }, productVersion));
});

it('verifies a certificate that names no release', async () => {
  const site = await Site.create();
  const { release: _release, audit, ...body } = (await site.withdraw('dill')).certificate;
  const signed = await site.data.log.use((chain) => Promise.resolve(signCertificate(body, audit, chain)));
  const { isGenuine, certificate } = verifyCertificate(Buffer.from(certificateText(signed)), null);
  expect([isGenuine, 'release' in certificate]).toEqual([true, false]);
});
