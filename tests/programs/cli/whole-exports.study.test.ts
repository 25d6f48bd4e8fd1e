// An OMOP export in parts and letters embedded in XML arrive whole, through `train`, `import` and the wizard's import service.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createDataService } from '../../../src-enclave/programs/desktop/data/data-service.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import type { ImportAnswer } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { lines, write } from '../../data/readers/reading.ts';
import { runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { modelsInTest, passphrase, prepareStore, questionAnswers, writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { fakeContext } from './support/fake-context.ts';
import { cacheAssertions } from '../../support/cached-assertions.ts';

cacheAssertions();

const omop = join(import.meta.dirname, '../../fixtures/omop-in-parts');

/** Writes 60 letters. Their type and the phone number in each can only be learned from the decoded text. */
function writeFhir(folder: string): string {
  const resources = Array.from({ length: 60 }, (_, bed) => {
    const type = bed % 2 === 0 ? 'fall' : 'fever';
    const rtf = String.raw`{\rtf1\ansi Bed ${bed} had a ${type} last night.\par Call 0171 555 01${10 + bed}.}`;
    const attachment = { contentType: 'application/xml', data: btoa(`<letter><body>${btoa(rtf)}</body></letter>`) };
    return { resourceType: 'DocumentReference', id: `d${bed}`, type: { text: type }, content: [{ attachment }] };
  });
  return write(folder, 'DocumentReference.ndjson', lines(...resources));
}

describe.each([
  { name: 'OMOP in parts', make: () => omop, text: 'note_text', label: 'note_title', findings: 0, shown: 'has asthma' },
  { name: 'RTF in XML in FHIR', make: writeFhir, text: 'text', label: 'type', findings: 60, shown: 'had a fall' },
])('$name', ({ make, text, label, findings, shown }) => {
  const columns: ImportAnswer<'fields'>['columns'] = { [text]: 'text', [label]: 'answer' };
  const answers = questionAnswers({
    task: { task: 'classification', dataset: 'notes', title: 'Notes', noun: 'note', description: '', licence: '' },
    fields: { columns },
    permission: { when: 'later' },
  });

  it('is trained on', async () => {
    const folder = temporaryFolder();
    await writeTinyModel(join(folder, 'tiny'));
    const flags = `--task classification --text ${text} --label ${label} --model tiny --adapter head --split 50/25/25 --threads 1 --engine onnx`;
    const end = await runHere(['train', '--data', make(folder), ...flags.split(' ')], folder);
    const {
      train = 0,
      validation = 0,
      test = 0,
    } = end.events.find((event) => event.kind === 'started')?.plan.data ?? {};
    expect([train + validation + test, resultOf(end).test?.examples]).toEqual([60, test]);
  });

  it('is imported', async () => {
    const folder = temporaryFolder();
    prepareStore(join(folder, 'home'));
    writeFileSync(join(folder, 'answers.json'), JSON.stringify(answers));
    const context = fakeContext({
      dataRoot: join(folder, 'home'),
      environment: { CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) },
      nowMs: Date.now(),
    });
    await runProgram(['import', make(folder), '--answers', join(folder, 'answers.json'), '--json'], context);
    expect(context.stdout.objects.at(-1)).toMatchObject({ card: { source: { rows: 60 }, identifiers: { findings } } });
  });

  it('is read by the wizard', async () => {
    const folder = temporaryFolder();
    prepareStore(join(folder, 'home'));
    let latest: unknown = null;
    const service = createDataService({
      dataRoot: join(folder, 'home'),
      keystore: noKeystore,
      emit: (call, view) => {
        if (call === 'imports.changed') latest = view;
      },
      nowMs: Date.now,
      paths: [folder, omop],
      ...modelsInTest,
      onTestRunImported: () => {},
    });
    onTestFinished(async () => await service.end());
    const { vault, imports } = service.handlers;
    await vault.unlock({ passphrase });
    const { id } = await imports.begin({ path: make(folder), isOwned: false });
    expect(JSON.stringify(await imports.preview({ id, columns }))).toContain(shown);
    await imports.answer({ id, answers: { task: answers.task, fields: answers.fields, minimise: answers.minimise } });
    await expect.poll(() => latest).toMatchObject({ facts: { reading: { rows: 60 } } });
  });
});
