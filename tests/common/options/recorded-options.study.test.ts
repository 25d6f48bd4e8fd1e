// Whatever the table marks as recorded changes the plan, the report and the terms: none can be forgotten in one of them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { GivenFlags } from '../../../src-enclave/programs/cli/invocation.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import type { Option } from '../../../src-enclave/common/options/option.ts';
import { adapterOptions, trainingOptions } from '../../../src-enclave/common/options/table.ts';
import { planSchema } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { renderReport } from '../../../src-enclave/reports/run/render-report.ts';
import { prepareRun } from '../../../src-enclave/workflows/runs/prepare-run.ts';
import { createStudy } from '../../../src-enclave/workflows/studies/create-study.ts';
import { fakeContext } from '../../programs/cli/support/fake-context.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { goldenJson } from '../../support/golden.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { tinyQwen2 } from '../../support/tiny-chats.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { describeFullTerms } from '../../../src-enclave/programs/cli/study/describe-terms.ts';
import { termRows } from '../../../src-enclave/common/schemas/study/term-rows.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';

/** What an option needs beside it to mean something. */
const beside: Readonly<Record<string, GivenFlags>> = {
  virtualTokens: { adapter: 'prefix' },
  projection: { adapter: 'prefix' },
  patientLevel: { task: 'classification', labels: '0,1' },
  spfRanking: { spf: '0.5' },
};

function otherValue(option: Option): string | boolean {
  if (option.kind === 'choice') return option.values.at(-1) ?? '';
  return { toggle: true, whole: '7', real: '0.25', text: 'other', parsed: 'k,o' }[option.kind];
}

const recorded = Object.entries<Option>({ ...adapterOptions, ...trainingOptions }).filter(
  // These need a generative model or an adapter, and are tested in tests/programs/cli/chat.release.test.ts,
  // chat-responses.study.test.ts and summary-decoding.study.test.ts.
  ([name, entry]) => entry.recorded && !['system', 'thinking', 'decoding', 'from'].includes(name),
);

let [root, model] = ['', ''];
beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'cloister-options-'));
  writeFileSync(
    join(root, 'rows.csv'),
    ['id,text,label', ...Array.from({ length: 20 }, (_, row) => `${row},case ${row},${row % 2}`)].join('\n'),
  );
  model = await writeTinyModel(join(root, 'tiny'));
});
afterAll(() => rmSync(root, { recursive: true }));

async function recordsOf(flags: GivenFlags) {
  const context = { ...fakeContext(), storeRoot: root };
  const rows = { data: join(root, 'rows.csv'), task: 'classification', text: 'text', label: 'label', person: 'id' };
  const computed = { model, engine: 'onnx', arithmetic: 'float32' };
  const prepared = await prepareRun(parseTrainOptions({ ...rows, ...computed, ...flags }, context), null);
  await prepared.dispose();
  const plan = planSchema.parse(prepared.plan);
  const study = { title: 'T', office: 'O', purpose: 'P', hospitals: 'ash,birch', licence: 'MIT', rounds: '1', model };
  const terms = await createStudy(
    join(temporaryFolder(), 'study'),
    (await planStudy({ ...study, simulated: true, ...flags }, context)).choices,
  );
  const report = renderReport([{ kind: 'started', startedAt: '2025-01-01T00:00:00Z', resumed: false, plan }]);
  return {
    plan,
    report,
    terminal: describeFullTerms(terms),
    screen: termRows(terms).map(({ says }) => renderMessage(says, 'de')),
  };
}

async function writeDecoder(): Promise<string> {
  const folder = join(root, 'decoder');
  await writeRandomModel(folder, tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  return folder;
}

let plain: ReturnType<typeof recordsOf> | null = null;

it.each(recorded)('the option %s changes plan, report and terms', async (name, option) => {
  const usual = name === 'question' ? { model: await writeDecoder(), adapter: 'head' } : beside[name];
  const before = new Map(Object.entries(await (usual ? recordsOf(usual) : (plain ??= recordsOf({})))));
  const after = await recordsOf({ ...usual, [name]: name === 'frozenLayers' ? '1' : otherValue(option) });
  expect(Object.entries(after).filter(([record, value]) => isDeepStrictEqual(value, before.get(record)))).toEqual([]);
});
