// Implements `simulate --demo`, which `npm run simulate` passes. Its settings are defaults: each gives way to the user's flags, and a
// protection that gives way is reported.

import { Failure } from '../../../common/base/failure.ts';
import { notesModel } from '../../../common/options/built-in-models.ts';
import type { SimulateOptions } from '../../../common/options/run-options.ts';
import { hasFields, taskNames } from '../../../common/schemas/tasks/index.ts';
import type { GivenFlags } from '../invocation.ts';

/**
 * @param resolve Resolves the user's flags on top of the given defaults.
 * @throws Failure option-invalid if the user's own flags are invalid.
 */
export function withDemoDefaults(
  given: GivenFlags,
  task: unknown,
  resolve: (defaults: GivenFlags) => SimulateOptions,
): SimulateOptions {
  // The linear extractor exists only for the general encoder.
  const isForm = taskNames.some((name) => name === task && hasFields(name));
  let defaults: GivenFlags = { sample: 'letters', ...(!isForm && { model: notesModel }) };
  let options = resolve(defaults);
  if (options.resume.kind !== 'no') return options;
  const notes: string[] = [];
  /** Adds a default, or returns why it conflicts with the other options. */
  const add = (flags: GivenFlags): string | null => {
    try {
      options = resolve({ ...defaults, ...flags });
      defaults = { ...defaults, ...flags };
      return null;
    } catch (error) {
      if (error instanceof Failure && error.code === 'option-invalid') return error.message;
      throw error;
    }
  };
  const whyNotSecure = options.declinesSecureAggregation ? 'you declined it.' : options.gaveWay?.secureAggregation;
  if (whyNotSecure !== undefined) notes.push(`Secure aggregation is off: ${whyNotSecure}`);
  if (options.channel !== 'pad') {
    const reason = given['channel'] === undefined ? add({ channel: 'pad' }) : 'you chose --channel keystream.';
    if (reason !== null) notes.push(`One-time pads are off: ${reason}`);
  }
  return { ...options, demoDefaults: { applied: Object.keys(defaults).filter((name) => !(name in given)), notes } };
}
