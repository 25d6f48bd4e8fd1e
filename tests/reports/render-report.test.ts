import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { runEventSchema, type RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { findMain } from '../../src-enclave/reports/run/findings.ts';
import { renderReport } from '../../src-enclave/reports/run/render-report.ts';
import { viewRun } from '../../src-enclave/reports/run/run-view.ts';
import { planIn, simulateEvents, trainEvents } from '../support/run-events.ts';
import { changedPlan, type RecipeChange } from '../support/federation/changed-terms.ts';

const without = (events: readonly RunEvent[], ...kinds: readonly RunEvent['kind'][]): RunEvent[] =>
  events.filter((event) => !kinds.includes(event.kind));

const headings = (page: string): string[] => [...page.matchAll(/<h2 id="([^"]+)"/gu)].map((match) => match[1] ?? '');

const hostile = `"><script>alert(1)</script><img src=https://evil.example/x onerror='a()'>&amp;`;

const streams: readonly (readonly [string, readonly RunEvent[]])[] = [
  ['a simulation', simulateEvents()],
  ['a training', trainEvents()],
  ['a training that generates text', trainEvents('generation')],
  [
    'hostile names',
    simulateEvents({ hospitals: [hostile, 'B'], labels: [hostile, 'y'], dataName: hostile, rounds: 1 }),
  ],
];

it('is tested with events that the contract allows', () => {
  for (const [, events] of streams) for (const event of events) expect(runEventSchema.parse(event)).toEqual(event);
});

describe.each(streams)('the report of %s', (_, events) => {
  const page = renderReport(events);
  const withoutFont = page.replace(/url\(data:font\/woff2;base64,[^)]+\)/u, '');

  it('refers to nothing outside itself and runs nothing', () => {
    expect(withoutFont).not.toMatch(/<(?:script|link|img|iframe|object|embed|base|form)\b/iu);
    expect(withoutFont).not.toMatch(/<[^>]*\s(?:src|href|srcset|action|on\w+|style)\s*=/iu);
    expect(
      [...withoutFont.matchAll(/url\(([^)]*)\)/gu)].filter((match) => match[1]?.startsWith('#texture-') !== true),
    ).toEqual([]);
    expect(withoutFont).not.toContain('@import');
  });

  it('has a content security policy that allows only its own style', () => {
    const style = /<style>([^]*?)<\/style>/u.exec(page)?.[1] ?? '';
    const hash = createHash('sha256').update(style).digest('base64');
    expect(page).toContain(
      `default-src &#39;none&#39;; style-src &#39;sha256-${hash}&#39;; font-src data:; base-uri &#39;none&#39;; form-action &#39;none&#39;`,
    );
  });

  it('is deterministic, is below 400 kB, and has no invalid number', () => {
    expect(renderReport(events)).toBe(page);
    expect(Buffer.byteLength(page)).toBeLessThan(400_000);
    expect(withoutFont.replace(/<style>[^]*?<\/style>/u, '')).not.toMatch(/NaN|Infinity|undefined|\[object/u);
  });

  it('names and describes every drawing and uses each id once', () => {
    const ids = [...withoutFont.matchAll(/\sid="([^"]+)"/gu)].map((match) => match[1]);
    expect(new Set(ids).size).toBe(ids.length);
    for (const [, references] of withoutFont.matchAll(/aria-labelledby="([^"]+)"/gu))
      for (const id of references?.split(' ') ?? []) expect(ids).toContain(id);
  });
});

