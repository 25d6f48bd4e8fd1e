// Whatever the table marks as recorded changes the plan, the report and the terms: none can be forgotten in one of them.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { GivenFlags } from '../../src-enclave/cli/asked.ts';
import { parseTrainOptions } from '../../src-enclave/cli/parse-options.ts';
import { choicesOf } from '../../src-enclave/cli/study-choices.ts';
import type { Option } from '../../src-enclave/protocol/options/option.ts';
import { adapterOptions, trainingOptions } from '../../src-enclave/protocol/options/table.ts';
import { planSchema } from '../../src-enclave/protocol/results/run-events.ts';
import { renderReport } from '../../src-enclave/report/render-report.ts';
import { prepareRun } from '../../src-enclave/runs/prepare-run.ts';
import { createStudy } from '../../src-enclave/studies/create-study.ts';
import { fakeContext } from '../cli/support/fake-context.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

/** What an option needs beside it to mean something. */
const beside: Readonly<Record<string, GivenFlags>> = {
  virtualTokens: { adapter: 'prefix' },
  projection: { adapter: 'prefix' },
  spfRanking: { spf: '0.5' },
};

function otherValue(option: Option): string | boolean {
  if (option.kind === 'choice') return option.values.at(-1) ?? '';
  return { toggle: true, whole: '7', real: '0.25', text: 'other', parsed: 'k,o' }[option.kind];
}

const recorded = Object.entries<Option>({ ...adapterOptions, ...trainingOptions }).filter(
  ([, entry]) => entry.recorded,
);

async function setUp() {
  const root = temporaryFolder();
  const data = join(root, 'rows.csv');
  writeFileSync(data, ['text,label', ...Array.from({ length: 20 }, (_, row) => `case ${row},${row % 2}`)].join('\n'));
  const model = await writeTinyModel(join(root, 'tiny'));
  const context = { ...fakeContext(), storeRoot: root };
  const planOf = async (flags: GivenFlags) => {
    const rows = {
      data,
      model,
      task: 'classification',
      text: 'text',
      label: 'label',
      engine: 'onnx',
      arithmetic: 'float32',
    };
    const prepared = await prepareRun(parseTrainOptions({ ...rows, ...flags }, context), null);
    await prepared.dispose();
    return planSchema.parse(prepared.plan);
  };
  const termsOf = async (flags: GivenFlags) => {
    const study = { title: 'T', office: 'O', purpose: 'P', hospitals: 'ash,birch', licence: 'MIT', rounds: '1', model };
    return await createStudy(join(temporaryFolder(), 'study'), await choicesOf({ ...study, ...flags }, context));
  };
  return { planOf, termsOf };
}

describe.each(recorded)('the option %s', (name, option) => {
  const usual = beside[name] ?? {};
  const changed = { ...usual, [name]: otherValue(option) };

  it('changes the plan and its report', async () => {
    const { planOf } = await setUp();
    const reportOf = async (flags: GivenFlags) =>
      renderReport([{ kind: 'started', startedAt: '2025-01-01T00:00:00Z', resumed: false, plan: await planOf(flags) }]);
    expect(await reportOf(changed)).not.toBe(await reportOf(usual));
  });

  it('changes the terms', async () => {
    const { termsOf } = await setUp();
    expect((await termsOf(changed)).recipe).not.toEqual((await termsOf(usual)).recipe);
  });
});
