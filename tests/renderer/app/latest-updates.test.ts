// However many notifications a study sends, the window changes its store once per frame.

import { expect, it, onTestFinished } from 'vitest';
import { isNewStage } from '../../../src-main/services/studies/study-state.ts';
import { withEvent } from '../../../src-enclave/common/schemas/study/study-progress.ts';
import { createAppStore } from '../../../src-renderer/app/app-state.ts';
import { startAppSync } from '../../../src-renderer/app/app-sync.ts';
import { shareUnchanged } from '../../../src-renderer/app/latest-updates.ts';
import { officeOf } from '../../support/screens/office-scenarios.ts';
import { studyView } from '../../support/screens/study-views.ts';
import { windowSide } from '../double.ts';

const study = studyView();
const atStep = (step: number) => ({ ...study, progress: { ...study.progress, step } });

async function openWindow() {
  const { api, listen, emit, state } = windowSide({ studies: [study], offices: [officeOf(study)] });
  const store = createAppStore(0);
  const frames: (() => void)[] = [];
  const sync = startAppSync({
    store,
    api,
    listen,
    listenToLink: () => () => {},
    nextFrame: (draw) => void frames.push(draw),
    now: () => 0,
  });
  onTestFinished(sync.stop);
  await sync.readAll();
  let changes = 0;
  store.subscribe(() => changes++);
  const draw = (): void => {
    for (const frame of frames.splice(0)) frame();
  };
  return { store, emit, draw, egress: state.egress, changes: () => changes };
}

it('applies a backlog of 600 notifications as one change, and keeps the unchanged rounds', async () => {
  const { store, emit, draw, egress, changes } = await openWindow();
  const rounds = store.getState().studies?.[0]?.progress.rounds;
  for (let step = 1; step <= 200; step++) {
    emit('studies.changed', atStep(step));
    emit('office.changed', officeOf(study, { round: step }));
    emit('app.egressChanged', { ...egress, lastAtMs: step });
  }
  draw();
  expect(changes()).toBe(1);
  expect(store.getState()).toMatchObject({
    studies: [{ progress: { step: 200 } }],
    offices: [{ view: { round: 200 } }],
    egress: { lastAtMs: 200 },
  });
  expect(store.getState().studies?.[0]?.progress.rounds).toBe(rounds);
});

it('applies a new state at once, and lets no older progress overwrite it', async () => {
  const { store, emit, draw } = await openWindow();
  emit('studies.changed', atStep(1));
  emit('studies.changed', { ...atStep(2), state: 'paused' });
  expect(store.getState().studies).toMatchObject([{ state: 'paused' }]);
  draw();
  expect(store.getState().studies).toMatchObject([{ state: 'paused', progress: { step: 2 } }]);
});

it('does not bring a removed study back', async () => {
  const { store, emit, draw } = await openWindow();
  emit('studies.changed', atStep(1));
  emit('studies.removed', { id: study.id });
  draw();
  expect(store.getState().studies).toEqual([]);
});

it.each([
  [{ a: [1, 2] }, { a: [1] }],
  [{ a: 1, b: 2 }, { a: 1 }],
  [{ a: undefined }, { b: undefined }],
  [{ a: [] }, { a: {} }],
  [{ a: { b: 1 } }, { a: null }],
])('shares structure between %j and %j without changing the value', (known, next) => {
  expect(shareUnchanged(known, next)).toStrictEqual(next);
});

it('treats only the first of 200 steps as a new stage, and none of the waiting events between them', () => {
  let { progress } = study;
  let atOnce = 0;
  const measured = { loss: 0.5, learningRate: 0.001, gradientNorm: 1, tokens: 64, seconds: 0.1 };
  for (let step = 1; step <= 200; step++)
    for (const event of [
      { kind: 'server-step', round: 3, step, steps: 200, ...measured } as const,
      { kind: 'waiting' as const, hospitals: ['birch'], others: 0, sinceMs: step, deadlineMs: null },
    ]) {
      const before = progress;
      progress = withEvent(before, { event, atMs: step }, true);
      if (isNewStage(before, progress)) atOnce++;
    }
  expect(atOnce).toBe(1);
});
