// With `--patient-level`, every command gives the result that it gives for a file in which each patient's notes are already joined.

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { loadAdapter } from '../../api/index.js';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { termRows } from '../../src-enclave/common/schemas/study/term-rows.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { patientTables } from '../support/patient-notes.ts';
import { openSite } from '../support/provenance-site.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { wordsOf } from '../support/command-words.ts';

const { notes, joined } = patientTables(40);
const columns = '--text note --label ward --person patient --split 50/20/30 --threads 1';
const training = `--task classification --model ./tiny ${columns}`;

async function place() {
  const site = await openSite();
  writeFileSync(site.at('notes.csv'), notes);
  writeFileSync(site.at('joined.csv'), joined);
  return {
    ...site,
    run: (line: string) => site.succeeds(...wordsOf(line)),
    refusal: async (line: string) => (await site.cloister(...wordsOf(line))).text,
  };
}

const weightsIn = (folder: string): string => readFileSync(`${folder}/adapter_model.safetensors`, 'base64');

const simulation = 'simulate --hospitals 2 --rounds 1 --no-local';

async function expectSameAsJoined(command: string): Promise<void> {
  const { run, at, read } = await place();
  await run(`${command} ${training} --data notes.csv --patient-level --out patients`);
  await run(`${command} ${training} --data joined.csv --out joined`);
  expect(weightsIn(at('patients/adapter'))).toBe(weightsIn(at('joined/adapter')));
  // Released loaders refuse schema 3, and would otherwise predict each note by itself.
  expect(JSON.parse(read('patients/adapter/cloister.json'))).toMatchObject({ schema: 3, patientLevel: true });
  expect(read('joined/adapter/cloister.json')).not.toContain('patientLevel');
}

it.each(['train --epochs 1'])(
  '%s learns the same adapter with --patient-level as from a file of joined notes',
  expectSameAsJoined,
);
it.each([simulation, `${simulation} --method split`])(
  '%s learns the same adapter with --patient-level as from a file of joined notes',
  { tags: ['release'] },
  expectSameAsJoined,
);

it('evaluates and predicts by patient, with the note of the passage', async () => {
  const { run, refusal, at, read, study, ...site } = await place();
  expect((await run(`train --adapter head ${training} --data notes.csv --out notes`)).text).toContain(
    'Add --patient-level.',
  );
  await run(`train --adapter head ${training} --data notes.csv --patient-level --out run`);
  const evaluated = await run('evaluate --adapter run --task classification --data notes.csv --text note --label ward');
  expect(evaluated.last).toMatchObject({ test: { examples: 12, accuracy: 1 } });
  expect(evaluated.text).not.toContain('split-differs');

  const filler = 'pain fever cough rash nausea. '.repeat(20);
  const own = [filler, `${filler}heart heart heart. ${filler}`, filler];
  const lines = ['patient,note,ward', `a,${own[0]},`, 'b,lung pain.,south', `a,${own[1]},North`, `a,${own[2]},north`];
  writeFileSync(at('new.csv'), lines.join('\n'));
  const predict = 'predict --adapter run --data new.csv --text note --label ward --overwrite --out out.csv';
  expect(await refusal(predict)).toContain('Choose the column with the patient ID');
  expect((await run(`${predict} --id patient`)).last).toMatchObject({ rows: 2 });
  expect(read('out.csv').trim().split(/\r?\n/)).toEqual([
    'row,id,label,p(north),p(south),passage,passage rows,true label,note',
    expect.stringMatching(/^1,a,north,.*heart heart heart.*,"3",North,/),
    expect.stringMatching(/^2,b,south,.*,lung pain\.,"2",south,/),
  ]);
  writeFileSync(at('new.csv'), [...lines, 'b,cough.,north'].join('\n'));
  expect(await refusal(`${predict} --id patient`)).toContain('Rows 2 and 5 of new.csv belong to the same patient');

  const model = await loadAdapter('run', { cwd: at(), env: { ...process.env, CLOISTER_HOME: at('home') }, threads: 1 });
  onTestFinished(() => model.close());
  expect(await model.predict([{ notes: own }, { notes: [] }])).toMatchObject([
    { label: 'north', passageNotes: [1] },
    { kind: 'empty' },
  ]);

  expect((await site.exported('run')).card).toContain('joins a patient’s notes');
  for (const flag of ['like', 'validate']) {
    await study(flag, `--${flag}`, 'run');
    const terms = termsSchema.parse(JSON.parse(read(flag, 'study.json')));
    expect(JSON.stringify(termRows(terms))).toContain('terms.patientLevel');
  }
});

it('joins the notes of a registered dataset, with differential privacy and without withdrawn patients', async () => {
  const { run, unlock, at, read, ...site } = await place();
  const dataset = (await site.register('wards', notes)).join(' ');
  writeFileSync(at('keys.txt'), 'p0\n');
  await run(`consent withdraw --keys keys.txt --yes ${unlock.join(' ')}`);
  const { text } = await run(
    `train --model ./tiny --threads 1 ${dataset} --patient-level --epsilon 8 --epochs 1 --out run`,
  );
  expect(text).toContain('(rows: 117, patients: 39)');
  expect(JSON.parse(read('run/plan.json'))).toMatchObject({ recipe: { patientLevel: true }, privacy: { epsilon: 8 } });
  expect((await run(`evaluate --adapter run ${dataset} --part all`)).last).toMatchObject({ test: { examples: 39 } });
});

it('gives the results of the joined file in a study with secure aggregation', { tags: ['release'] }, async () => {
  const { at, model } = await place();
  const pooled = async (file: string, ...flags: string[]) => {
    const own = wordsOf(`--data ${at(file)} ${columns}`);
    const study = `--task classification --labels north,south --model ${model} --licence MIT --adapter head --secure-aggregation --together steps --results pooled`;
    const { view } = await runStudyHere({
      folder: temporaryFolder(),
      study: [...wordsOf(study), ...flags],
      hospitals: { ash: own, birch: own, cedar: own },
    });
    return view.counts?.[0]?.pooled?.model;
  };
  const byPatient = await pooled('notes.csv', '--patient-level');
  expect(byPatient).toMatchObject({ examples: 36, accuracy: 1 });
  expect(byPatient).toEqual(await pooled('joined.csv'));
});
