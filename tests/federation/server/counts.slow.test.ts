// Adding up counts at the server of a study, with hospitals in this process.

import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HospitalConnection } from '../../../src-enclave/programs/hospital/hospital-connection.ts';
import { openOfficeLink } from '../../../src-enclave/programs/office/office-link.ts';
import { memoryTransport, type Transport } from '../../../src-enclave/security/channel/transport.ts';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { openJournal } from '../../../src-enclave/common/base/journal.ts';
import { takeCountPart, type CountEvent, type CountPart } from '../../../src-enclave/federation/counts/count-part.ts';
import { CountSum } from '../../../src-enclave/federation/counts/count-sum.ts';
import { readTestCounts, testCounts } from '../../../src-enclave/federation/counts/test-counts.ts';
import type { CountTerms } from '../../../src-enclave/common/schemas/study/count-terms.ts';
import type { OfficeOrder } from '../../../src-enclave/common/schemas/study/office.ts';
import { termRows } from '../../../src-enclave/common/schemas/study/term-rows.ts';
import {
  decodeCountFrame,
  encodeCountFrame,
  type CountMessage,
} from '../../../src-enclave/common/wire/count-messages.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import { binaryRows, countsOfRows, judged, madeUpRows } from '../../support/counted-rows.ts';
import { openGate } from '../../support/federation/open-gate.ts';
import { simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { invitationFor, newDevice, office, officeKey, openToyServer, studySecret, toyTerms } from './toy-study.ts';

const hospitals = ['ash', 'birch', 'cedar', 'elm'];
const validating: CountTerms = { results: 'by-hospital', given: { name: 'some' } };

/** @param lie Changes what the server says to a hospital. */
function study(counts: CountTerms, lie = (message: CountMessage, _hospital: string) => message) {
  const terms = toyTerms({ hospitals, counts: { ...counts, hidesSmallCounts: true }, mayAddHospitals: true });
  const folder = temporaryFolder();
  const stop = new AbortController();
  let server = openToyServer(folder, { terms });
  onTestFinished(() => {
    stop.abort();
    server.close();
  });
  const connect = async () => {
    const { client, server: end } = memoryTransport();
    server.serve(end).catch(() => {});
    return await Promise.resolve({ pipe: client, clockSkewMs: null });
  };
  const sent: { hospital: string; kind: string; words: number }[] = [];
  const topic = counts.given ? 'validation' : 'feasibility';
  async function add(hospital: string, rows: number, change: Partial<CountPart> = {}, onSend = (_kind: string) => {}) {
    const invitation = invitationFor(hospital, { terms });
    const part: CountPart = {
      invitation,
      topic,
      counts: counts.given
        ? countsOfRows(terms.recipe, madeUpRows(terms.recipe, rows, rows))
        : Uint32Array.of(rows, 2 * rows, rows, rows, 20, 10, 10),
      model: terms.initialAdapter,
      allowsIndividualResults: false,
      journal: await openJournal(folder, hospital),
      objection: async () => await Promise.resolve(null),
      ...change,
    };
    const watched = (transport: Transport): Transport => ({
      receive: async (signal) => {
        const frame = await transport.receive(signal);
        const { message, tensors } = decodeCountFrame(frame) ?? {};
        return message ? encodeCountFrame(lie(message, hospital), tensors) : frame;
      },
      close: transport.close,
      send: async (frame, use) => {
        const { message, tensors } = decodeCountFrame(frame) ?? {};
        const kind = message?.kind === 'answer' ? message.answer.kind : (message?.kind ?? '');
        const values = tensors?.get('sum')?.values ?? new Float32Array();
        sent.push({ hospital, kind, words: new Uint32Array(values.buffer).filter((word) => word !== 0).length });
        onSend(kind);
        await transport.send(frame, use);
      },
    });
    const link = { invitation, connect, device: newDevice(), clock: systemClock, openPad: null, lastPolicyVersion: 0 };
    const running = new HospitalConnection<CountEvent, unknown>({
      ...link,
      gate: openGate(invitation),
      reattestEveryMs: 3_600_000,
      takePart: (transport, signal) => takeCountPart(part, watched(transport), signal),
    }).run(stop.signal);
    for (;;) {
      const next = await running.next();
      if (next.done === true) return next.value;
    }
  }
  return {
    terms,
    sent,
    add,
    count: () => server.view().counts?.[0],
    status: () => server.status(),
    restart: () => {
      server.close();
      server = openToyServer(folder, { terms });
    },
    order: async (order: OfficeOrder) => {
      const own = { path: folder, terms, studySecret, office, officeKey, server: null, policy: null };
      const link = await openOfficeLink(
        own,
        { server: 'ws://memory:1', policy: simulatedPolicy },
        connect,
        stop.signal,
      );
      return await link.order(order).finally(link.close);
    },
  };
}

describe('the feasibility count', () => {
  it('waits for all hospitals unless the office excludes one, and holds the training until the office decides', async () => {
    const { add, count, status, order, sent, restart } = study({ feasibility: true });
    const added = [add('ash', 10), add('birch', 20)];
    await expect.poll(status).toBe('Counting rows: waiting for cedar and elm.');
    await expect(order({ kind: 'wait', until: new Date(0).toISOString() })).rejects.toThrow(/Too few hospitals/);
    added.push(add('cedar', 40));
    await order({ kind: 'without', hospital: 'elm' });
    await expect.poll(() => count()?.state).toBe('done');
    expect(sent.filter(({ words }) => words > 0).map(({ kind }) => kind)).toEqual(['masked', 'masked', 'masked']);
    restart();
    expect(count()).toMatchObject({ training: 'held', feasibility: { people: 70, test: { rows: 60 } } });
    await order({ kind: 'resume' });
    for (const heard of await Promise.all(added)) expect(heard).toMatchObject({ training: 'begun' });
  });

  it('reveals no sum of fewer than three hospitals, and lets the office cancel the study', async () => {
    const { add, count, order, sent } = study({ feasibility: true });
    const objection = async () => await Promise.resolve('Its permission has ended.');
    const added = [add('ash', 10), add('birch', 20), add('cedar', 40, { objection }), add('elm', 5, { counts: null })];
    await expect.poll(() => count()?.state).toBe('too-few');
    expect(new Set(sent.map(({ kind }) => kind))).toEqual(new Set(['offer']));
    expect(await order({ kind: 'end' })).toMatchObject({
      state: 'finished',
      sentence: expect.stringMatching(/has cancelled the study/),
    });
    for (const heard of await Promise.all(added)) expect(heard).toMatchObject({ training: 'called-off' });
  });
});

describe('test results', () => {
  it('have one positive label, however common it is at a hospital or in the sum', async () => {
    const { add, count, terms } = study(validating);
    const positives = [7, 57, 58, 59];
    const countsAt = (at: number) => countsOfRows(terms.recipe, binaryRows(positives[at] ?? 0, 60));
    await Promise.all(
      hospitals.map((name, at) => add(name, 60, { counts: countsAt(at), allowsIndividualResults: true })),
    );
    await expect.poll(() => count()?.byHospital.length).toBe(4);
    const label = terms.recipe.labels[1];
    expect(count()?.pooled?.model.finding).toMatchObject({ label, cases: 181 });
    expect(count()?.byHospital.map(({ pooled }) => pooled.model.finding)).toMatchObject(
      positives.map((cases) => ({ label, cases, found: cases - 6, falseAlarms: Math.min(2, 60 - cases) })),
    );
  });

  it('are abandoned at the office’s deadline if too few hospitals have connected', async () => {
    const { add, count, order, sent } = study(validating);
    const added = [add('ash', 10), add('birch', 20)];
    await expect.poll(() => count()?.awaited).toEqual(['cedar', 'elm']);
    await order({ kind: 'wait', until: new Date(Date.now() + 3000).toISOString() });
    for (const heard of await Promise.all(added)) expect(heard).toMatchObject({ state: 'too-few' });
    expect(sent.filter(({ words }) => words > 0)).toEqual([]);
  });

  it.each(['shares', 'masked', 'open'])(
    'include all hospitals if the server restarts at the stage %s',
    async (stage) => {
      const { add, count, restart, sent } = study(validating);
      let hasRestarted = false;
      const once = (kind: string): void => {
        if (kind === stage && !hasRestarted) restart();
        hasRestarted ||= kind === stage;
      };
      await Promise.all(hospitals.map(async (name, at) => await add(name, 20 + at, {}, once)));
      expect(count()).toMatchObject({ state: 'done', hospitals, pooled: { model: { examples: 86 } }, byHospital: [] });
      // Most counts are zero; under masks none is.
      expect(Math.min(...sent.filter(({ words }) => words > 0).map(({ words }) => words))).toBeGreaterThan(30_000);
    },
  );

  it.each([
    [1, ['ash']],
    [2, []],
    [3, []],
    [4, hospitals],
  ])(
    'are named per hospital, when %i of four allow it, only if none or three stay unnamed',
    async (allowing, named) => {
      const { add, count, sent } = study(validating);
      const heard = await Promise.all(
        hospitals.map(async (name, at) => await add(name, 20 + at, { allowsIndividualResults: at < allowing })),
      );
      expect(count()?.byHospital.map(({ hospital }) => hospital)).toEqual(named);
      expect(sent.filter(({ kind }) => kind === 'own')).toHaveLength(named.length);
      for (const one of heard) expect(one).toMatchObject({ state: 'done', byHospital: [] });
    },
  );

  it('are not sent per hospital to a server that asks although only two hospitals would stay unnamed', async () => {
    const asked = new Set<string>();
    const { add, count, sent } = study(validating, (message, hospital) => {
      if (message.kind !== 'state' || message.next !== 'over' || asked.has(hospital)) return message;
      asked.add(hospital);
      return { ...message, next: 'own' };
    });
    await Promise.all(hospitals.map(async (name, at) => await add(name, 20 + at, { allowsIndividualResults: at < 2 })));
    expect([asked.size, count()?.pooled?.model.examples]).toEqual([4, 86]);
    expect(sent.filter(({ kind }) => kind === 'own')).toEqual([]);
  });

  it.each([
    [
      'tells each hospital that it alone allows names',
      (hospital: string) => (hospital === 'elm' ? [] : [hospital]),
      [],
    ],
    ['says that all hospitals allow names', () => hospitals, ['ash', 'birch', 'cedar']],
  ])('do not include the hospital that has not allowed its name if the server %s', async (_, namedTo, inSum) => {
    const { add, count, sent } = study(validating, (message, hospital) =>
      message.kind === 'question' ? { ...message, named: namedTo(hospital) } : message,
    );
    await Promise.all(hospitals.map(async (name, at) => await add(name, 20 + at, { allowsIndividualResults: at < 3 })));
    expect(count()?.hospitals).toEqual(inSum);
    expect(sent.filter(({ kind }) => kind === 'own')).toHaveLength(inSum.length);
  });

  it.each([1, 3, 4])('have a baseline that the server can read only if all send it: %i of four', async (sending) => {
    const close = vi.spyOn(CountSum.prototype, 'close');
    onTestFinished(() => close.mockRestore());
    const { add, count, terms } = study(validating);
    const rows = madeUpRows(terms.recipe, 20, 1);
    const model = judged(terms.recipe, rows);
    const counts = (at: number): Uint32Array =>
      testCounts(
        terms.recipe,
        { texts: rows.map(({ text }) => text), lossRows: 20 },
        { model, baseline: at < sending ? model : null },
      );
    await Promise.all(hospitals.map(async (name, at) => await add(name, 20, { counts: counts(at) })));
    const opened = readTestCounts(terms.recipe, close.mock.calls[0]?.[0]?.words ?? new Uint32Array(), 'baseline');
    const plausible = opened.histograms.flatMap(({ cases }) => cases).filter((cell) => cell <= 80);
    // A random word is so small once in 50 million times.
    expect(Math.round(plausible.length / 4096)).toBe(sending === 4 ? 1 : 0);
    expect(count()?.pooled?.model.examples).toBe(80);
    expect(count()?.pooled?.baseline?.examples).toBe(sending === 4 ? 80 : undefined);
  });

  it('of a validator that is invited later are reported under its name, as its terms say', async () => {
    const { add, count, terms } = study(validating);
    await add('fir', 30);
    expect(count()).toMatchObject({
      state: 'open',
      byHospital: [{ hospital: 'fir', pooled: { model: { examples: 30 } } }],
    });
    const said = (hospital: string): string =>
      renderMessage(termRows(terms, undefined, { hospital, validates: true }).map(({ says }) => says));
    expect(said('fir')).toContain('secure aggregation is not possible');
    expect(said('fir')).not.toContain('sent with secure aggregation');
    expect(said('ash')).toContain('only the total of 3 or more hospitals');
  });
});

it.each([
  [{ flower: { app: 'a'.repeat(64) }, counts: { feasibility: true } }, /cannot be aggregated on Flower/],
  [{ hospitals: ['ash'], counts: { feasibility: true } }, /need at least two hospitals/],
  [{ counts: { results: 'pooled', validators: ['ash'] } }, /listed once/],
  [{ counts: { ...validating, feasibility: true } }, /involve no training/],
] satisfies [Parameters<typeof toyTerms>[0], RegExp][])('refuses terms with %j', (change, words) => {
  expect(() => toyTerms(change)).toThrow(words);
});
