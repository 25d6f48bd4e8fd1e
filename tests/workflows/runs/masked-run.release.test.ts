// A run on masked texts: its adapter says how they were masked, and one that began with padded masks ends with them.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { identifierCheckVersion } from '../../../src-enclave/data/identifiers/identifier-class.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import {
  generateSchema,
  resolveRunOptions,
  trainSchema,
  type TrainOptions,
} from '../../../src-enclave/common/options/run-options.ts';
import { openAdapter } from '../../../src-enclave/workflows/runs/open-adapter.ts';
import { writeAnswer } from '../../../src-enclave/workflows/runs/predict/generate-response.ts';
import { train } from '../../../src-enclave/workflows/runs/train.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

async function setUp() {
  const storeRoot = temporaryFolder();
  const [data, out] = [join(storeRoot, 'notes.csv'), join(storeRoot, 'run')];
  const rows = Array.from(
    { length: 60 },
    (_, row) => `Dr. Okafor saw case ${row} on 3 May 2024 with neil umber,${row % 2},Neil Umber`,
  );
  writeFileSync(data, ['text,label,patient_name', ...rows].join('\n'));
  const model = await writeTinyModel(join(storeRoot, 'tiny'));
  const choices = { data, out, model, task: 'classification', text: 'text', label: 'label', batch: 2, epochs: 1 };
  const options = (more: object): TrainOptions =>
    resolveRunOptions('train', trainSchema.parse({ ...choices, ...more }), { cores: 1, storeRoot, given: [] });
  const masking = async () => {
    const { sidecar, checkpoint } = await openAdapter({ adapter: out, model, weights: 'stored', storeRoot });
    checkpoint.close();
    return sidecar?.masking;
  };
  /** Leaves a file as a version wrote it that knew of one style only. */
  const unsay = (file: string, keys = /^mask(?:Style|ing)$/): void => {
    const path = join(out, file);
    const said: unknown = JSON.parse(readFileSync(path, 'utf8'));
    writeFileSync(
      path,
      JSON.stringify(said, (key, value: unknown) => (keys.test(key) ? undefined : value)),
    );
  };
  const generated = async (question: string): Promise<string> => {
    const asked = { ...generateSchema.parse({ adapter: out, model }), storeRoot, threads: 1 };
    return await text(writeAnswer(question, asked, new AbortController().signal, () => {}));
  };
  return { out, options, masking, unsay, generated };
}

async function run(options: TrainOptions, lastStep = Infinity): Promise<readonly RunEvent[]> {
  const events: RunEvent[] = [];
  for await (const event of train(options, new AbortController().signal)) {
    events.push(event);
    if (event.kind === 'step' && event.step >= lastStep) break;
  }
  return events;
}

it.each([
  [true, { style: 'words', version: identifierCheckVersion }, { style: 'padded' }],
  [false, null, undefined],
])(
  'an adapter records how its texts were redacted, and an older one takes it from its run: %s',
  async (maskIdentifiers, now, earlier) => {
    const { options, masking, unsay } = await setUp();
    await run(options({ maskIdentifiers, keepIdentifiers: !maskIdentifiers }));
    expect(await masking()).toEqual(now);
    unsay('adapter/cloister.json');
    expect(await masking()).toEqual(earlier);
  },
);

it.each([
  ['padded', 0],
  // Other tokens than the run began with, as when the check finds other words.
  ['words', 1],
] as const)(
  'an earlier run resumes with padded redaction, and warns if its texts have changed: %s',
  async (maskStyle, told) => {
    const { out, options, masking, unsay } = await setUp();
    await run({ ...options({ maskIdentifiers: true }), maskStyle }, 12);
    for (const file of ['options.json', 'plan.json']) unsay(file);
    const events = await run(options({ resume: out }));
    expect(events.at(-1)).toMatchObject({ kind: 'result', resumed: true });
    expect(events.filter((event) => event.kind === 'warning' && event.code === 'masked-anew')).toHaveLength(told);
    expect(await masking()).toMatchObject({ style: 'padded' });
  },
);

it('resumes a run of release 0.4.0 with the redaction that it began with', async () => {
  const { out, options, masking, unsay } = await setUp();
  await run({ ...options({ maskIdentifiers: true }), masksOwnIdentifiers: false }, 12);
  unsay('options.json', /^masksOwnIdentifiers$/);
  const events = await run(options({ resume: out }));
  expect(events.at(-1)).toMatchObject({ kind: 'result', resumed: true });
  expect(events.filter((event) => event.kind === 'warning' && event.code === 'masked-anew')).toEqual([]);
  expect(await masking()).toEqual({ style: 'words', version: '3.1.0' });
});

it('resumes a run of release 0.4.0 with a warning if that release redacted more words', async () => {
  const { out, options, unsay } = await setUp();
  // The name column's extra redactions stand in for the words of speech that release 0.4.0 redacted.
  await run(options({ maskIdentifiers: true }), 12);
  unsay('options.json', /^masksOwnIdentifiers$/);
  const plan = join(out, 'plan.json');
  writeFileSync(plan, readFileSync(plan, 'utf8').replace(`"${identifierCheckVersion}"`, '"3.1.0"'));
  const events = await run(options({ resume: out }));
  expect(events.at(-1)).toMatchObject({ kind: 'result', resumed: true });
  expect(events.filter((event) => event.kind === 'warning' && event.code === 'masked-anew')).toHaveLength(1);
});

it.each([true, false])(
  'generate redacts its question if the training texts were redacted: %s',
  async (maskIdentifiers) => {
    const { options, generated } = await setUp();
    await run(options({ maskIdentifiers, keepIdentifiers: !maskIdentifiers, learningRate: 0.05 }));
    const [one, other] = [
      await generated('Write to anna@example.org'),
      await generated('Write to okafor.j.1961@clinic.example.com'),
    ];
    expect(one === other).toBe(maskIdentifiers);
  },
);
