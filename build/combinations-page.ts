// Generates docs/combinations.md from the table of combinations. `node build/combinations-page.ts` writes the page, and
// tests/common/options/combinations.test.ts fails when it is out of date.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatPage } from './format-page.ts';
import { reasonText } from '../src-enclave/common/options/combinations/refusals.ts';
import { definitionOf } from '../src-enclave/common/options/combinations/settings.ts';
import { rules, type Rule } from '../src-enclave/common/options/combinations/table.ts';
import { decliningFlags, studyDefaults } from '../src-enclave/common/options/study-defaults.ts';

export const pagePath = join(import.meta.dirname, '../docs/combinations.md');

function row({ reason, sides }: Rule): string {
  const [one = [], other = [], within] = sides.map((side) => side.map((setting) => definitionOf(setting).title));
  return `| ${other.join(', ')}${within ? ` in ${within.join(' or ')}` : ''} | ${one.join(', ')} | ${reasonText(reason)} |`;
}

const table = (isInherent: boolean): string =>
  [
    '| setting | cannot be combined with | reason |',
    '| - | - | - |',
    ...rules.filter((rule) => rule.isInherent === isInherent).map(row),
  ].join('\n');

export async function combinationsPage(): Promise<string> {
  const page = `# Combining settings

<!-- Do not edit this page. Change src-enclave/common/options/combinations/table.ts, and run \`node build/combinations-page.ts\`. -->

Task, adapter, training mode, executor, protections and transport are independent settings. You can combine them freely, except as listed here.
Cloister refuses a listed combination before it reads any data, with the same reason on the command line and in the app.

| setting | choices |
| - | - |
| [task](train.md#choose-a-task) | \`--task\`; with the built-in model, \`--task fields\` selects [the linear extractor](forms.md) |
| adapter | \`--adapter\`, \`--dora\`, \`--projection\`, \`--spf\`, \`--targets\`, \`--frozen-layers\` |
| [training mode](methods.md#training-modes) | centralised (\`train\`), synchronous (\`--mode steps\`), in rounds (\`--mode rounds\`), [split](methods.md#split-studies) (\`simulate --method split\`, \`study --cut\`) |
| executor | \`--engine\`, \`--weights\`, [\`--shielded\`](methods.md#shielded-training) |
| protections | \`--secure-aggregation\`, [\`--epsilon\`](differential-privacy.md) |
| transport and server | [\`--channel pad\`](security.md#the-channel), [\`--flower\`](flower.md), [\`--unattested\`](create-a-study.md#use-an-unattested-server) |

## Defaults

A study or simulation gets each of these wherever the tables below allow it. The app's forms have the same defaults.

| default | applies to | declined by |
| - | - | - |
| secure aggregation | studies and simulations with at least two hospitals | \`${decliningFlags.secureAggregation}\` |
| [synchronous training](methods.md#training-modes) | studies and simulations | \`${decliningFlags.together}\` |
| pooled test results | studies | \`${decliningFlags.results}\` |
| [differential privacy](create-a-study.md#decide-on-differential-privacy) with ε = ${studyDefaults.epsilon} | real studies with \`--unattested\` or \`--flower\` | \`${decliningFlags.epsilon}\` |

The terms list the defaults that a study does without. A real study stops rather than lose secure aggregation to \`--minimum\` or on
Flower. In a simulation or a simulated study, it also gives way to a \`--batch-size\` below 16 or a \`--minimum\` below its default.

The first row that applies selects the training mode. No protection selects one.

| flags | mode |
| - | - |
| \`study --cut\`, \`simulate --method split\` | [split](methods.md#split-studies) |
| \`--mode\` | as chosen |
| a setting that is impossible in one mode, such as \`--aggregate median\` | the other mode; Cloister says why if that is rounds |
| \`--recommended\`; a real study with \`--unattested\` or \`--flower\` | synchronous |
| \`--rounds\`, \`--epochs\`, \`--method shielded\` | rounds |
| a \`--bandwidth\` that is too slow for steps, except on Flower | rounds |
| none of these | synchronous |

## Inherent conflicts

These combinations have no meaning, or would defeat a protection.

${table(true)}

## Not implemented

${table(false)}

## Other checks

- An option that refines another needs it: \`--dora\` needs \`--adapter lora\`, and \`--delta\` needs \`--epsilon\`.
- Limits on numbers, such as the depth of a cut or the hospitals that a robust rule needs, are checked separately.
- Each hospital validates a study's signed terms itself, whichever software created them.
- In a study of the linear extractor, \`join --shielded\` warns and continues without an accelerator.

## What is tested

| test | what it covers |
| - | - |
| \`tests/common/options/combinations.test.ts\` | Every refusal above, with a model that does not exist, and the same reasons in the app's forms. |
| \`tests/processes/pairwise.study.test.ts\` | Trains every allowed pair of mode, task, adapter, frozen layers, shielding, secure aggregation and differential privacy. |
| \`tests/processes/pairwise-studies.release.test.ts\` | Creates a study for each of those settings with pads, Flower and an unattested server. Trains those with an unattested server or synchronous Flower. \`npm run soak\` also trains those with pads and with rounds on Flower. |
`;
  return await formatPage(page);
}

if (import.meta.main) writeFileSync(pagePath, await combinationsPage());
