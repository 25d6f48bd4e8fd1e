// A dishonest study office and a dishonest operator try to get two sums over the same patients that differ by one hospital. The hospitals,
// the servers and the stored records of sums are real, and all run in this process.

import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { ExactSum } from '../../../src-enclave/common/schemas/study/exact-sums.ts';
import type { HospitalEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { countFrameBody } from '../../../src-enclave/common/wire/count-messages.ts';
import { messageIn } from '../../../src-enclave/common/wire/federation-messages.ts';
import { readFrameHeader } from '../../../src-enclave/common/wire/tensor-frame.ts';
import { recordSum } from '../../../src-enclave/data/registry/record-sum.ts';
import { openRecordedStudy } from '../../support/federation/recorded-study.ts';
import { openStewardData } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { Arrivals } from '../../../src-enclave/common/base/message-queue.ts';
import type { OfficeOrder } from '../../../src-enclave/common/schemas/study/office.ts';

const everyone = ['ash', 'birch', 'cedar', 'elm'];
const others = everyone.slice(0, 3);

function rowsOf(hospital: string): string {
  const lines = Array.from({ length: 30 }, (_, row) => {
    const ward = row % 2 === 0 ? 'north' : 'south';
    return `${hospital}${row},${hospital} saw case ${row * 7919} in the ${ward} wing on day ${row},${ward}`;
  });
  return ['patient,note,ward', ...lines, ''].join('\n');
}

/** Returns the function that runs one study of hospitals whose stored data and identities outlast it. */
async function consortium() {
  const stores = new Map(
    await Promise.all(everyone.map(async (name) => [name, await openStewardData(temporaryFolder())] as const)),
  );
  onTestFinished(() => stores.forEach((store) => store.close()));
  const server = { address: '', policy: '', isSimulated: true };
  return async (title: string, flags: string, present: readonly string[]) => {
    const orders = new Arrivals<OfficeOrder>();
    const storedOf = (hospital: string) => {
      const seed = Buffer.alloc(32, hospital).toString('base64');
      const grant = { seed, officeKey: '', server, card: null, known: [], revocations: [] };
      const registry = {
        ...expectDefined(stores.get(hospital), 'store'),
        related: async () => await Promise.resolve([]),
      };
      const part = { dataset: 'wards', run: title, termsHash: title, study: title };
      return {
        member: { grant: async () => await Promise.resolve(grant), tell: async () => await Promise.resolve() },
        recordSum: async (sum: ExactSum) => {
          const conflict = await recordSum({ ...sum, ...part }, 'pilot', registry);
          // A repeated round would wait another minute for a blocked hospital, unless the office excuses it.
          if (conflict && sum.scope === 'updates' && flags.includes('--deadline'))
            orders.push({ kind: 'without', hospital: 'elm' });
          return conflict;
        },
      };
    };
    const about = { folder: temporaryFolder(), rowsOf, storedOf, confirmsLabels: true } as const;
    const study = await openRecordedStudy({ ...about, flags: `--secure-aggregation --max-tokens 16 ${flags}` });
    const [news, ...parts] = await Promise.all([study.follow(orders), ...present.map(study.join)]);
    const { view } = expectDefined(
      news.findLast((one) => one.kind === 'view'),
      'view',
    );
    return { view, parts: parts.map(([, part]) => part) };
  };
}

const refusalsIn = (events: readonly HospitalEvent[]) =>
  events.flatMap((event) => (event.kind === 'warning' && event.code === 'sum-not-exact' ? event : []));

const codesIn = ({ events }: { readonly events: readonly HospitalEvent[] }) =>
  refusalsIn(events).map(({ note }) => note?.code);

/** Returns the frames that carry values of the linear stage or of counts. */
const exactFramesIn = (frames: readonly Uint8Array[]) =>
  frames.filter((frame) => {
    const counts = countFrameBody(frame);
    return (
      (counts !== null || messageIn(frame)?.kind === 'linear-answer') && readFrameHeader(counts ?? frame)?.hasTensors
    );
  });

it('gives an office no exact sum without one hospital, and still repeats a study of the same hospitals', async () => {
  const run = await consortium();
  const flags = '--mode steps --rounds 1 --results pooled --no-words';
  const first = await run('one', `${flags} --hospitals ${everyone.join()}`, everyone);
  expect(first.parts.every(({ frames }) => exactFramesIn(frames).length > 0)).toBe(true);

  const { view, parts } = await run('two', `${flags} --hospitals ${others.join()}`, others);
  expect(view).toMatchObject({ state: 'finished', completed: [{ round: 1 }], counts: [{ state: 'too-few' }] });
  expect(view.record?.abandoned).toBeDefined();
  for (const part of parts) {
    expect(exactFramesIn(part.frames)).toEqual([]);
    expect(codesIn(part)).toContain('sum-sampled-members');
  }
  const messages = parts.flatMap(({ events }) => refusalsIn(events).map(({ message }) => message)).join('\n');
  expect(messages).toMatch(/“one”, whose members differ by elm.*declines the linear stage.*the same members/);
  expect(messages).toMatch(/withholds its counts/);

  const again = await run('three', `${flags} --hospitals ${everyone.join()}`, everyone);
  expect(again.parts.flatMap(codesIn)).toEqual([]);
  expect(again.view.counts).toMatchObject([{ state: 'done' }]);
});

it('gives an operator that blocks a hospital no exact sum, although the terms name the same hospitals', async () => {
  const run = await consortium();
  const flags = `--mode rounds --rounds 1 --no-words --hospitals ${everyone.join()}`;
  await run('one', flags, everyone);
  const { view, parts } = await run('two', `${flags} --deadline 2`, others);
  expect(view).toMatchObject({ state: 'finished', completed: [{ round: 1, hospitals: 3 }] });
  expect(parts.flatMap(codesIn)).toContain('sum-linear-members');
  for (const part of parts) {
    expect(exactFramesIn(part.frames)).toEqual([]);
    expect(codesIn(part)).toContain('sum-sampled-members');
    // The round was trained on all rows before its members were known, and then again on a sample.
    expect(part.events.filter((event) => event.kind === 'step' && event.step === 1)).toHaveLength(2);
    expect(part.events.filter(({ kind }) => kind === 'contributed')).toHaveLength(1);
  }
});
