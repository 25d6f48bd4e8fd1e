// Places a simulation's server and each of its hospitals in a child process, and connects them by a local socket.

import { setTimeout as pause } from 'node:timers/promises';
import { HospitalKilled, startHospital, type HospitalProcess } from '../host/hospital-host.ts';
import { localSocket, type LocalSocket } from '../host/local-socket.ts';
import { openRelay, type Relay } from '../host/relay.ts';
import type { Placement, VirtualHospital } from './placement.ts';
import { startServerChild, type ServerChild } from './server-child.ts';
import type { SimulatedStudy } from './simulated-study.ts';

export class ChildProcesses implements Placement {
  readonly #hospitals = new Map<string, HospitalProcess>();
  readonly #delays = new Map<string, { milliseconds: number; messages: number }>();
  #socket: LocalSocket | null = null;
  #server: ServerChild | null = null;

  /** Starts the server. One that is already running is killed, and the new one takes over its socket. */
  async startServer(study: SimulatedStudy): Promise<void> {
    await this.#server?.kill();
    this.#server = await startServerChild(study, this.#socketPath());
  }

  startHospital(name: string, { onDisclosed, ...hospital }: VirtualHospital): HospitalProcess {
    const started = startHospital({
      ...hospital,
      openRelay: (server, listener) => this.#delayed(name, openRelay(server, listener, '', this.#socketPath())),
      onCounted: async ({ disclosures = [] }) => onDisclosed(disclosures),
    });
    this.#hospitals.set(name, started);
    return started;
  }

  wasKilled = (error: unknown): boolean => error instanceof HospitalKilled;

  process(hospital: string): HospitalProcess | undefined {
    return this.#hospitals.get(hospital);
  }

  delay(hospital: string, milliseconds: number, messages: number): void {
    this.#delays.set(hospital, { milliseconds, messages });
  }

  async close(): Promise<void> {
    await this.#server?.stop();
    this.#socket?.remove();
  }

  #socketPath(): string {
    this.#socket ??= localSocket();
    return this.#socket.path;
  }

  #delayed(hospital: string, relay: Relay): Relay {
    return {
      ...relay,
      send: async (bytes) => {
        const delay = this.#delays.get(hospital);
        if (delay !== undefined && delay.messages > 0) {
          delay.messages--;
          await pause(delay.milliseconds);
        }
        await relay.send(bytes);
      },
    };
  }
}
