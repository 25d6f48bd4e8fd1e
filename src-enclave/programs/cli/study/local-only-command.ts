// Implements `cloister join --alone`, which compares the model from a finished study with a local-only model trained on this hospital's
// rows.

import { rareFinding } from '../../../common/schemas/results/case-figures.ts';
import { sayCases } from '../../../common/i18n/case-messages.ts';
import { resultNumbers, sayFinding } from '../../../common/i18n/finding-messages.ts';
import type { HospitalEvent } from '../../../common/schemas/study/hospital-events.ts';
import { accuracyOf, findingOf } from '../../../common/schemas/results/run-finding.ts';
import type { CliContext } from '../cli-context.ts';
import { takePart, type TakePartOptions } from './run-hospital-process.ts';

type Compared = Omit<Extract<HospitalEvent, { kind: 'compared' }>, 'kind'>;

export function describeCompared({ together, alone, hiding }: Compared): string {
  const found = findingOf({ test: together, localOnly: alone, hiding });
  const said = sayFinding(found, 'en', 'own');
  if (said === null) return 'There is no result to compare.';
  const own = accuracyOf(alone);
  // Some result sentences describe only the federated model. In that case the local-only result is added as a separate sentence.
  const cases = rareFinding(alone);
  const reached = cases === null ? own && `${resultNumbers('en').rightOf(own)} correct` : sayCases(cases, 'en');
  const beside = 'alone' in found || reached === null ? '' : ` Model trained on this hospital’s data only: ${reached}.`;
  return `${said.sentence}${beside} ${said.detail}`;
}

type Part = Pick<TakePartOptions, 'job' | 'grantKey' | 'permit' | 'study'> & {
  readonly show: TakePartOptions['onEvent'];
};

/**
 * Runs the comparison in the enclave process, without any network connection.
 * @throws Failure option-invalid if the study has not ended, or any failure of `takePart`.
 */
export async function compareWithLocalOnly({ job, show, ...part }: Part, context: CliContext): Promise<Compared> {
  let compared: Compared | null = null;
  await takePart(
    {
      ...part,
      job: { ...job, isComparing: true },
      onEvent: (event, atMs) => {
        if (event.kind === 'compared') {
          const { kind: _kind, ...both } = event;
          compared = both;
        }
        show(event, atMs);
      },
    },
    context,
  );
  if (compared === null) throw new TypeError('the enclave process ended without a result');
  return compared;
}
