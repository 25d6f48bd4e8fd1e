// The table of settings that cannot be combined. Everything else combines freely. Refusals on the command line and in the app,
// docs/combinations.md and the pairwise tests all come from it. A hospital does not rely on the study office having applied the table: it
// validates signed terms with `termsSchema`.

import { classifiesOneText, supports, taskNames, isGenerative } from '../../schemas/tasks/index.ts';
import type { Feature } from '../../schemas/tasks/spec.ts';
import type { Catalogue } from '../../i18n/en/index.ts';
import type { Setting } from './settings.ts';

/** The key of a reason's text in i18n/en/combinations.ts. */
export type Reason = keyof Catalogue['combinations'];

type AnyOf = readonly Setting[];

export type Rule = {
  readonly reason: Reason;
  /** True if the combination is meaningless or would defeat a protection. False if it is only not implemented. */
  readonly isInherent: boolean;
  /** The rule refuses choices that have a setting from each list. A third list limits it to some modes or commands. */
  readonly sides: readonly [AnyOf, AnyOf] | readonly [AnyOf, AnyOf, AnyOf];
};

const inherent = (reason: Reason, ...sides: Rule['sides']): Rule => ({ reason, isInherent: true, sides });
const notImplemented = (reason: Reason, ...sides: Rule['sides']): Rule => ({ reason, isInherent: false, sides });
const tasksWithout = (feature: Feature): AnyOf => taskNames.filter((task) => !supports(task, feature));

/** If several rules apply, the first one is reported. */
export const rules: readonly Rule[] = [
  // Tasks
  inherent('linearIsFitted', ['tuning'], ['linearExtractor']),
  inherent('linearIsExact', ['dp'], ['linearExtractor']),
  inherent('linearReadsWords', ['noWords', 'maxTokens', 'shielded'], ['linearExtractor']),
  notImplemented('linearNeedsSums', ['roundRule', 'rounds', 'pad'], ['linearExtractor']),
  notImplemented('formFromSchema', ['like'], ['fields']),
  inherent('noHead', [...taskNames.filter(isGenerative), 'generativeExtractor'], ['head']),
  notImplemented('foldsNeedHead', tasksWithout('folds'), ['folds']),
  inherent('predictionsNeedLabels', tasksWithout('folds'), ['predictions']),
  notImplemented(
    'patientTask',
    taskNames.filter((task) => !classifiesOneText(task)),
    ['patientLevel'],
  ),
  inherent('questionNeedsLabels', tasksWithout('head-first'), ['question']),
  inherent('adjustedNeedsLabel', tasksWithout('label-counts'), ['adjusted']),

  // An unattested server
  inherent('unattestedIsReal', ['simulated', 'flower'], ['unattested']),
  inherent('unattestedStates', ['split'], ['unattested']),
  inherent('unattestedEmbeddings', ['embeddings'], ['unattested']),
  inherent('unattestedWords', ['linearExtractor'], ['unattested']),
  inherent('unattestedUpdate', ['notSecure'], ['unattested']),
  inherent('unattestedResults', ['byHospital'], ['unattested']),
  inherent('unattestedHospitals', ['fewHospitals'], ['unattested']),
  inherent('unattestedValidators', ['fewValidators'], ['unattested']),
  inherent('unattestedRows', ['mostRows'], ['unattested']),
  inherent('evidenceNeedsServer', ['simulated', 'unattested', 'flower'], ['attestedHospitals']),

  // Split training and frozen layers
  inherent('splitSendsText', ['pretraining'], ['split']),
  notImplemented('splitTask', ['fields'], ['split']),
  inherent('splitHasNoUpdates', ['steps', 'aggregate'], ['split']),
  inherent('splitFreezes', ['frozenLayers'], ['split']),
  inherent('belowFrozen', ['prompt', 'projection', 'embeddings'], ['split', 'frozenLayers']),
  notImplemented('splitShielded', ['shielded'], ['split']),
  notImplemented('splitEngine', ['tfjs', 'quantised'], ['split'], ['simulation']),
  notImplemented('splitEvidence', ['attestedHospitals'], ['split']),
  inherent('splitHours', ['hours'], ['split']),
  inherent('resultsNeedModel', ['results'], ['keepModel']),

  // Shielding and faults
  notImplemented('shieldedEngine', ['tfjs'], ['shielded']),
  notImplemented('sameWeights', ['shielded', 'quantised'], ['spf'], ['joining']),
  notImplemented('faultsNeedProcesses', ['faults'], ['split']),

  // Aggregation
  inherent('secureHidesUpdates', ['individualRule', 'adjusted'], ['secure']),
  inherent('secureNeedsHospitals', ['tooFewForSum'], ['secure']),
  notImplemented('stepsAverage', ['roundRule'], ['steps']),
  inherent('ruleNeedsLora', ['head', 'prefix', 'prompt', 'dora'], ['loraRule']),

  // Differential privacy
  notImplemented('dpGradients', ['dora', 'projection', 'spf', 'embeddings'], ['dp']),
  inherent('dpSharesNoise', ['notSecure'], ['dp'], ['steps']),
  inherent('dpSamples', ['batch'], ['dp'], ['steps', 'split']),
  inherent('dpRows', ['mostRows'], ['dp'], ['steps']),
  inherent('dpLabelCounts', ['adjusted'], ['dp']),
  inherent('dpFolds', ['folds'], ['dp']),
  inherent('dpStopping', ['patience'], ['dp']),
  inherent('dpLocalOnly', ['compareAlone'], ['dp']),
  notImplemented('dpThreshold', ['targetSensitivity'], ['dp']),

  // Flower and validation studies
  notImplemented('ownServerOnly', ['fields', 'split', 'pad', 'feasibility', 'results', 'modelForOffice'], ['flower']),
  notImplemented('flowerAggregates', ['aggregate'], ['flower'], ['rounds']),
  notImplemented('flowerNeedsSums', ['notSecure'], ['flower'], ['steps']),
  notImplemented('flowerTensors', ['dora', 'projection', 'spf'], ['flower'], ['steps']),
  inherent('validationOnly', ['like', 'feasibility', 'compareAlone', 'validators', 'dp', 'split'], ['validate']),
];
