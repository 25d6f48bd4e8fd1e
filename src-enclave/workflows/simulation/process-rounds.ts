// Runs the rounds of a simulation on separate processes, as the command line does.

import { expectDefined } from '../../common/base/expect.ts';
import { leaveRoomForBuffers } from '../../common/base/source-program.ts';
import { ChildProcesses } from './child-processes.ts';
import { FaultSchedule } from './faults.ts';
import type { RunRounds } from './simulation-parts.ts';
import { studyRounds } from './study-rounds.ts';

export const roundsOnProcesses: RunRounds = (context, options, followRound) => {
  leaveRoomForBuffers();
  const placement = new ChildProcesses();
  const hospitals = [...expectDefined(context.prepared.hospitals, 'hospitals').keys()];
  const schedule = options.faults.length === 0 ? null : new FaultSchedule(options.faults, hospitals, placement);
  return studyRounds({ placement, schedule }, context, options, followRound);
};
