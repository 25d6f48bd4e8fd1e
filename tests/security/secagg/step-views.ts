// What a server has of one masked step, read as if no masks were on it.

import { generateKeyPairSync } from 'node:crypto';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { membershipOf } from '../../../src-enclave/security/channel/membership.ts';
import { addTo } from '../../../src-enclave/security/secagg/masks.ts';
import { StepMasks } from '../../../src-enclave/security/secagg/step-masks.ts';
import { meanOfFixedPoint, fixedPointOfMean } from '../../../src-enclave/security/secagg/step-fixed-point.ts';

const office = generateKeyPairSync('ed25519').privateKey;

/** As its invitation has it. */
export const invited = (hospital: string) => membershipOf(office, hospital);

/** Of hospitals of one size with these gradients: the message of the first, and the sum of all. */
export function stepViews(gradients: readonly Float32Array[]): Readonly<Record<'message' | 'sum', Float32Array>> {
  const hospitals = gradients.map((gradient, place) => {
    const id = `h${place}`;
    const masks = new StepMasks({ id, termsHash: '', membership: invited(id) }, 1);
    return { id, masks, words: fixedPointOfMean({ gradient, loss: 0 }, 1 / gradients.length) };
  });
  const members = hospitals.map(({ id, masks }) => ({ id, ...masks.member }));
  const first = expectDefined(hospitals[0], 'hospital').words;
  const sum = new Uint32Array(first.length);
  for (const { masks, words } of hospitals) {
    masks.hide(words, members, 'step');
    addTo(sum, words);
  }
  return { message: meanOfFixedPoint(first).gradient, sum: meanOfFixedPoint(sum).gradient };
}
