import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { unknownTraining } from '../../../src-enclave/common/schemas/results/provenance.ts';
import { cliHere } from '../../support/cli-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { trainedModel } from '../../workflows/export/trained-models.ts';

it('evaluate keeps the positive label of a study’s uncalibrated model where 80% have the finding', async () => {
  const provenance = { lineage: [{ ...unknownTraining, kind: 'study' }], revealsText: [] } as const;
  const adapter = await trainedModel('bert', { pooling: 'mean', sidecar: { provenance } });
  const folder = temporaryFolder();
  const rows = Array.from({ length: 30 }, (_, row) => `A cough on day ${row}.,${row < 24 ? 'yes' : 'no'}`);
  writeFileSync(join(folder, 'rows.csv'), ['text,label', ...rows].join('\n'));
  const flags = '--data rows.csv --task classification --text text --label label --part all --arithmetic float32';
  const { lines } = await cliHere(
    ['evaluate', '--adapter', adapter, ...flags.split(' ')],
    folder,
    join(folder, 'home'),
  );
  expect(JSON.parse(lines.at(-1) ?? '')).toMatchObject({ test: { finding: { label: 'yes', cases: 24, others: 6 } } });
});
