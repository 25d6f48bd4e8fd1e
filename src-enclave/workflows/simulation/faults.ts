// Injects the faults of --faults into a simulated federation and reports the outcome. Processes are really killed and connections are
// really cut. A fake server presents invalid evidence, which the hospital must reject before it sends any of its data.

import { expectDefined } from '../../common/base/expect.ts';
import { Failure } from '../../common/base/failure.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import type { FaultName } from '../../common/options/fault-options.ts';
import { startHospital } from '../host/hospital-host.ts';
import { localSocket } from '../host/local-socket.ts';
import { openRelay } from '../host/relay.ts';
import type { ChildProcesses } from './child-processes.ts';
import { simulatedServer } from './placement.ts';
import type { FalseKind } from './false-evidence.ts';
import { falseServer } from './false-server.ts';
import type { FaultHooks, ProcessFederation } from './process-federation.ts';
import type { RunContext } from '../runs/run-context.ts';
import { simulatedPolicy } from './simulated-study.ts';

const sleepMs = 3000;

const falseKinds: Readonly<Partial<Record<FaultName, FalseKind>>> = {
  'wrong-software': 'wrong-software',
  'other-connection': 'other-connection',
  'altered-evidence': 'altered-evidence',
  'simulated-for-hardware': 'honest',
  'wrong-policy': 'wrong-policy',
};

const falseWords: Readonly<Record<FalseKind, string>> = {
  honest: 'a simulated server although the policy requires hardware attestation',
  'wrong-software': 'a server running unapproved software',
  'other-connection': 'a server presenting attestation evidence from another connection',
  'altered-evidence': 'a server with tampered attestation evidence',
  'wrong-policy': 'a server using a different policy',
};

export class FaultSchedule implements FaultHooks {
  readonly #hospitals: readonly string[];
  readonly #waiting: Set<FaultName>;
  readonly #faults: readonly FaultName[];
  readonly #children: ChildProcesses;

  constructor(faults: readonly FaultName[], hospitals: readonly string[], children: ChildProcesses) {
    this.#children = children;
    this.#faults = faults;
    this.#waiting = new Set(faults);
    this.#hospitals = hospitals;
  }

  #hospital(place: number): string {
    return expectDefined(this.#hospitals[place % this.#hospitals.length], 'hospital');
  }

  onEvent = (federation: ProcessFederation, hospital: string, event: HospitalEvent): void => {
    const strike = (fault: FaultName, place: number, isNow: boolean, what: () => string): void => {
      if (!isNow || hospital !== this.#hospital(place) || !this.#waiting.delete(fault)) return;
      federation.note(`SIMULATED fault ${fault}: ${what()}`);
    };
    const isStep = event.kind === 'step';
    const lastRound = federation.study.terms.recipe.federation.rounds;
    strike('kill-hospital', 1, isStep && event.step >= 2, () => {
      this.#children.process(hospital)?.kill();
      return `the process of ${hospital} was killed during training. It restarts and resumes from its last step.`;
    });
    strike('kill-server', 0, event.kind === 'contributed', () => {
      federation.restartServer();
      return 'the server was killed while receiving a contribution. It restarts from its last acknowledged state, and the hospitals reconnect.';
    });
    strike('cut', 2, event.kind === 'announced' && event.round === Math.min(2, lastRound), () => {
      this.#children.process(hospital)?.cut();
      return `the connection of ${hospital} was cut. The hospital keeps training and reconnects.`;
    });
    strike('delay', 3, event.kind === 'announced', () => {
      this.#children.delay(hospital, 300, 6);
      return `six messages of ${hospital} are delayed by 300 ms each.`;
    });
    strike('sleep', 3, isStep && event.round === Math.min(2, lastRound), () => {
      const processId = this.#children.process(hospital)?.processId ?? null;
      if (processId === null) return `the process of ${hospital} had already exited.`;
      if (process.platform === 'win32') return 'skipped, because Windows has no signal that suspends a process.';
      process.kill(processId, 'SIGSTOP');
      setTimeout(() => {
        try {
          process.kill(processId, 'SIGCONT');
        } catch {
          // The process was killed in the meantime.
        }
      }, sleepMs);
      return `the process of ${hospital} is suspended for ${sleepMs / 1000} seconds.`;
    });
  };

  /** Tests each requested kind of invalid evidence in turn. @throws TypeError if a hospital accepts one. */
  async *conclusions(context: RunContext, federation: ProcessFederation): AsyncGenerator<RunEvent, void, void> {
    for (const fault of this.#faults) {
      const kind = falseKinds[fault];
      if (kind === undefined) continue;
      const message = await refusal(federation, fault, kind, this.#hospital(0));
      yield* context.emit({ kind: 'status', message });
    }
  }
}

async function refusal(
  { study }: ProcessFederation,
  fault: FaultName,
  kind: FalseKind,
  hospital: string,
): Promise<string> {
  const policy =
    fault === 'simulated-for-hardware' ? simulatedPolicy(Date.now(), { allowSimulated: false }) : study.policyText;
  const { path, remove } = localSocket();
  const server = await falseServer(kind, policy, { path });
  let sent = 0;
  let offline = 0;
  try {
    const given = study.job(hospital, simulatedServer, policy);
    const job = { ...given, folder: `${given.folder}-refuses-${fault}`, hasTurns: false };
    const started = startHospital({
      job,
      openRelay: (url, listener) => openRelay(url, listener, '', path),
      onEvent: (event) => {
        if (event.kind === 'verified' || event.kind === 'contributed') sent++;
        // A hospital retries for ever after a network error, but only three times after an unauthenticated refusal. Stop it once it has
        // gone offline more often than that.
        if (event.kind === 'offline' && ++offline > 3) started.stop();
      },
    });
    const reason = await started.ended.then(
      () => null,
      (error: unknown) => (error instanceof Failure ? error.message : null),
    );
    if (reason === null || sent > 0) throw new TypeError(`${hospital} did not detect the fault ${fault}`);
    return `SIMULATED fault ${fault}: ${hospital} reached ${falseWords[kind]}, and rejected it. ${reason}`;
  } finally {
    await server.close();
    remove();
  }
}
