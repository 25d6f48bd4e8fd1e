import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { evidenceFolder } from '../../../src-enclave/programs/hospital/hospital-folder.ts';
import { createStudyService } from '../../../src-enclave/programs/desktop/studies/study-service.ts';
import { jobOfStudy } from '../../../src-enclave/workflows/runs/study-job.ts';
import { studyFolder, studyIdOf } from '../../../src-enclave/workflows/runs/study-folder.ts';
import { readInvitation } from '../../../src-enclave/security/channel/invitation.ts';
import { makeStudyOnDisk } from '../../support/federation/study-on-disk.ts';
import { emptyRecords } from '../../support/local-records.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { simulatedBook } from '../../../src-enclave/data/registry/member-book.ts';

const nobody = async () => await Promise.reject(new TypeError('nothing is opened here'));
const serviceOf = (dataRoot: string) =>
  createStudyService({
    dataRoot,
    openDataset: nobody,
    folderKey: async () => null,
    padFolder: nobody,
    storedBook: () => simulatedBook(dataRoot, 'ash'),
    records: emptyRecords(),
    nowMs: () => 0,
  }).handlers;

it('leaves nothing behind where evidence cannot be saved', async () => {
  const [dataRoot, target] = [temporaryFolder(), temporaryFolder()];
  const service = serviceOf(dataRoot);
  const evidence = join(studyFolder(dataRoot, 'small-ash-00000000'), evidenceFolder);
  mkdirSync(evidence, { recursive: true });
  writeFileSync(join(evidence, 'accepted.json'), 'half a rec');
  await expect(service.saveEvidence({ id: 'small-ash-00000000', folder: target })).rejects.toMatchObject({
    code: 'study-invalid',
  });
  expect(readdirSync(target)).toEqual([]);
});

it.each(['agreement.json', 'left.json', 'invitation.cloister-study'])(
  'lists a study whose %s is damaged separately, and repairs it from its invitation',
  async (name) => {
    const { folder, invite } = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'] });
    const dataRoot = temporaryFolder();
    const service = serviceOf(dataRoot);
    const open = async (hospital: string) => {
      const file = join(folder, `${hospital}.cloister-study`);
      writeFileSync(file, invite(hospital, 'ws://127.0.0.1:1', new Date('2099-01-01')));
      return await service.open({ path: file });
    };
    const [ash, birch] = [await open('ash'), await open('birch')];
    writeFileSync(join(studyFolder(dataRoot, ash.id), name), '{"schema":1,"at');
    expect(await service.list()).toEqual({ studies: [birch], damaged: [ash.id] });
    expect(await open('ash')).toEqual(ash);
    expect(await service.list()).toEqual({ studies: [ash, birch], damaged: [] });
  },
);

it('says that the app cannot join a study of attested hospitals, and keeps nothing of it', async () => {
  const { folder, invite } = await makeStudyOnDisk(temporaryFolder(), { isSimulated: false, attestsHospitals: true });
  const [service, path] = [serviceOf(temporaryFolder()), join(folder, 'ash.cloister-study')];
  writeFileSync(path, invite('ash', 'ws://127.0.0.1:1'));
  await expect(service.open({ path })).rejects.toMatchObject({ code: 'machine-refused' });
  expect(await service.list()).toEqual({ studies: [], damaged: [] });
});

