// A comparison of methods with invented results, for the tests of screens.

import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { Handlers } from '../../../src-enclave/common/ipc/contract.ts';
import { comparedMethods, methodOptions } from '../../../src-enclave/common/options/compared-methods.ts';
import { comparisonView } from '../../../src-enclave/reports/comparison/comparison-view.ts';
import type { MethodResult, PairedScore } from '../../../src-enclave/reports/comparison/method-results.ts';
import type { AppContract } from '../../../src-main/contract/index.ts';
import { simulateEvents } from '../run-events.ts';

export const comparisonId = '3f2a6c1e-5b7d-4e90-8a12-0c4d6e8f1a2b';

const scored = (difference: number): PairedScore => ({
  score: 0.88 + difference,
  interval: { low: 0.84 + difference, high: 0.91 + difference },
  fromPlain: difference === 0 ? null : { difference, low: difference - 0.015, high: difference + 0.015 },
});

const results = comparedMethods.slice(1, -1).map((method, at): MethodResult => ({
  method,
  model: method === 'prefix' ? 'linear-stage' : 'fine-tuned',
  ...scored(-0.004 * at),
  ...(method === 'prefix' && { discardedAdapter: scored(-0.05) }),
  seconds: methodOptions[method].shielded ? 260 : 80,
  bytes: method === 'split' ? 16e6 : 199e6,
  serverSees: method === 'split' ? 'texts' : 'updates',
  isShielded: methodOptions[method].shielded === true,
}));

export const comparisonDouble: Handlers<AppContract>['comparisons'] = {
  plan: () => ({
    methods: comparedMethods.map((method) => ({ method, seconds: 90, refusal: null })),
    spendsEpsilon: false,
  }),
  start: () => ({ id: comparisonId }),
  resume: ({ id }) => ({ id }),
  report: () => ({ html: '' }),
  exportReport: ({ format }) => ({
    folderName: 'exports',
    fileName: `SIMULATED-comparison.${format}`,
    checkedAccuracy: null,
  }),
  get: ({ language }) => {
    const { plan } = expectDefined(
      simulateEvents().find((event) => event.kind === 'started'),
      'plan',
    );
    return {
      methods: [{ method: 'split-spf', run: null }],
      view: comparisonView({ plan, measure: 'auroc', results }, language),
    };
  },
};
