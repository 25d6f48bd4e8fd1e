// A computer with a tiny model and made-up ward letters, on which the real commands run in the test's own process.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { readEntries } from '../../src-enclave/security/ledger/read-chain.ts';
import { readSidecar } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import type { HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import { cliHere } from './cli-here.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy, questionAnswers, writePassphrase } from './steward.ts';
import { temporaryFolder } from './temporary-folder.ts';
import { writeTinyModel } from './tiny-model.ts';

const words = 'pain fever cough rash nausea chest head back knee skin heart lung blood sleep weight throat'.split(' ');

/** One row for each person, with the columns patient, note and ward. Different prefixes give different people and texts. */
export function wardRows(people: number, prefix = 'p'): string {
  let state = prefix.codePointAt(0) ?? 1;
  const word = (): string => words[(state = (state * 48_271) % 2_147_483_647) % words.length] ?? '';
  const row = (person: number): string =>
    `${prefix}${person},${Array.from({ length: 8 }, word).join(' ')},${person % 2 ? 'north' : 'south'}`;
  return ['patient,note,ward', ...Array.from({ length: people }, (_, person) => row(person)), ''].join('\n');
}

export const wardColumns = ['--task', 'classification', '--text', 'note', '--label', 'ward'];

export async function openSite() {
  const folder = temporaryFolder();
  const at = (...names: string[]): string => join(folder, ...names);
  const home = at('home');
  const model = await writeTinyModel(at('tiny'));
  const unlock = ['--passphrase-file', writePassphrase(folder)];
  const steward = async <Result>(work: (data: HospitalData) => Promise<Result>): Promise<Result> => {
    const data = await openStewardData(home);
    return await work(data).finally(() => data.close());
  };
  const cloister = async (...command: string[]) => {
    const { exitCode, lines } = await cliHere(command, folder, home);
    const last: unknown = JSON.parse(lines.at(-1) ?? 'null');
    return { exitCode, last, text: lines.join('\n') };
  };
  const succeeds = async (...command: string[]) => {
    const end = await cloister(...command);
    expect(end.last, end.text).toMatchObject({ kind: 'result' });
    return end;
  };
  const read = (...names: string[]): string => readFileSync(at(...names), 'utf8');
  let exports = 0;
  return {
    at,
    read,
    unlock,
    steward,
    cloister,
    succeeds,
    model,
    train: async (out: string, ...flags: string[]) =>
      await succeeds('train', '--model', model, '--max-tokens', '16', '--threads', '1', '--out', out, ...flags),
    /** Makes a simulated study of three hospitals. No server is started. */
    study: async (name: string, ...flags: string[]) =>
      await cloister(
        'study',
        name,
        '--title',
        name,
        '--office',
        'Office',
        '--purpose',
        'Find wards',
        '--hospitals',
        'ash,birch,cedar',
        '--licence',
        'none',
        '--simulated',
        ...flags,
      ),
    async exported(adapter: string, ...flags: string[]) {
      const out = `export-${++exports}`;
      const { text } = await succeeds(
        'export',
        adapter,
        '--format',
        'onnx',
        '--out',
        out,
        '--allow-unusable',
        ...flags,
      );
      return { out, text, card: read(out, 'README.md') };
    },
    provenance: (...names: string[]) => readSidecar(at(...names))?.provenance,
    /** Makes an adapter look like one of an earlier release. */
    removeRecord(...names: string[]): void {
      const sidecar: unknown = JSON.parse(read(...names, 'cloister.json'));
      writeFileSync(
        at(...names, 'cloister.json'),
        JSON.stringify(sidecar, (key, value: unknown) => (key === 'provenance' ? undefined : value)),
      );
    },
    logged: async (action: string) =>
      (await readEntries(dataFolders(home).ledger, { limit: 1000 })).flatMap(({ event }) =>
        event.kind === 'event' && event.action === action ? [event] : [],
      ),
    /** Returns the flags that train on the new dataset. */
    async register(dataset: string, rows: string): Promise<readonly string[]> {
      writeFileSync(at(`${dataset}.csv`), rows);
      await steward(async (data) => {
        if (data.records.find('pilot') === null)
          for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
        const task = {
          task: 'classification',
          dataset,
          title: dataset,
          noun: 'letter',
          description: '',
          licence: 'none',
        } as const;
        const fields = {
          ...questionAnswers().fields,
          columns: { patient: 'person', note: 'text', ward: 'answer' },
        } as const;
        await importFile(data, at(`${dataset}.csv`), questionAnswers({ task, fields }));
      });
      return ['--dataset', dataset, '--study', 'pilot', ...unlock];
    },
  };
}
