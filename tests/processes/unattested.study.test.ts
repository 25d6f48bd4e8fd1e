// Whole studies on an unattested server, with real hospitals. The server is the project's own, and it is made to lie by changing its
// messages inside the channel. Everything that the hospitals send is recorded as the server would read it.

import { generateKeyPairSync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { membershipOf } from '../../src-enclave/security/channel/membership.ts';
import { DisclosureGate } from '../../src-enclave/programs/hospital/disclosure-gate.ts';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import { sumTensor, fixedPointOf } from '../../src-enclave/federation/shared/sum-tensor.ts';
import { decodeFrame, encodeFrame, type FederationFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import type { Members } from '../../src-enclave/common/wire/masked-steps.ts';
import type { SumQuestion } from '../../src-enclave/common/wire/secure-sum.ts';
import { hasUnattestedServer } from '../../src-enclave/data/registry/run-traces.ts';
import { StepMasks } from '../../src-enclave/security/secagg/step-masks.ts';
import { acting, openRecordedStudy, recordStudy } from '../support/federation/recorded-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { wardNotes } from '../support/ward-notes.ts';

const hospitals = ['ash', 'birch', 'cedar', 'elm'];
const unattested = `--unattested --hospitals ${hospitals.join(',')} --max-tokens 16`;
const modes = {
  linear: '--adapter head',
  steps: '--learning-rate 0.01 --rounds 1',
  rounds: '--together rounds --rounds 2',
};
const studyOf = (flags: string) => ({
  folder: temporaryFolder(),
  flags: `${unattested} ${flags}`,
  rowsOf: (name: string) => wardNotes(name, 40),
});

/** Returns the frames that a hospital receives in place of one that the server sent. */
type Lie = (frame: FederationFrame, to: string) => FederationFrame | readonly FederationFrame[];

async function withLyingServer(mode: keyof typeof modes, lie: Lie) {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with the object that its replacement was called on.
  const { guard } = DisclosureGate.prototype;
  const spy = vi.spyOn(DisclosureGate.prototype, 'guard').mockImplementation(function (this: DisclosureGate, honest) {
    const to = expectDefined(acting.getStore(), 'hospital');
    const queued: FederationFrame[] = [];
    return guard.call(this, {
      send: async (frame, use) => await honest.send(frame, use),
      receive: async (signal) => {
        if (queued.length === 0) queued.push(...[lie(decodeFrame(await honest.receive(signal)), to)].flat());
        const { message, tensors } = expectDefined(queued.shift(), 'frame');
        return encodeFrame(message, tensors);
      },
      close: () => honest.close(),
    });
  });
  onTestFinished(() => spy.mockRestore());
  const study = await openRecordedStudy(studyOf(modes[mode]));
  const ends = hospitals.map(
    async (hospital) =>
      await study.join(hospital).then(
        () => null,
        (error: unknown) => error,
      ),
  );
  onTestFinished(async () => {
    study.stop.abort();
    await Promise.all(ends);
  });
  const sentBy = (hospital: string): FederationFrame[] =>
    study.sent.flatMap((one) => (one.hospital === hospital ? [decodeFrame(one.frame)] : []));
  return { ends, sentBy };
}

const refusal = (reason: string): unknown =>
  expect.objectContaining({ code: 'contribution-refused', message: expect.stringContaining(reason) as unknown });
const withNumbers = (frames: readonly FederationFrame[]) => frames.filter(({ tensors }) => tensors !== null);
const answers = (frames: readonly FederationFrame[], kind: SumQuestion['kind']) =>
  frames.flatMap(({ message }) => (message.kind === 'sum-answer' && message.answer.kind === kind ? [message] : []));
const zeroed = (tensors: NamedTensors): NamedTensors =>
  new Map([...tensors].map(([name, { shape, values }]) => [name, { shape, values: new Float32Array(values.length) }]));

it.each([
  `${modes.linear} --feasibility --results pooled`,
  modes.rounds,
  '--epsilon 8 --minimum 3 --epochs 1 --rounds 1',
])(
  'an honest server completes the study with %s, and cannot read any single hospital’s contribution',
  async (flags) => {
    const study = studyOf(flags);
    const { hospitals: parts, officeNews } = await recordStudy(study);
    for (const { logged, events } of parts.values()) {
      expect(logged.map(({ protection }) => protection)).toContain('secure-sum');
      expect(
        logged.filter(({ readers, minContributors }) => readers.includes('server') && minContributors < 3),
      ).toEqual([]);
      expect(events.find(({ kind }) => kind === 'verified')).toMatchObject({ proof: { class: 'unattested' } });
    }
    const saved = officeNews.flatMap((news) => (news.kind === 'saved' ? news.folder : [])).at(-1) ?? '';
    expect(saved).not.toContain('SIMULATED');
    expect(readFileSync(join(saved, 'README.md'), 'utf8')).toMatch(
      /The server was not attested\. Its operator[^]*on a server that was not attested/,
    );
    expect(readFileSync(join(saved, '../report.html'), 'utf8')).toContain('The server was not attested. Its operator');
    const use = {
      run: 'wards',
      study: 'wards',
      kind: 'join',
      folder: join(study.folder, 'ash'),
      hasEnded: true,
      hasOwnAccount: false,
    } as const;
    expect(await hasUnattestedServer(use)).toBe(true);
  },
);

describe.each(['steps', 'linear'] as const)('in synchronous training (%s)', (mode) => {
  const listing =
    (change: (members: Members, to: string, termsHash: string) => Members): Lie =>
    ({ message, tensors }, to) => {
      if (message.kind === 'linear-question')
        return { message: { ...message, members: change(message.members, to, message.planHash) }, tensors };
      if (message.kind !== 'step' || message.sum === undefined) return { message, tensors };
      const sum = { ...message.sum, members: change(message.sum.members, to, message.planHash) };
      return { message: { ...message, sum }, tensors };
    };
  const invented = (id: string, termsHash: string): Members[number] => {
    const membership = membershipOf(generateKeyPairSync('ed25519').privateKey, id);
    return { id, ...new StepMasks({ id, termsHash, membership }, 40).member };
  };

  it.each([
    [
      'gives each hospital a list without another live one',
      listing((members, to) => members.filter(({ id }) => id !== (to === 'elm' ? 'ash' : 'elm'))),
      'fewer hospitals than the terms require',
    ],
    ['invents a member', listing((members, _, hash) => [...members, invented('fir', hash)]), 'not in the terms'],
    [
      'replaces the others’ keys',
      listing((members, to, hash) => members.map((one) => (one.id === to ? one : invented(one.id, hash)))),
      'does not belong to that hospital',
    ],
  ])('a server that %s gets no model update', async (_lie, lie, reason) => {
    const { ends, sentBy } = await withLyingServer(mode, lie);
    expect(await Promise.all(ends)).toEqual(hospitals.map(() => refusal(reason)));
    expect(withNumbers(hospitals.flatMap(sentBy))).toEqual([]);
  });
});

it.each([
  ['the same model', 1],
  ['a model of zeros', 0],
])('if the others are sent %s in a step, the share of the total that is unmasked is %i', async (_model, share) => {
  const parts = new Map<string, Uint32Array[]>(hospitals.map((hospital) => [hospital, []]));
  // oxlint-disable-next-line typescript/unbound-method -- It is called with the object that its replacement was called on.
  const { hide } = StepMasks.prototype;
  const spy = vi.spyOn(StepMasks.prototype, 'hide').mockImplementation(function (this: StepMasks, words, ...rest) {
    parts.get(acting.getStore() ?? '')?.push(words.slice());
    hide.call(this, words, ...rest);
  });
  onTestFinished(() => spy.mockRestore());
  const { sentBy } = await withLyingServer('steps', ({ message, tensors }, to) => {
    const isLie = share === 0 && message.kind === 'step' && !message.sum?.isCount && to !== 'ash';
    return { message, tensors: isLie && tensors ? zeroed(tensors) : tensors };
  });
  // The first sum counts the rows, and the second is the first gradient.
  const gradients = () =>
    hospitals.flatMap((one) => fixedPointOf(withNumbers(sentBy(one))[1]?.tensors?.get(sumTensor)) ?? []);
  await expect.poll(() => gradients().length).toBe(hospitals.length);
  const plain = [...parts.values()].map((own) => expectDefined(own[1], 'gradient'));
  const totalOf = (all: readonly Uint32Array[]): Uint32Array =>
    all.reduce((total, words) => total.map((word, at) => word + (words[at] ?? 0)));
  const seen = totalOf(gradients());
  const sharedWith = (words: Uint32Array): number => words.filter((word, at) => word === seen[at]).length / seen.length;
  expect(sharedWith(totalOf(plain))).toBeCloseTo(share, 2);
  // The total differs from the first hospital's gradient wherever that is not zero.
  expect(
    expectDefined(plain[0], 'gradient').filter((word, at) => word !== 0 && word === seen[at]).length / seen.length,
  ).toBeLessThan(0.01);
});

it('samples rows with a secret, so that the seed in the terms does not tell which rows a sum covers', async () => {
  const modelOf = async (): Promise<string | undefined> => {
    const { events } = expectDefined(
      (await recordStudy(studyOf(`${modes.steps} --epochs 1`))).hospitals.get('ash'),
      'ash',
    );
    // Each study installs its own recorder.
    vi.restoreAllMocks();
    return events.find((event) => event.kind === 'finished')?.adapterHash;
  };
  expect(await modelOf()).not.toBe(await modelOf());
});

it('stops every hospital when the server tries a second model on the rows of one step', async () => {
  const { ends, sentBy } = await withLyingServer('steps', ({ message, tensors }) => ({
    message: message.kind === 'step' ? { ...message, part: 0 } : message,
    tensors,
  }));
  expect(await Promise.all(ends)).toEqual(hospitals.map(() => refusal('step or stage that was already over')));
  // Each has sent its row count and one gradient.
  expect(hospitals.map((hospital) => withNumbers(sentBy(hospital)).length)).toEqual([2, 2, 2, 2]);
});

describe('in rounds', () => {
  const asking =
    (change: (question: SumQuestion, to: string) => SumQuestion | SumQuestion[]): Lie =>
    ({ message, tensors }, to) =>
      message.kind === 'sum-question'
        ? [change(message.question, to)].flat().map((question) => ({ message: { ...message, question }, tensors }))
        : { message, tensors };
  const allBut = (to: string): string[] => hospitals.filter((id) => id !== (to === 'elm' ? 'ash' : 'elm'));

  it.each<[string, Lie, string]>([
    [
      'leaves a live hospital out',
      asking((asked, to) =>
        asked.kind === 'shares'
          ? { ...asked, ring: allBut(to), neighbours: asked.neighbours.filter(({ id }) => allBut(to).includes(id)) }
          : asked,
      ),
      'fewer than 4 hospitals',
    ],
    [
      'invents a member',
      asking((asked) => (asked.kind === 'shares' ? { ...asked, ring: [...asked.ring, 'fir'] } : asked)),
      'not in the terms',
    ],
    [
      'reports a hospital as missing after it has sent its part',
      asking((asked, to) => (asked.kind === 'open' ? { ...asked, counted: allBut(to), agreed: allBut(to) } : asked)),
      'fewer than 4 hospitals',
    ],
    [
      'sends one hospital another model',
      ({ message, tensors }, to) =>
        message.kind === 'announce' && tensors && to === 'ash'
          ? { message: { ...message, adapterHash: adapterHash(zeroed(tensors)) }, tensors: zeroed(tensors) }
          : { message, tensors },
      'received a different request',
    ],
  ])('a server that %s gets no share with which to unmask', async (_lie, lie, reason) => {
    const { ends, sentBy } = await withLyingServer('rounds', lie);
    expect(await Promise.all(ends)).toEqual(hospitals.map(() => refusal(reason)));
    expect(answers(hospitals.flatMap(sentBy), 'open')).toEqual([]);
  });

  it('a server that asks for both kinds of shares gets only the first', async () => {
    const { ends, sentBy } = await withLyingServer(
      'rounds',
      asking((asked, to) => (asked.kind === 'open' ? [asked, { ...asked, counted: allBut(to) }] : asked)),
    );
    expect(await Promise.all(ends)).toEqual(hospitals.map(() => refusal('two conflicting requests')));
    expect(hospitals.map((hospital) => answers(sentBy(hospital), 'open').length)).toEqual([1, 1, 1, 1]);
  });

  it('a server that replays round 1 gets no second contribution to it', async () => {
    const firstRound = new Map<string, FederationFrame>();
    const { ends, sentBy } = await withLyingServer('rounds', (frame, to) => {
      const { message } = frame;
      if (message.kind === 'announce' && message.round === 1) firstRound.set(to, frame);
      if (message.kind !== 'sum-question' || message.round === 1) return frame;
      return [
        frame,
        expectDefined(firstRound.get(to), to),
        { ...frame, message: { ...message, round: 1, attempt: 9 } },
      ];
    });
    expect(await Promise.all(ends)).toEqual(hospitals.map(() => refusal('returned to an earlier round')));
    expect(hospitals.map((hospital) => answers(sentBy(hospital), 'masked').length)).toEqual([1, 1, 1, 1]);
  });
});

it('a real study on Flower sends no sums about words, and its model and a withdrawal name the kind of server', async () => {
  const study = {
    ...studyOf(''),
    isReal: true,
    flags: `--flower app.fab --secure-aggregation --hospitals ${hospitals.join()} ${modes.linear}`,
  };
  const { hospitals: parts } = await recordStudy(study);
  for (const { logged } of parts.values()) {
    const read = logged.filter(({ readers }) => readers.includes('server'));
    expect(new Set(read.map(({ kind, minContributors }) => `${kind} ${minContributors}`))).toEqual(
      new Set(['linear-sums 4', 'score-histograms 4']),
    );
  }
  const folder = join(study.folder, 'ash');
  expect(readFileSync(join(folder, 'adapter/cloister.json'), 'utf8')).toContain('"isUnattested": true');
  expect(
    await hasUnattestedServer({
      run: 'wards',
      study: 'wards',
      kind: 'join',
      folder,
      hasEnded: true,
      hasOwnAccount: false,
    }),
  ).toBe(true);
});
