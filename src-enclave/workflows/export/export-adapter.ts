// Copies an adapter in PEFT's layout to a new folder, together with its model card. The base model is not needed.

import { resolve } from 'node:path';
import { expectDefined } from '../../common/base/expect.ts';
import { weightsFileName } from '../../ml/model/adapters/revealing-files.ts';
import { sparseFile } from '../../ml/model/adapters/sparse-files.ts';
import { filesToPassOn } from '../runs/release/adapter-facts.ts';
import { withPeftFiles, type CardContent } from '../runs/release/model-card.ts';
import { releaseModel, type ReleaseRequest } from '../runs/release/release-model.ts';
import type { LocalRecords } from '../runs/release/withdrawals.ts';
import { fileOf } from './export-parts.ts';
import { writeFiles, type WrittenFile } from './write-files.ts';
import { adapterLoading } from './scripts.ts';

type AdapterExport = Pick<ReleaseRequest, 'object' | 'fallback'> & {
  /** The folder that directly contains the adapter's files. */
  readonly adapter: string;
  readonly out: string;
  readonly card: CardContent;
};

/** Exports the adapter. A failed export leaves no files behind. @throws Failure as `releaseModel` and `writeFiles` do. */
export async function exportAdapter({ out, card, ...request }: AdapterExport, records: LocalRecords): Promise<void> {
  await releaseModel({ ...request, format: 'peft' }, records, async (release) => {
    const facts = expectDefined(release.adapter ?? undefined, 'adapter');
    const stored = filesToPassOn(request.adapter, facts);
    const { scripts, usage } = adapterLoading(facts.sidecar, stored.has(sparseFile));
    const sections = [...card.sections, { title: 'Usage', lines: usage }];
    const files = [
      ...scripts,
      ...[...stored].map(([name, bytes]) => fileOf(name, bytes)),
      fileOf('README.md', release.card(withPeftFiles({ ...card, sections }, facts))),
    ];
    const beforeShown = async (written: readonly WrittenFile[]): Promise<void> =>
      await release.log(
        expectDefined(
          written.find(({ name }) => name === weightsFileName),
          'weights',
        ),
      );
    await writeFiles({ folder: resolve(out), isShared: false }, files, { beforeShown });
  });
}
