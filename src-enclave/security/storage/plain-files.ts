// Lists the files that stay plain in a sealed folder (common/base/sealed-folders.ts). All others are encrypted. A file belongs here only
// if it is a documented output, or if it holds nothing about a patient and is needed while the stored data is locked.

import { relative, sep } from 'node:path';
import type { IsPlain } from '../../common/base/sealed-folders.ts';

const matching =
  (...patterns: readonly RegExp[]): IsPlain =>
  (file) =>
    patterns.some((pattern) => pattern.test(file));

/** A server's hidden states are already encrypted, under keys that it holds only in memory. */
export const isPlainAtServer = matching(/^status\.json$/, /^hidden-states\/[^/]+\/[^/]+$/);

export const isPlainInRun = matching(
  /^(options|plan|app-run|languages)\.json$/,
  /^report\.html$/,
  /^(adapter|linear-adapter|exporting)\//,
  /^(federation\/server\/)?hidden-states\/[^/]+\/[^/]+$/,
  // These set up a simulation's connections, which stay on this computer.
  /^federation\/(study\.json|policy\.json|office-key\.pem|study-secret|initial-adapter\.safetensors)$/,
  /^federation\/pads\//,
);

const isStudyRecord = matching(
  /^(study|agreement|left|status|approved-software|policy-renewal|former-letters|languages)\.json$/,
  /^(invitation\.cloister-study|run-name)$/,
  /^server-evidence\//,
  /^hidden-states\/(made-for|served|voided)$/,
  /^(SIMULATED-)?adapter\/[^/]+\.json$/,
);

/** The keys that identify the computer let a hospital leave without a passphrase. They also let their holder download the model. */
const givesModel = matching(/^(SIMULATED-)?adapter\//, /^(device-key\.pem|flower-node-key\.pem|flower-node\.pub)$/);

type StudyPlaces = {
  readonly folder: string;
  readonly mayTakeModel: boolean;
  /** Folders that belong to something else, such as a pad book, but that the user may have put inside. */
  readonly others: readonly string[];
};

export function isPlainInStudy({ folder, mayTakeModel, others }: StudyPlaces): IsPlain {
  const prefixes = others.map((other) => `${relative(folder, other).replaceAll(sep, '/')}/`);
  const isOther: IsPlain = (file) => prefixes.some((prefix) => file.startsWith(prefix));
  return (file) => isStudyRecord(file) || (givesModel(file) ? mayTakeModel : isOther(file));
}
