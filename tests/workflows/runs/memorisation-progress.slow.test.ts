import { join } from 'node:path';
import { expect, it } from 'vitest';
import { assetPath } from '../../../src-enclave/common/base/assets.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { train } from '../../../src-enclave/workflows/runs/train.ts';
import { goldenJson } from '../../support/golden.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { tinyQwen2 } from '../../support/tiny-chats.ts';

it('announces the memorisation test, and sends heartbeats while it runs', async () => {
  const storeRoot = temporaryFolder();
  const model = join(storeRoot, 'decoder');
  await writeRandomModel(model, tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  const flags = {
    data: assetPath('samples', 'sample-answers.jsonl'),
    out: join(storeRoot, 'run'),
    model,
    task: 'generation',
    text: 'question',
    answer: 'answer',
    epochs: '1',
    answers: '0',
    keepIdentifiers: true,
  };
  const options = parseTrainOptions(flags, { cores: 1, storeRoot });
  const seen: string[] = [];
  const handles = { onHeartbeat: () => void seen.push('heartbeat') };
  for await (const event of train(options, new AbortController().signal, null, undefined, undefined, handles))
    seen.push(event.kind === 'status' ? event.message : event.kind);
  expect(seen.join(' ')).toMatch(
    /evaluation Testing whether the model has memorised training texts\.( heartbeat)+ result$/,
  );
});
