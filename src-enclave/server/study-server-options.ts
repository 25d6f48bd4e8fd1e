// What the server of a study is opened with.

import type { Clock } from '../base/clock.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import type { StudyTerms } from '../protocol/study/study.ts';
import type { ServerLayersWork } from './server-layers.ts';
import type { ServerLog } from './server-log.ts';

export type StudyServerOptions = {
  readonly terms: StudyTerms;
  readonly initialAdapter: NamedTensors;
  /** The attestation policy's file: both sides hash it. The office may have sent a newer one since. */
  readonly policyBytes: Uint8Array;
  /** 32 bytes that invitations are derived from. */
  readonly studySecret: Uint8Array;
  /** Public key of the study office, 64 hexadecimal digits; null: nobody gives orders. */
  readonly officeKey?: string | null;
  /** An existing folder, of this server alone. */
  readonly folder: string;
  /** Folder with one side of a pad book for each hospital, by its name; where the terms ask for pads. */
  readonly padsFolder: string | null;
  /** The evidence message that answers 64 bytes of report data. */
  readonly makeEvidence: (reportData: Uint8Array) => Promise<Uint8Array>;
  readonly clock: Clock;
  readonly log: ServerLog;
  /** Of a study whose terms split the model; null where hospitals train. */
  readonly serverLayers: ServerLayersWork | null;
};
