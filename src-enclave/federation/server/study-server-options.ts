// The options for opening the server of a study.

import type { Clock } from '../../common/base/clock.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import type { ServerLayersWork } from './server-layers.ts';
import type { ServerLog } from './server-log.ts';
import type { Card } from '../../common/schemas/study/consortium.ts';

export type StudyServerOptions = {
  readonly terms: StudyTerms;
  readonly initialAdapter: NamedTensors;
  /** The content of the attestation policy file, which both sides hash. A newer policy sent by the office takes precedence. */
  readonly policyBytes: Uint8Array;
  /** The 32-byte secret from which invitations are derived. */
  readonly studySecret: Uint8Array;
  /** The study office's public key, as 64 hexadecimal digits. If it is null, nobody can give orders. */
  readonly officeKey?: string | null;
  /** The state folder. It must exist and be used only by this server. */
  readonly folder: string;
  /** The folder with the server's sides of the pad books (server-pads.ts). Needed only if the terms require pads. */
  readonly padsFolder: string | null;
  /** Produces an attestation evidence message that is bound to 64 bytes of report data. */
  readonly makeEvidence: (reportData: Uint8Array) => Promise<Uint8Array>;
  /** Stores the card of an admitted hospital for the consortium's further studies. */
  readonly onCard?: (card: Card) => Promise<void>;
  readonly clock: Clock;
  readonly log: ServerLog;
  /** The server's layers in a split study. Null if the hospitals do the training. */
  readonly serverLayers: ServerLayersWork | null;
};
