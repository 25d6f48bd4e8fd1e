// Accumulates what the hospitals of a simulation report about their connections: verdicts, disclosures, bytes and pad positions.

import { readPadBookStatus } from '../../security/channel/pad-book.ts';
import type { HospitalLink, RunLinks } from '../../common/schemas/results/run-links.ts';
import type { LoggedDisclosure } from '../../common/schemas/study/disclosures.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { updateKinds } from '../../workflows/simulation/observed-protections.ts';
import type { SimulatedPads } from '../../workflows/simulation/simulated-pads.ts';
import type { SimulatedStudy } from '../../workflows/simulation/simulated-study.ts';

export class LinkWatch {
  #links: RunLinks;
  #pads: SimulatedPads | null = null;

  /** @param earlier The last stored state, whose totals a resumed run continues. */
  constructor(earlier: RunLinks) {
    this.#links = earlier;
  }

  begin({ terms, pads }: SimulatedStudy): void {
    this.#pads = pads;
    const hospitals = terms.hospitals.map((id): HospitalLink => {
      const { bytesUp = 0, bytesDown = 0 } = this.#links.hospitals.find((one) => one.id === id) ?? {};
      return { id, hasApproved: true, attestation: 'pending', refusal: null, bytesUp, bytesDown, pad: null };
    });
    this.#links = { ...this.#links, hospitals };
  }

  hear(id: string, event: HospitalEvent): void {
    if (event.kind === 'connecting') this.#change(id, () => ({ attestation: 'pending', refusal: null }));
    if (event.kind === 'verified') this.#change(id, () => ({ attestation: 'accepted' }));
    if (event.kind === 'refused') this.#change(id, () => ({ attestation: 'refused', refusal: event.code }));
  }

  count(id: string, up: number, down: number): void {
    this.#change(id, ({ bytesUp, bytesDown }) => ({ bytesUp: bytesUp + up, bytesDown: bytesDown + down }));
  }

  disclosed(logged: readonly LoggedDisclosure[]): void {
    let { disclosures, updates } = this.#links;
    for (const { kind, protection } of logged.filter(({ responses }) => responses === undefined)) {
      disclosures++;
      if (updateKinds.has(kind) && updates !== 'clear') updates = protection === 'secure-sum' ? protection : 'clear';
    }
    this.#links = { ...this.#links, disclosures, updates };
  }

  /** Returns the current state. A book that is being replaced, or was deleted after the last round, keeps its last reading. */
  async read(): Promise<RunLinks> {
    for (const { id } of this.#links.hospitals) {
      const status = this.#pads && (await readPadBookStatus(this.#pads.folderOf(id)).catch(() => null));
      if (status === null) continue;
      const { left, book } = status;
      this.#change(id, () => ({ pad: { leftBytes: Math.min(left.send, left.receive), totalBytes: book.halfBytes } }));
    }
    return this.#links;
  }

  #change(id: string, change: (link: HospitalLink) => Partial<HospitalLink>): void {
    const hospitals = this.#links.hospitals.map((one) => (one.id === id ? { ...one, ...change(one) } : one));
    this.#links = { ...this.#links, hospitals };
  }
}
