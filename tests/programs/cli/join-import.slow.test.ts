// `cloister join` and `cloister import` without JSON. No server runs: a join counts as done when it is about to confine its relay.

import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import type { HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { importForStudy } from '../../../src-enclave/programs/cli/data/import-for-study.ts';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import type { Prompter } from '../../../src-enclave/programs/cli/prompter.ts';
import { joinedStudy } from '../../../src-enclave/programs/cli/study/joined-study.ts';
import { wordsOf } from '../../support/command-words.ts';
import { openStewardData, passphrase, prepareStore, writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { fakeContext } from './support/fake-context.ts';

const approval = '--committee NREC --reference 26/1 --valid-until 2088-12-31 --legal-basis gdpr-research';
const joined = 'ready to connect';

async function hospital() {
  const folder = temporaryFolder();
  const [dataRoot, letters] = [join(folder, 'home'), join(folder, 'letters.csv')];
  prepareStore(dataRoot);
  const rows = Array.from(
    { length: 60 },
    (_, at) => `p${at},Day ${at} showed ${at % 2 ? 'a clot,yes' : 'nothing,no'},${at < 6 ? 'no' : 'yes'}`,
  );
  writeFileSync(letters, `${['patient_id,letter,thrombosis,consent', ...rows].join('\n')}\n`);
  const model = await writeTinyModel(join(folder, 'tiny'));
  const environment = { CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) };
  const run = async (line: string) => {
    const context = fakeContext({ dataRoot, environment, nowMs: Date.now() });
    const confineRelay = () => Promise.reject(new Failure('cancelled', joined));
    await runProgram(wordsOf(line), { ...context, confineRelay });
    return context.stdout.text + context.stderr.text;
  };
  const invite = async (name: string, flags: string) => {
    const how = `--model ${model} --licence none --max-tokens 16 --task classification --labels no,yes --plain-office-key`;
    const where = '--hospitals ash,birch,cedar --server ws://127.0.0.1:7443 --unattested --no-differential-privacy';
    const made = await run(`study ${join(folder, name)} --office Office ${flags} ${how} ${where}`);
    const file = join(folder, name, 'send/ash.cloister-study');
    const hash = /Hash of the terms +(\w+)/.exec(made)?.[1];
    expect(hash, made).toBeDefined();
    return { file, join: `join ${file} --engine onnx --approve ${hash}` };
  };
  const stored = async <Result>(read: (data: HospitalData) => Result | Promise<Result>): Promise<Result> => {
    const data = await openStewardData(dataRoot);
    try {
      return await read(data);
    } finally {
      data.close();
    }
  };
  return { dataRoot, letters, run, invite, stored };
}

it('imports once, refuses a changed file, and joins further studies only with an approval that the steward names', async () => {
  const { letters, run, invite, stored } = await hospital();
  const first = await invite('first', '--title Thrombosis --purpose Clots --commercial no');
  expect(await run(`join ${first.file} --data missing.csv`)).toContain('To approve these terms');
  expect(await run(`${first.join} --data ${letters}`)).toMatch(
    /--accept-consent.*--committee NAME, --reference NUMBER, --valid-until DATE, --legal-basis .*, --sign STEWARD/,
  );
  expect(await stored(async (data) => [data.records.list('study'), await data.imports.list()])).toEqual([[], []]);

  const command = `${first.join} --data ${letters} --dataset letters ${approval} --permitted-use DUO:0000006,DUO:0000046 --sign Ada`;
  expect(await run(`${command} --accept-consent`)).toMatch(/dataset letters \(54 rows\)[^]*ready to connect/);
  expect(await run(command)).toMatch(/is unchanged[^]*ready to connect/);
  expect(await run(`${command} --split 60/20/20`)).toContain('The dataset letters exists');
  appendFileSync(letters, 'p99,A later letter,no,yes\n');
  expect(await run(command)).toContain('The dataset letters exists');
  await stored(({ datasets, records }) => {
    expect(datasets.versionsOf('letters')).toHaveLength(1);
    expect(records.list('study')).toMatchObject([
      { title: 'Thrombosis', sponsor: 'Office', uses: { isCommercial: false } },
    ]);
    expect(records.list('consent')).toMatchObject([{ hospital: 'ash', signatures: [{ name: 'Ada' }] }]);
  });

  const second = `${(await invite('second', '--title Thrombosis --purpose Bleeding')).join} --dataset letters --sign Bo`;
  expect(await run(second)).toMatch(/--reference NUMBER.*--commercial yes\|no.*is enough: “26\/1”/);
  expect(await run(`${second} --reference 26/1 --commercial yes`)).toContain('No permission was recorded');
  expect(await run(`${second} --reference 26/1 --commercial no`)).toMatch(/ethics approval 26\/1[^]*ready to connect/);
  await stored(({ records }) => records.withdrawConsent(records.list('consent').at(-1)?.id ?? '', Date.now()));
  expect(await run(`${second} ${approval}`)).toContain('--sign cannot renew it');

  const sold = `${(await invite('sold', '--title Thrombosis --purpose Clots --commercial yes')).join} --dataset letters --sign Bo ${approval}`;
  expect(await run(sold)).toContain('No permission was recorded');
  expect(await run(`${sold} --commercial no`)).toContain('terms state another use');
  expect(await run(`${sold} --study thrombosis`)).toContain('terms state a commercial use');
  expect(await run(`${sold} --opt-out-list ${letters}`)).toContain('--opt-out-list applies only');
  expect(await stored(({ records }) => records.list('study').length)).toBe(2);
});

it('asks a terminal for what the invitation does not say, and for the passphrase only once', async () => {
  const { dataRoot, letters, invite, stored } = await hospital();
  const { file } = await invite('first', '--title Thrombosis --purpose Clots --research health --commercial no');
  const context = fakeContext({ dataRoot, nowMs: Date.now() });
  const typed: string[] = [];
  const prompter: Prompter = {
    select: async (message, choices, given) =>
      message === 'Legal basis' ? 'gdpr-consent' : (given ?? choices[0]?.value ?? ''),
    input: async (message, given) => {
      if (given === undefined) typed.push(message);
      return given ?? (message === 'Valid until' ? '2088-12-31' : 'Typed');
    },
    confirm: async () => true,
    secret: async () => passphrase,
  };
  const { checked } = await joinedStudy(file, {}, context);
  const imported = await importForStudy(checked, createInvocation('join', { data: letters }, false, context), prompter);
  expect(imported).toEqual({ dataset: 'thrombosis', typedPassphrase: passphrase });
  expect(typed).toEqual([
    'Ethics committee',
    'Reference number of its approval',
    'Valid until',
    'Type your name to sign',
  ]);
  expect(await stored(({ records }) => records.list('consent'))).toMatchObject([
    { dataset: 'thrombosis', lawfulBasis: 'gdpr-consent', validUntil: '2088-12-31' },
  ]);
});

it('imports with flags, and extends that permission to a study of the same title', async () => {
  const { letters, run, invite, stored } = await hospital();
  expect(await run(`import ${letters} --project Thrombosis`)).toMatch(
    /--label.*--sponsor NAME, --purpose TEXT, --committee NAME.*--hospital NAME.*--sign STEWARD/,
  );
  const signed = `import ${letters} --label thrombosis --accept-consent --sign Ada`;
  expect(await run(`${signed} ${approval}`)).toContain('--project TITLE');
  const project = `--project Thrombosis --sponsor North --purpose Clots --hospital North ${approval}`;
  expect(await run(`${signed} ${project.replace('2088', '2001')}`)).toContain('must not be in the past');
  expect(await run(`${signed} --split 50/0/50 ${project}`)).toContain('is ready under the name letters');
  expect(await run(signed)).toContain('is registered under the name letters-2');
  expect(await stored(({ datasets }) => datasets.find('letters', null)?.card.rows)).toEqual({
    train: 27,
    validation: 0,
    test: 27,
  });
  const study = await invite('first', '--title Thrombosis --purpose Other');
  expect(await run(`${study.join} --dataset letters --sign Bo`)).toMatch(/Signed a permission[^]*ready to connect/);
  // A file that is imported for a recorded project gets a permission for the terms too.
  const said = await run(`${study.join} --data ${letters} --accept-consent --legal-basis gdpr-research --sign Bo`);
  expect(said).toMatch(/Signed a permission for these terms under ethics approval 26\/1[^]*ready to connect/);
});
