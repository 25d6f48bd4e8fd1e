// Defines where the server and the hospitals of a simulated study run: in child processes, or in this process over in-memory pipes.

import type { DataKeeper, HospitalProcess, Turns, GrantKey } from '../host/hospital-host.ts';
import type { RemoteEngine } from '../../ml/engine/remote/engine-lender.ts';
import type { LoggedDisclosure } from '../../common/schemas/study/disclosures.ts';
import type { EventListener } from '../../common/schemas/study/hospital-events.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import type { Outlier } from '../../federation/coordinators/coordinator-snapshot.ts';
import type { SimulatedStudy } from './simulated-study.ts';

/** The server URL in a simulation's invitations. Nothing listens there, because a simulation uses no network. */
export const simulatedServer = 'ws://localhost';

export type VirtualHospital = {
  readonly job: HospitalJob;
  readonly turns: Turns;
  readonly data?: DataKeeper;
  readonly grantKey: GrantKey;
  readonly compute: RemoteEngine['answer'];
  readonly onDisclosed: (disclosures: readonly LoggedDisclosure[]) => void;
  /** An event that the hospital replays from its journal has its original time. */
  readonly onEvent: EventListener;
  readonly onBytes: (up: number, down: number) => void;
};

export type RunningHospital = Pick<HospitalProcess, 'ended' | 'stop'>;

export type Placement = {
  /** @param onOutlier Receives the outliers that the server finds, if it runs in this process. */
  readonly startServer: (study: SimulatedStudy, onOutlier: (outlier: Outlier) => void) => Promise<void>;
  readonly startHospital: (name: string, hospital: VirtualHospital) => RunningHospital;
  /** Returns true if a hospital that ended with this error was killed, and should be started again. */
  readonly wasKilled?: (error: unknown) => boolean;
  /** Stops the server. It is called after all hospitals have ended, even if the server did not start. */
  readonly close: () => Promise<void>;
};