describe('renderReport', () => {
  it('shows every part of a compared simulation and marks it as simulated', () => {
    const page = renderReport(simulateEvents());
    expect(headings(page)).toEqual([
      'headline',
      'cases',
      'score',
      'loss',
      'comparison',
      'labels',
      'hospitals',
      'confusion',
      'bytes',
      'timeline',
      'protections',
      'stages',
      'plan',
      'machine',
    ]);
    expect(page).toContain('<title>SIMULATED – RQE question entailment');
    expect(page).toContain('127 texts were longer than 128 tokens and were cut.');
    expect(page).toContain('299,112');
  });

  it.each([2, 3])('says that the total reveals a hospital’s update only to one of two: %i', (count) => {
    const aggregation = { rule: 'mean', secure: true } as const;
    const events = simulateEvents({ hospitals: ['Ash', 'Birch', 'Cedar'].slice(0, count) }).map((event) =>
      event.kind === 'started'
        ? { ...event, plan: changedPlan(event.plan, { federation: { mode: 'rounds', rounds: 3, aggregation } }) }
        : event,
    );
    expect(renderReport(events).includes('each could work out the other')).toBe(count === 2);
  });

  it('names the hospitals as the app does, and states consent and the protections', () => {
    const sampleConsent = { isRecorded: true, usable: 128, patients: 140 };
    const events = simulateEvents({ hospitals: ['hospital-1', 'hospital-13'] }).map((event) =>
      event.kind === 'started' ? { ...event, sampleConsent } : event,
    );
    const page = renderReport([...events, { kind: 'status', message: '', protection: 'pads' }]);
    expect(page).not.toMatch(/hospital-\d/u);
    for (const said of [
      'Ash',
      'Hospital 13',
      'Consent: 128 of 140',
      'they encrypted',
      'Attestation: this run recorded none',
    ])
      expect(page).toContain(said);
  });

  it('takes a hospital’s local-only score from the test set', () => {
    const events = simulateEvents();
    const early = events.flatMap((event): RunEvent[] =>
      event.kind === 'evaluation' && event.setting === 'localOnly'
        ? [{ ...event, split: 'validation', metrics: { ...event.metrics, accuracy: 0.123 } }, event]
        : [event],
    );
    expect(renderReport(early)).toBe(renderReport(events));
  });

  it('shows a single-site run without hospital sections or the SIMULATED mark', () => {
    expect(headings(renderReport(trainEvents()))).toEqual([
      'headline',
      'cases',
      'score',
      'loss',
      'confusion',
      'protections',
      'stages',
      'plan',
      'machine',
    ]);
    expect(headings(renderReport(trainEvents('generation')))).toEqual([
      'headline',
      'score',
      'loss',
      'protections',
      'stages',
      'plan',
      'machine',
    ]);
    expect(renderReport(trainEvents())).not.toContain('SIMULATED');
    expect(renderReport(trainEvents('generation'))).toContain('perplexity is 9.03');
  });

  it('says in German what it says in English, with the same numbers in German notation', () => {
    const textOf = (page: string): string =>
      page
        .replace(/<style>[^]*?<\/style>/u, '')
        .replaceAll(/<code[^>]*>[^<]*<\/code>/gu, '')
        .replaceAll(/<[^>]+>/gu, '\n');
    const [english, german] = (['en', 'de'] as const).map((language) =>
      textOf(renderReport(simulateEvents({ dataName: 'RQE' }), language)),
    );
    const digits = (text = ''): readonly string[] =>
      (text.match(/\d[\d.,]*/gu) ?? [])
        .map((number) => number.replaceAll(/\D/gu, ''))
        .filter((number) => number !== '');
    expect(digits(german).toSorted()).toEqual(digits(english).toSorted());
    expect(german).toMatch(/96,2\s%/u);
    expect(german?.match(/\d\.\d{1,2}\s?%/gu)).toBeNull();
    // Of the sentences and labels nothing stays English but names, and warnings as they were given.
    const common = new Set(english?.split('\n').map((line) => line.trim()));
    const same = new Set(
      german
        ?.split('\n')
        .map((line) => line.trim())
        .filter((line) => /[a-z]{3} [a-z]{3}/u.test(line) && common.has(line)),
    );
    expect([...same].filter((line) => !line.includes('were cut'))).toEqual([]);
  });

  it('translates a warning into German if its code has a translation', () => {
    const warning = { kind: 'warning', code: 'steps-few', message: 'A hospital takes few steps.' } as const;
    const page = renderReport([...simulateEvents(), warning], 'de');
    expect(page).toContain('zu wenige Trainingsschritte');
    expect(page).not.toContain(warning.message);
  });

  it('says in German what was found in the data, with its numbers', () => {
    const message = '1,200 rows have too few cells. The missing cells are treated as empty.';
    const note = { code: 'short-rows', args: { count: 1200 } };
    const events = [...simulateEvents(), { kind: 'warning', code: 'data-note', message, note } as const];
    expect(renderReport(events, 'en')).toContain(message);
    expect(renderReport(events, 'de')).toContain('1.200 Zeilen haben zu wenige Zellen.');
    expect(renderReport(events, 'de')).not.toContain(message);
  });

  it('words an early warning in the past tense', () => {
    const message = 'The model shows no clear sign of learning yet. It may still improve.';
    const page = renderReport([...simulateEvents(), { kind: 'warning', code: 'learns-nothing-yet', message }]);
    expect(page).toContain('The first evaluation showed no clear sign that the model is learning.');
    expect(page).not.toContain(message);
  });

  it('lists many labels without their confusion matrix, and says so', () => {
    const labels = Array.from({ length: 101 }, (_, at) => `code ${at}`);
    const confusion = { labels, counts: labels.map((truth) => labels.map((said) => Number(said === truth))) };
    const report = renderReport(
      trainEvents().map((event) => (event.kind === 'evaluation' ? { ...event, confusion } : event)),
    );
    expect(report).not.toContain('<table class="confusion">');
    expect(report).toMatch(/With more than 100 labels.*code 100/s);
  });

  it('names a label that has no test row', () => {
    const counts = [
      [3, 1, 0],
      [0, 4, 0],
      [0, 0, 0],
    ];
    const events = trainEvents().map((event) =>
      event.kind === 'evaluation' && event.split === 'test'
        ? { ...event, confusion: { labels: ['no', 'yes', 'maybe'], counts } }
        : event,
    );
    expect(renderReport(events)).toContain('No test row has “maybe”, so the sensitivity for that label is unknown.');
    expect(renderReport(events, 'de')).toContain('Keine Testzeile hat „maybe“. Die Sensitivität für dieses Label');
  });

  it.each([
    [
      {},
      '12 adapters',
      'Adapters were exchanged in each round. Hospitals sent 3.6 MB',
      'FedAvg, weighted by number of examples',
    ],
    [
      { aggregation: { rule: 'krum', hostile: 1, clip: 2 } },
      '12 adapters',
      'Adapters were exchanged in each round. Hospitals sent 3.6 MB',
      'krum:1',
    ],
    [{ steps: {} }, '1,179 gradients', 'Hospitals sent 3.6 MB of gradients', 'gradients are averaged at every step'],
    [
      { recipe: { split: { cut: 3, format: 'fp16', noise: 0 } } },
      'hidden states of their texts',
      'Hospitals sent 3.6 MB of hidden states',
      'the server trains on the hidden states',
    ],
  ] as const)('says what hospitals sent in the training mode %j', (how, ...sentences) => {
    const events = simulateEvents().map((event) =>
      event.kind === 'started' && event.plan.federation !== null
        ? { ...event, plan: changedPlan(event.plan, {}, how) }
        : event,
    );
    const page = renderReport(events);
    for (const sentence of sentences) expect(page).toContain(sentence);
  });

  it('counts the download of a round’s adapter only once it was published', () => {
    const hospitals = planIn(simulateEvents()).federation?.hospitals.map(({ id }) => id) ?? [];
    const exchange = hospitals.map((hospital) => ({ hospital, bytesUp: 300_000, bytesDown: 600_000 }));
    const events = simulateEvents().map((event) => (event.kind === 'round' ? { ...event, exchange } : event));
    // Four hospitals, three rounds.
    expect(renderReport(events)).toContain('Hospitals sent 3.6 MB and received 7.2 MB.');
    const stopped = events.slice(
      0,
      events.findLastIndex(({ kind }) => kind === 'round'),
    );
    expect(renderReport(stopped)).toContain('Hospitals sent 3.6 MB and received 6 MB.');
  });

  it('states what text can be recovered from, where the model was split, and whether the run sent anything', () => {
    const pageOf = (how: RecipeChange, more: object = {}): string => {
      const [started, ...rest] = simulateEvents();
      if (started?.kind !== 'started' || started.plan.federation === null) throw new TypeError('no simulation');
      const plan = { ...changedPlan(started.plan, {}, how), ...more };
      return renderReport([{ ...started, plan }, ...rest]);
    };
    const split = pageOf({ recipe: { split: { cut: 1, format: 'fp16', noise: 0.5 } } });
    expect(split).toContain('Nearly every word can be recovered from hidden states.');
    expect(split).toContain('1 layer at the hospitals, the rest on the server; hidden states as fp16, with noise 0.5');
    expect(pageOf({ steps: {} })).toContain('Text can be reconstructed from the gradients of a small number of rows.');
    const privacy = { epsilon: 8, delta: 1e-5, isByPerson: true, mostLength: 1, rightGuesses: 0.7, parties: {} };
    const hidden = pageOf({ steps: {} }, { privacy });
    expect(hidden).not.toContain('Text can be reconstructed');
    expect(hidden).toContain('with local-only training and without differential privacy.');
    expect(hidden).toContain('Only the federated model was trained with differential privacy.');
    expect(pageOf({})).toContain('this run sent nothing');
    expect(pageOf({}, { shielding: 'book' })).not.toContain('this run sent nothing');
  });

  it('rounds perplexities, signs their difference, and shows no learning rate for an absent head', () => {
    const written = (perplexity: number) => ({ examples: 6, loss: Math.log(perplexity), perplexity });
    const events = simulateEvents({ labels: ['a', 'b'] }).map((event): RunEvent => {
      if (event.kind === 'started')
        return { ...event, plan: changedPlan(event.plan, { task: 'generation', labels: [] }) };
      if (event.kind === 'evaluation')
        return { ...event, metrics: written(event.setting === 'localOnly' ? 1508.38 : 1514.79), confusion: null };
      if (event.kind !== 'result') return event;
      return { ...event, task: 'generation', federated: written(1514.79), localOnly: written(1508.38) };
    });
    const page = renderReport(events);
    expect(page).toContain('test set is 1,515 with federated training, and 1,508 with local-only training');
    expect(page).toMatch(/<td class="number">\+6\.41<\/td>/u);
    expect(page).not.toContain('Head learning rate');
  });

  it('shows a dash for the loss of a round in which hospitals reported none', () => {
    const lossOf = (loss: number): string | undefined => {
      const events = simulateEvents({ rounds: 1 }).map((event) =>
        event.kind === 'round' ? { ...event, loss, seconds: 4 } : event,
      );
      return /<td class="number">([^<]*)<\/td>\s*<td class="number">4\.0\ss</u.exec(renderReport(events))?.[1];
    };
    expect([lossOf(0.6), lossOf(0)]).toEqual(['0.600', '–']);
  });

  it('escapes names wherever they appear', () => {
    const page = renderReport(simulateEvents({ hospitals: [hostile, 'B'], labels: [hostile, 'y'], dataName: hostile }));
    expect(page).not.toContain('<script');
    expect(page).not.toContain("onerror='");
    expect(page).toContain('&lt;script&gt;alert(1)&lt;/script&gt;');
  });

  it.each([
    ['steps', ['step'], 'loss'],
    ['contributions', ['contribution'], 'bytes'],
    ['rounds', ['round'], 'timeline'],
    ['evaluations', ['evaluation'], 'confusion'],
    ['a result', ['result'], 'machine'],
  ] as const)('leaves out what needs %s', (_, kinds, missing) => {
    const page = renderReport(without(simulateEvents(), ...kinds));
    expect(headings(page)).toContain('plan');
    expect(headings(page)).not.toContain(missing);
  });

  it('reports a run that has only started, and refuses one that has not', () => {
    const [started] = simulateEvents();
    const page = renderReport(started === undefined ? [] : [started]);
    expect(page).toContain('Not finished');
    expect(page).toContain('This run has no test result.');
    expect(() => renderReport([])).toThrow(expect.objectContaining({ code: 'run-invalid' }));
  });

  it('makes the same page from a run that was stopped and replayed steps', () => {
    const events = simulateEvents();
    const replayed = [...events.slice(0, 90), ...events.slice(60)];
    expect(renderReport(replayed)).toBe(renderReport(events));
  });

  it('stays within its size with many hospitals, labels and rounds', () => {
    const names = Array.from({ length: 12 }, (_, index) => `Hospital ${index + 1}`);
    const labels = Array.from({ length: 16 }, (_, index) => `label ${index + 1}`);
    const page = renderReport(simulateEvents({ hospitals: names, labels, rounds: 20, stepsPerRound: 40 }));
    expect(Buffer.byteLength(page)).toBeLessThan(800_000);
    expect(page).toContain('Rounds 1–2');
  });
});

