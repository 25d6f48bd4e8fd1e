// Reports which protections a simulation's hospital processes really used, from their attestation verdicts, the disclosures that they
// logged before sending, and the positions in their pad books. A protection that was not observed gets no line.

import type { LoggedDisclosure } from '../../common/schemas/study/disclosures.ts';
import type { Protection } from '../../common/schemas/results/run-events.ts';
import { formatBytes, plural } from '../../reports/format.ts';
import type { SimulatedPads } from './simulated-pads.ts';

export const updateKinds: ReadonlySet<LoggedDisclosure['kind']> = new Set([
  'adapter',
  'gradient',
  'head-gradient',
  'linear-sums',
]);

export class ObservedProtections {
  /** The hospitals that have verified the server's evidence. */
  readonly verifiers = new Set<string>();
  readonly #updates: LoggedDisclosure[] = [];

  disclosed(disclosures: readonly LoggedDisclosure[]): void {
    this.#updates.push(
      ...disclosures.filter(({ kind, responses }) => updateKinds.has(kind) && responses === undefined),
    );
  }

  /** Yields one line for each protection. After a resume, the figures cover only the resumed part. */
  async *lines(pads: SimulatedPads | null): AsyncGenerator<{ protection?: Protection; message: string }, void, void> {
    if (this.verifiers.size > 0)
      yield {
        protection: 'attestation',
        message: `Attestation: ${plural(this.verifiers.size, 'hospital', 'hospitals')} verified the server’s evidence before sending data. SIMULATED: software signed that evidence, not a TEE.`,
      };
    const used = await pads?.used();
    if (used !== undefined && used.bytes > 0)
      yield {
        protection: 'pads',
        message: `One-time pads: the connections took ${formatBytes(used.bytes)} from ${plural(used.books, 'pad book', 'pad books')}. SIMULATED: both sides of each book were on this computer.`,
      };
    const updates = this.#updates;
    if (updates.length === 0 || updates.some(({ protection }) => protection !== 'secure-sum')) return;
    const rounds = new Set(updates.map(({ round }) => round)).size;
    const hospitals = updates.reduce((min, { minContributors }) => Math.min(min, minContributors), Infinity);
    yield {
      message: `Secure aggregation: in ${plural(rounds, 'round', 'rounds')}, the server saw updates only as totals of ${hospitals} hospitals. SIMULATED: all hospitals ran on this computer.`,
    };
  }
}
