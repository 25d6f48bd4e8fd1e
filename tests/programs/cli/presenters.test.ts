import { normalize } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { closingTable } from '../../../src-enclave/programs/cli/train/closing-table.ts';
import { describeEvent, describeMetrics } from '../../../src-enclave/programs/cli/train/describe-event.ts';
import { createPresenter } from '../../../src-enclave/programs/cli/train/presenter.ts';
import { createReadingLine } from '../../../src-enclave/programs/cli/train/reading-line.ts';
import { createRunProgress } from '../../../src-enclave/programs/cli/train/run-progress.ts';
import type { RunPlan } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { fakeContext } from './support/fake-context.ts';
import {
  evaluationEvent,
  resultEvent,
  roundEvent,
  sampleMetrics,
  samplePlan,
  startedEvent,
  stepEvent,
} from './support/sample-events.ts';
import { demoWording, isBareDemo } from '../../../src-enclave/programs/cli/train/demo-wording.ts';
import { changedPlan } from '../../support/federation/changed-terms.ts';

describe('progress', () => {
  it('uses the step counts that hospitals reported, and estimates the others from the plan', () => {
    const progress = createRunProgress(() => 0);
    progress.observe(startedEvent);
    // north says 6 steps; south is expected to take ceil(64 / 16) · 1 epoch · 2 rounds.
    expect(progress.observe(stepEvent({ step: 1, steps: 6 }))).toMatchObject({ done: 1, total: 14 });
    expect(progress.observe(stepEvent({ hospital: 'south', step: 3, steps: 10 }))).toMatchObject({
      done: 4,
      total: 16,
    });
    expect(progress.observe(stepEvent({ setting: 'centralised', hospital: null, step: 2, steps: 9 }))).toMatchObject({
      done: 2,
      total: 9,
    });
  });

  it('expects local-only models after a linear stage to be as long as the first', () => {
    const progress = createRunProgress(() => 0);
    const plan = changedPlan(samplePlan, { headFirst: { words: true } });
    progress.observe({ kind: 'started', startedAt: '', resumed: false, plan });
    const [north = 0, south = 0] = plan.federation?.hospitals.map(({ examples }) => examples) ?? [];
    expect(progress.observe(stepEvent({ setting: 'localOnly', step: 1, steps: north }))?.total).toBe(north + south);
  });

  it('counts a synchronous step once for all hospitals', () => {
    const progress = createRunProgress(() => 0);
    const plan: RunPlan = changedPlan(samplePlan, {}, { steps: {} });
    progress.observe({ kind: 'started', startedAt: '2026-01-14T09:30:00Z', resumed: false, plan });
    expect(progress.observe(stepEvent({ step: 2, steps: 32 }))).toMatchObject({ done: 2, total: 32 });
    expect(progress.observe(stepEvent({ hospital: 'south', step: 1, steps: 32 }))).toMatchObject({
      done: 2,
      total: 32,
    });
    expect(progress.observe(stepEvent({ hospital: 'south', step: 3, steps: 32 }))).toMatchObject({
      done: 3,
      total: 32,
    });
  });

  it('expects as many steps from each hospital as the DP-SGD plan has', () => {
    const progress = createRunProgress(() => 0);
    const party = { people: 64, noiseMultiplier: 1, sampleRate: 0.5, steps: 20 };
    const parties = { north: party, south: party };
    const privacy = { epsilon: 8, delta: 1e-5, isByPerson: true, mostLength: 1, rightGuesses: 0.7, parties };
    progress.observe({ kind: 'started', startedAt: '', resumed: false, plan: { ...samplePlan, privacy } });
    expect(progress.observe(stepEvent({ step: 1, steps: 20 }))).toMatchObject({ done: 1, total: 40 });
    const roundWithoutLoss = { kind: 'round', round: 1, rounds: 2, hospitals: 2, loss: 0, seconds: 6.2 } as const;
    expect(describeEvent(roundWithoutLoss)).toBe('Round 1 of 2: 2 hospitals, 6.2 s');
  });

  it('measures the rate from the observed steps only, so that a resumed run does not look fast', () => {
    const clock = { ms: 0 };
    const progress = createRunProgress(() => clock.ms);
    progress.observe({
      kind: 'started',
      startedAt: '',
      resumed: true,
      plan: changedPlan(samplePlan, { federation: null }),
    });
    const training = { setting: 'train', hospital: null, steps: 100 } as const;
    expect(progress.observe(stepEvent({ ...training, step: 51 }))).toMatchObject({
      stepsPerSecond: null,
      secondsLeft: null,
    });
    clock.ms = 4000;
    expect(progress.observe(stepEvent({ ...training, step: 53 }))).toMatchObject({
      stepsPerSecond: 0.5,
      secondsLeft: expect.closeTo(94),
    });
  });

  it('ignores other events', () => {
    expect(createRunProgress(() => 0).observe(roundEvent)).toBeNull();
  });
});