describe('findMain', () => {
  const finding = (together: number, alone: number) =>
    findMain(
      viewRun(simulateEvents({ togetherAccuracy: together, aloneAccuracy: alone, rounds: 1, stepsPerRound: 2 })),
    );

  it('claims a gain only if it is statistically significant', () => {
    expect(finding(0.962, 0.63)).toMatchObject({ verdict: 'gain', figure: '+33.2 points' });
    expect(finding(0.741, 0.738)).toMatchObject({ verdict: 'noGain', figure: '+0.3 points' });
    expect(finding(0.738, 0.741)).toMatchObject({ verdict: 'noGain' });
    expect(finding(0.6, 0.7)).toMatchObject({ verdict: 'worse' });
    expect(finding(0.738, 0.741).sentence).toBe(
      'Federated training made no clear difference: 73.8% accuracy, compared with 74.2% with local-only training.',
    );
  });

  it('says first that a model learned nothing, with what to change', () => {
    const page = finding(0.49, 0.4);
    expect(page).toMatchObject({ verdict: 'guessing', figure: '48.6%', figureLabel: 'Macro-F1' });
    expect(page.sentence).toMatch(
      /^The model did not learn: \d+ of \d+ test rows are correct \(49\.0%\), and always predicting the most common label scores /u,
    );
    expect(page.detail).toMatch(/^Check that you chose the right columns/u);
  });

  it('gives the plain result if there was no local-only training', () => {
    const events = simulateEvents({ isCompared: false });
    expect(planIn(events).federation?.compare).toBe(false);
    expect(findMain(viewRun(events))).toMatchObject({ verdict: 'measured', figure: '96.2%' });
  });
});

it('names the adapter that the run started from', () => {
  const plan = planIn(trainEvents());
  const continued = { ...plan, adapter: { ...plan.adapter, from: 'one (0123456789ab)' } };
  const events = trainEvents().map((event) => (event.kind === 'started' ? { ...event, plan: continued } : event));
  expect(renderReport(events)).toMatch(/Initial adapter<\/dt>\s*<dd>one \(0123456789ab\)</u);
});
