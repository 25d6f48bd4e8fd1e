// Turns what any release stored in a run's folder into today's types. Today's code trains every run, so the options that are filled in here
// only keep what a checkpoint depends on: the rows, their split, and the model's head.

import { formerLettersFile, samples } from '../common/schemas/datasets/samples.ts';

type StoredOptions = Readonly<Record<string, unknown>>;

/** Until options recorded their command, only those of a simulation had hospitals. */
const commandOf = (stored: StoredOptions) => ('hospitals' in stored ? 'simulate' : 'train');

/** Returns what a release did before it recorded each of these options. */
function unrecordedOptions(stored: StoredOptions): StoredOptions {
  return {
    restarts: null,
    readsMean: false,
    pooling: null,
    frozenLayers: null,
    // Release 0.4.0 did not record its reader, but it was the first to record `patientLevel`.
    readerVersion: 'patientLevel' in stored ? 2 : 1,
    headFirst: false,
    keepsPeople: false,
    partitionsPeople: false,
    hasFileDefaults: false,
    patientLevel: false,
    question: null,
    maskStyle: 'padded',
    masksOwnIdentifiers: false,
    meanings: null,
    arithmetic: 'float32',
    ...(commandOf(stored) === 'simulate'
      ? { secureAggregation: false, channel: 'keystream', shielded: false, together: 'rounds', aggregate: 'fedavg' }
      : { newHead: true }),
  };
}

/** Returns the options of a run on a sample that has been replaced since. @param dataName The name that the run's plan gives its data. */
function formerSampleOptions(stored: StoredOptions, dataName: string | null): StoredOptions {
  if ((stored['data'] ?? stored['dataset'] ?? null) !== null) return {};
  if (dataName === formerLettersFile) return { isOfFormerLetters: true };
  if ('sample' in stored) return {};
  // Simulations on the first sample never had their epochs extended.
  const { open } = stored;
  const isFixed = commandOf(stored) === 'simulate' && Array.isArray(open);
  return {
    isOfFormerSample: true,
    ...samples.pairs.columns,
    ...(isFixed && { open: open.filter((number) => number !== 'epochs') }),
  };
}

/** @param dataName The name that the run's plan gives its data, or null if the run stopped before it had a plan. */
export function migrateRunOptions(stored: StoredOptions, dataName: string | null): StoredOptions {
  return {
    ...unrecordedOptions(stored),
    ...stored,
    ...formerSampleOptions(stored, dataName),
    command: commandOf(stored),
    // Release 0.5.0 was the first to record its reader.
    hasRetiredRecipe: !('readerVersion' in stored),
  };
}
