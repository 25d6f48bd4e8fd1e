// The longest way into a real study: pads, and a server that is not attested, so that the hospital must also confirm the members' code.
// It needs Electron, because a browser cannot open the pad book beside an invitation. The other parties use the command line.

import { execFile } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { toLabelSchema } from '../../../src-enclave/common/schemas/datasets/labelling.ts';
import { askQuestion } from '../../../src-enclave/data/registry/questions/ask-question.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { readPadBookStatus } from '../../../src-enclave/security/channel/pad-book.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { freePort } from '../../support/free-port.ts';
import {
  importFile,
  openStewardData,
  pilotApproval,
  pilotStudy,
  questionAnswers,
  writePassphrase,
} from '../../support/steward.ts';
import { hasDelirium, writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';
import { expect, test, withApp } from '../app/app-fixture.ts';
import { effortOf } from '../app/effort.ts';
import { joinWith } from '../app/short-join.ts';
import { openDetails } from '../result-details.ts';

const title = 'Delirium';
const partners = ['birch', 'cedar'];

let folder = '';
const at = (...names: readonly string[]): string => join(folder, ...names);
const stopped = new AbortController();
test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'pad-join-'));
});
test.afterAll(() => {
  stopped.abort();
  rmSync(folder, { recursive: true, force: true });
});

/** Gives each hospital a file of 60 letters, which the partners register. Their question is a second one about stored letters. */
async function prepareLetters(): Promise<void> {
  writeUnlabelledLetters(at('letters.csv'), 180);
  const [, ...letters] = readFileSync(at('letters.csv'), 'utf8').split('\n');
  for (const [place, name] of ['ash', ...partners].entries()) {
    const rows = letters.slice(60 * place, 60 * place + 60).map((row) => `${row},${hasDelirium(row) ? 'yes' : 'no'}`);
    writeFileSync(at(`${name}.csv`), ['patient_id,letter,delirium', ...rows].join('\n'));
  }
  for (const name of partners) {
    const data = await openStewardData(at(name));
    for (const record of [{ ...pilotStudy, title }, pilotApproval]) data.records.add(record, Date.now());
    const answers = questionAnswers({
      task: {
        task: 'classification',
        dataset: 'letters',
        title: 'Letters',
        noun: 'letter',
        description: '',
        licence: '',
      },
      fields: {
        columns: { patient_id: 'person', letter: 'text' },
        toLabel: toLabelSchema.parse({ labels: ['a', 'b'] }),
      },
    });
    const path = at(`${name}.csv`);
    await importFile(data, path, answers);
    const question = { title, task: 'classification', column: 'delirium' } as const;
    const { dataset } = await askQuestion(new DatasetTable(data, 'letters', Date.now), question, { path }, Date.now());
    for (const consent of data.records.consentsOf('letters'))
      data.records.add({ ...consent, id: 'second-question', dataset }, Date.now());
    data.close();
  }
}

test('a hospital joins an unattested study with pads in at most 13 clicks, including the members’ code', async () => {
  const passphraseFile = writePassphrase(folder);
  const cloister = async (party: string, line: string): Promise<string> => {
    const env = { ...process.env, CLOISTER_HOME: at(party), CLOISTER_PASSPHRASE_FILE: passphraseFile };
    const args = [builtProgram('cloister'), ...line.split(' ')];
    return (await promisify(execFile)(process.execPath, args, { cwd: folder, env, signal: stopped.signal })).stdout;
  };
  await prepareLetters();
  const address = `127.0.0.1:${await freePort()}`;
  const made = await cloister(
    'office',
    `study real --title ${title} --office Northfield --purpose Triage --hospitals ash,${partners.join()} --recommended ` +
      `--task classification --labels no,yes --adapter head --expected-rows 100 --channel pad --server ws://${address} --unattested --no-differential-privacy --json`,
  );
  const { termsHash } = JSON.parse(made);
  await cloister('office', 'pad issue real drive');
  const book = globSync(at('drive/delirium-for-ash/pads/*')).join();
  const unused = await readPadBookStatus(book);
  const others = Promise.allSettled([
    cloister('server', `serve drive/delirium-operator --listen ${address}`),
    ...partners.map(
      async (name) =>
        await cloister(
          name,
          `join drive/delirium-for-${name} --approve ${termsHash} --dataset delirium --sign Steward --trust-office --threads 1`,
        ),
    ),
  ]);

  await withApp(async (app) => {
    const { page } = app;
    const { clicks } = await effortOf('import, join and confirm the code', page, async () => {
      await joinWith(app, at('drive/delirium-for-ash/ash.cloister-study'), at('ash.csv'), false);
      await page.getByText('Each of the other hospitals has read me this same code.').click();
      await page.getByRole('button', { name: 'Confirm code' }).click();
    });
    expect(clicks).toBeLessThanOrEqual(13);
    await openDetails(page, 180_000);
    await expect(page.getByText(/^Pooled test results$/).first()).toBeVisible();
  });
  expect((await readPadBookStatus(book)).left).not.toEqual(unused.left);
  stopped.abort();
  await others;
});
