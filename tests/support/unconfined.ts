import type { Confinement } from '../../src-enclave/protocol/contracts/app-records.ts';

export const unconfined: Confinement = {
  isNetworkClosed: false,
  areFilesClosed: false,
  obstacle: 'off',
  isRequired: false,
};
