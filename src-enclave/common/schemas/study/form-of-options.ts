// Fills the app's form for a new study from the options of `cloister study`. It is the inverse of `optionsOfForm`.

import { builtInLicence, generalModel, isBuiltInModel } from '../../options/built-in-models.ts';
import { studyDefaults } from '../../options/study-defaults.ts';
import { usesOfOptions } from '../datasets/stated-uses.ts';
import { hasFields } from '../tasks/index.ts';
import { hiddenOptionsOf } from './hidden-options.ts';
import { splitNames } from './name-lists.ts';
import { optionsOfFields, type StudyForm } from './study-form.ts';
import type { StudyOptions } from './study-options.ts';

const onLines = (names = ''): string => splitNames(names).join('\n');

/** Returns a form without a server address. Each option goes into its field, or else into `hidden`. */
export function formOfOptions(options: StudyOptions): StudyForm {
  const { task = 'classification', model = generalModel, adapter = 'lora', labels = [], cut, licence } = options;
  const meanings = new Map(Object.entries(options.meanings ?? {}));
  const fields: Required<Omit<StudyForm, 'hidden'>> = {
    title: options.title ?? '',
    office: options.office ?? '',
    purpose: options.purpose ?? '',
    uses: usesOfOptions(options),
    like: null,
    after: undefined,
    otherPatients: undefined,
    task,
    labels: (labels.length === 0 ? ['', ''] : labels).map((name) => ({ name, meaning: meanings.get(name) ?? '' })),
    extracted: options.schema && { form: options.schema },
    patientLevel: options.patientLevel,
    question: options.question,
    model,
    licence: isBuiltInModel(model) && (licence ?? builtInLicence) === builtInLicence ? null : (licence ?? ''),
    adapter,
    isAdapterDefault: adapter === (options.epsilon === undefined ? 'lora' : 'head') && options.question === undefined,
    method:
      cut === undefined
        ? { kind: options.shielded ? 'shielded' : 'federated' }
        : { kind: 'split', cut, spf: options.spf ?? null },
    channel: options.channel ?? 'keystream',
    maxTokens: hasFields(task) ? null : (options.maxTokens ?? null),
    hospitals: onLines(options.hospitals),
    validators: onLines(options.validators),
    expectedRows: options.expectedRows,
    expectedTokens: options.expectedTokens,
    feasibility: options.feasibility === true,
    results: options.results ?? studyDefaults.results,
    compareAlone: options.compareAlone === true,
    jsonFields: options.jsonFields,
    subgroups: options.subgroups,
    targetSensitivity: options.targetSensitivity,
    together: options.together ?? studyDefaults.together,
    // A split study has no secure aggregation, but gets it if the user chooses another method.
    secureAggregation: options.secureAggregation ?? studyDefaults.secureAggregation,
    modelFor: options.modelFor,
    queryLimit: options.queryLimit,
    epsilon: options.epsilon ?? null,
    isEpsilonDefault: false,
    serving: options.simulated ? 'here' : options.unattested ? 'unattested' : 'attested',
    server: '',
    policy: null,
  };
  return { ...fields, hidden: hiddenOptionsOf(options, optionsOfFields(fields)) };
}