it('lets the user map the file’s labels to those of the study if they are spelt differently', async () => {
  const { folder, invite } = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'] });
  const dataRoot = temporaryFolder();
  const service = serviceOf(dataRoot);
  const invitation = join(folder, 'ash.cloister-study');
  writeFileSync(invitation, invite('ash', 'ws://127.0.0.1:1', new Date('2099-01-01')));
  const { id, termsHash } = await service.open({ path: invitation });
  const path = join(folder, 'own.csv');
  const rows = Array.from(
    { length: 40 },
    (_, row) => `a question of many words ${row},an answer,${row % 2 ? 'TRUE' : 'no'}`,
  );
  writeFileSync(path, ['first,second,same', ...rows, 'without,label,'].join('\n'));
  const columns = { text: 'first', pair: 'second', label: 'same', answer: null };
  expect(await service.labels({ id, path, columns })).toEqual({ labels: ['TRUE', 'no'], others: 0 });
  // Texts are counted, not shown.
  expect(await service.labels({ id, path, columns: { ...columns, text: 'same', label: 'first' } })).toEqual({
    labels: [],
    others: 40,
  });
  const agree = async (labelMap: Record<string, string>, epsilon?: number) =>
    await service.agree({ id, termsHash, data: { path, isOwned: false, columns }, labelMap, padBook: null, epsilon });
  await expect(agree({})).rejects.toMatchObject({ code: 'label-unknown' });
  expect(await agree({ no: 'false' })).toMatchObject({ agreement: { trainRows: 32 }, hidingEpsilon: null });
  expect(await jobOfStudy({ dataRoot, study: id, threads: 1 })).toMatchObject({ data: { labelMap: { no: 'false' } } });
  expect(await agree({ no: 'false' }, 2)).toMatchObject({ agreement: { epsilon: 2 }, hidingEpsilon: 2 });
});

it('joins with a file whose texts are only numbers only after the reading is confirmed', async () => {
  const { folder, invite } = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'] });
  const dataRoot = temporaryFolder();
  const service = serviceOf(dataRoot);
  const [invitation, path] = [join(folder, 'ash.cloister-study'), join(folder, 'data.csv')];
  writeFileSync(invitation, invite('ash', 'ws://127.0.0.1:1', new Date('2099-01-01')));
  const { id, termsHash } = await service.open({ path: invitation });
  const columns = { text: 'pid', pair: 'faq', label: 'entails', answer: null };
  writeFileSync(
    path,
    ['pid,faq,entails', ...Array.from({ length: 40 }, (_, row) => `${row},Why?,${row % 2 === 0}`)].join('\n'),
  );
  const asked = { id, termsHash, data: { path, isOwned: false, columns }, padBook: null };
  await expect(service.agree(asked)).rejects.toMatchObject({ code: 'data-invalid' });
  expect(await service.agree({ ...asked, confirmsReading: true })).toMatchObject({ agreement: { trainRows: 32 } });
  expect(await jobOfStudy({ dataRoot, study: id, threads: 1 })).toMatchObject({ data: { confirmReading: true } });
});

it('finds the folders of earlier releases, and never deletes one that join has used', async () => {
  const { folder, invite } = await makeStudyOnDisk(temporaryFolder());
  const [path, text] = [join(folder, 'ash.cloister-study'), invite('ash', 'ws://127.0.0.1:1')];
  writeFileSync(path, text);
  const checked = readInvitation(Buffer.from(text));
  const [short, long] = ['small-ash', `small-ash-${checked.termsHash.slice(0, 8)}`];
  const homeWith = (admittedAtMs: Record<string, number>, termsHash = checked.termsHash): string => {
    const home = temporaryFolder();
    for (const [id, atMs] of Object.entries(admittedAtMs)) {
      mkdirSync(studyFolder(home, id), { recursive: true });
      writeFileSync(join(studyFolder(home, id), 'study.json'), JSON.stringify({ termsHash }));
      const event = { atMs, kind: 'announced', round: 1, rounds: 5, quorum: 2, deadline: null };
      writeFileSync(join(studyFolder(home, id), 'events.jsonl'), JSON.stringify(event));
    }
    return home;
  };
  expect(await studyIdOf(homeWith({ [long]: 1 }), checked)).toBe(long);
  expect(await studyIdOf(homeWith({ [short]: 1 }, 'other terms'), checked)).toBe(long);
  expect(await studyIdOf(homeWith({ [short]: 1, [long]: 2 }), checked)).toBe(long);
  expect(await studyIdOf(homeWith({ [short]: 2, [long]: 1 }), checked)).toBe(short);
  const home = homeWith({ [short]: 1 });
  expect(await serviceOf(home).open({ path })).toMatchObject({ id: short });
  await serviceOf(home).remove({ id: short });
  expect(readdirSync(studyFolder(home, short))).toEqual(['events.jsonl', 'study.json']);
});