describe('plain lines', () => {
  it('report important events at once, and steps at most every five seconds', () => {
    const context = fakeContext();
    const presenter = createPresenter(context, false);
    presenter.show(startedEvent);
    const linesOfPlan = context.stdout.lines.length;
    for (let step = 1; step <= 200; step += 1) {
      context.clock.ms += 100;
      presenter.show(stepEvent({ setting: 'train', hospital: null, step, steps: 400 }));
    }
    const stepLines = context.stdout.lines.slice(linesOfPlan);
    expect(stepLines).toHaveLength(4);
    expect(stepLines[1]).toBe('Training: 25% (step 100 of 400), loss 0.500, 10.0 steps/s, 30 s left');
    presenter.show(roundEvent);
    presenter.show(evaluationEvent);
    presenter.show({ kind: 'warning', code: 'text-truncated', message: 'Three texts were cut.' });
    presenter.note('Stopping.');
    presenter.close();
    expect(context.stdout.lines.slice(linesOfPlan + 4)).toEqual([
      'Round 1 of 2: 2 hospitals, loss 0.400, 6.2 s',
      'Federated after round 1, test set: accuracy 90.0%, macro-F1 89.0%, loss 0.250',
      'warning: Three texts were cut.',
      'Stopping.',
    ]);
  });

  it('compare accuracy with the majority baseline, allowing for uncertainty, and give the row count if it is small', () => {
    const written = (right: number, commonest: number, examples = 60) =>
      describeMetrics({ examples, loss: 0.5, accuracy: right / examples, commonest: commonest / examples });
    // 40 of 60 are right: 54 to 77%.
    expect(written(40, 36)).toBe(
      'accuracy 66.7%, loss 0.500, not clearly better than always predicting the most common label (60.0%)',
    );
    expect(written(36, 36)).toBe(
      'accuracy 60.0%, loss 0.500, no better than always predicting the most common label (60.0%)',
    );
    expect(written(55, 36)).toBe('accuracy 91.7%, loss 0.500');
    expect([written(5, 3, 5), written(0, 1, 1)]).toEqual([
      'accuracy 100.0% on 5 rows, loss 0.500',
      'accuracy 0.0% on 1 row, loss 0.500',
    ]);
  });

  it('contain no control characters, even if a name or a message does', () => {
    const context = fakeContext();
    const presenter = createPresenter(context, false);
    const model = { ...samplePlan.model, name: 'evil\u001B[2J\u0007model' };
    presenter.show({ kind: 'started', startedAt: '', resumed: true, plan: { ...samplePlan, model } });
    presenter.show({ kind: 'status', message: 'a\rb\u009Bc' });
    presenter.show({ ...resultEvent, out: 'runs/\u001B]0;x\u0007' });
    expect(context.stdout.text.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
    expect(context.stdout.text).toContain('Resuming an earlier run.');
  });

  it.each([
    [undefined, [10, 90], true],
    [undefined, [85, 15], false],
    ['steps', [10, 90], false],
  ] as const)(
    'name the cost of rounds only if label frequencies differ (mode %s, counts %j)',
    (together, counts, isCostly) => {
      const hospitals = [[90, 10], [...counts]].map((labelCounts, at) => ({ id: `${at}`, examples: 100, labelCounts }));
      const linear = { words: true, maxBytes: 1 };
      const plan = {
        ...changedPlan(samplePlan, {}, { steps: together === 'steps' ? {} : null, linear }),
        federation: samplePlan.federation && { ...samplePlan.federation, hospitals },
      };
      expect(describeEvent({ kind: 'started', startedAt: '', resumed: false, plan })?.includes('--mode steps')).toBe(
        isCostly,
      );
    },
  );

  it.each([
    [400, 400, '6 epochs'],
    [6400, 400, '1 epoch'],
    [6400, 0, '2 epochs'],
    [30_000, 0, '1 epoch'],
  ])('announce the longest fine-tuning for %i letters and %i validation letters', (train, validation, length) => {
    const central = changedPlan(samplePlan, { headFirst: { words: true, canExtend: true }, federation: null });
    const plan = { ...central, data: { ...samplePlan.data, train, validation } };
    expect(describeEvent({ kind: 'started', startedAt: '', resumed: false, plan })).toContain(`up to ${length} of`);
  });

  it.each([
    [400, 50, 'unless the validation set favours'],
    [10, 0, 'unless a held-out eighth of the training rows favours'],
    [7, 0, 'too few rows to judge it'],
  ])('say what judges fine-tuning with %i letters and %i validation letters', (train, validation, judge) => {
    const central = changedPlan(samplePlan, { headFirst: { words: true, canExtend: true }, federation: null });
    const plan = { ...central, data: { ...samplePlan.data, train, validation } };
    const described = describeEvent({ kind: 'started', startedAt: '', resumed: false, plan });
    expect(described).toMatch(new RegExp(`if fine-tuning runs.*${judge}`));
  });

  it('describe every adapter and a run without federation', () => {
    const describePlan = (changes: Partial<typeof samplePlan>) =>
      describeEvent({ kind: 'started', startedAt: '', resumed: false, plan: { ...samplePlan, ...changes } });
    expect(describePlan({})).toContain('LoRA rank 8 on query, value');
    expect(describePlan(changedPlan(samplePlan, { adapter: 'prefix' }))).toContain(
      'P-tuning v2 with 16 virtual tokens',
    );
    expect(describePlan(changedPlan(samplePlan, { adapter: 'head' }))).toContain('Classification head');
    expect(describePlan(changedPlan(samplePlan, { dora: true }))).toContain('DoRA rank 8 on query, value');
    expect(describePlan(changedPlan(samplePlan, { federation: null }))).toContain('Plan     1 epoch, seed 417');
    expect(describePlan({})).toContain('127 examples are truncated to 128 tokens');
  });
});

describe('bars on a terminal', () => {
  it('show title, percentage, loss, rate and time left, with important events above them', () => {
    const context = fakeContext({ isTTY: true });
    const presenter = createPresenter(context, false);
    presenter.show(startedEvent);
    presenter.show(stepEvent({ setting: 'train', hospital: null, step: 1, steps: 10 }));
    context.clock.ms = 2000;
    presenter.show(stepEvent({ setting: 'train', hospital: null, step: 5, steps: 10, loss: 0.321 }));
    presenter.show(evaluationEvent);
    presenter.show(resultEvent);
    presenter.close();
    const text = stripVTControlCharacters(context.stdout.text);
    expect(text).toMatch(/Training {4}█{12}░{12} {2}50 % {2}loss 0\.321, 2\.0 steps\/s, 3 s left/);
    expect(text).toContain('Federated after round 1, test set: accuracy 90.0%');
    expect(text).toMatch(/96\.2%[\s\S]*Report {3}runs/);
  });

  it('leave the terminal as it was and no timer behind', () => {
    const timers = () => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length;
    const before = timers();
    const listeners = process.listenerCount('SIGINT');
    const context = fakeContext({ isTTY: true });
    const presenter = createPresenter(context, false);
    presenter.show(stepEvent({}));
    presenter.show(stepEvent({ setting: 'localOnly' }));
    expect(process.listenerCount('SIGINT')).toBe(listeners);
    expect(timers()).toBe(before + 1);
    presenter.close();
    expect(timers()).toBe(before);
    expect(context.stdout.text).not.toContain('\u001B[?25l');
  });

  it('are not drawn before the first step', () => {
    const context = fakeContext({ isTTY: true });
    const presenter = createPresenter(context, false);
    presenter.show({ kind: 'status', message: 'Reading the model.' });
    presenter.close();
    expect(context.stdout.text).toBe('Reading the model.\n');
  });
});

describe('the closing table', () => {
  it('aligns the figures of each setting and names report and adapter', () => {
    expect(closingTable({ ...resultEvent, centralised: sampleMetrics(0.971) })).toBe(
      [
        '',
        '               accuracy  macro-F1   loss  examples',
        '  Federated       96.2%     95.2%  0.250       600',
        '  Local-only      63.0%     62.0%  0.250       600',
        '  Centralised     97.1%     96.1%  0.250       600',
        '',
        'Federated training did better: 96.2% accuracy, compared with 63.0% with local-only training.',
        'On the same 600 test rows, the difference is +33.2 percentage points (95% CI +29.0 to +37.3).',
        'Took 1 min 24 s on 2 threads. Peak memory: 812.0 MB.',
        `Report   ${normalize('runs/one/report.html')}`,
        `Adapter  ${normalize('runs/one/adapter')}`,
        '',
      ].join('\n'),
    );
  });

  it('shows perplexity for generation and no report for evaluate', () => {
    const { federated: _federated, localOnly: _localOnly, ...rest } = resultEvent;
    const table = closingTable({
      ...rest,
      task: 'generation',
      out: null,
      test: { examples: 60, loss: 2.1654, perplexity: 8.718 },
    });
    expect(table).toContain('        perplexity   loss  examples\n  Test        8.72  2.165        60');
    expect(table).not.toMatch(/Report|accuracy/);
  });

  it('says so when federated training did worse, or made no difference', () => {
    expect(closingTable({ ...resultEvent, federated: sampleMetrics(0.5) })).toContain('Federated training did worse');
    expect(closingTable({ ...resultEvent, federated: sampleMetrics(0.6) })).toContain('no clear difference');
    const hiding = { epsilon: 8, isByPerson: true, rightGuesses: 0.7 };
    expect(closingTable({ ...resultEvent, federated: sampleMetrics(0.5), hiding })).toMatch(
      /local-only training and without differential privacy\.[^]*\nOnly the federated model was trained with differential privacy\.\n/u,
    );
  });

  it('claims no improvement if the model did not learn', () => {
    const table = closingTable({ ...resultEvent, federated: { ...sampleMetrics(0.7), commonest: 0.7 } });
    expect(table).toContain('The model did not learn: 420 of 600 test rows are correct (70.0%), and');
    expect(table).not.toContain('did better');
  });
});

describe('the progress of reading a file before a run', () => {
  const read = (isJson: boolean, seconds: number): readonly string[] => {
    const context = fakeContext();
    const line = createReadingLine(context, isJson, 'exports/letters.csv');
    for (let second = 0; second <= seconds; second++) {
      context.clock.ms = second * 1000;
      line.show('reading', second * 1_000_000, 20_000_000);
    }
    line.close();
    return context.stdout.lines;
  };

  it('is shown only if reading takes long', () => {
    expect(read(false, 4)).toEqual([]);
    expect(read(false, 12)).toEqual([
      expect.stringMatching(/^Reading letters\.csv: 25%, .* left$/),
      expect.stringMatching(/^Reading letters\.csv: 50%, /),
    ]);
  });

  it('is not printed with --json', () => {
    expect(read(true, 12)).toEqual([]);
  });
});

it('shortens only the unchanged demo, keeps its warnings and protections, and ends with a command to try', () => {
  expect([{ demo: true, out: 'x' }, { demo: true, epsilon: '3' }, {}].map((given) => isBareDemo(given))).toEqual([
    true,
    false,
    false,
  ]);
  const wording = demoWording({ npm_lifecycle_event: 'simulate' });
  const said = (message: string) => wording.describe({ kind: 'status', message });
  expect(said('One-time pads are off: the disk is full.')).toContain('pads are off');
  expect(said('The linear model is ready.')).toBeNull();
  expect(wording.describe({ kind: 'warning', code: 'rounds-shortened', message: 'Shorter.' })).toBe(
    'warning: Shorter.',
  );
  expect(wording.closing({ ...resultEvent, out: 'my run' })).toMatch(
    /Together[^]*Each alone[^]*node bin\/cloister\.js answer ".+" --adapter .my run.\n$/,
  );
});
