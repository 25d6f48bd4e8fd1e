import type { Confinement } from '../../src-enclave/common/ipc/app-records.ts';

export const unconfined: Confinement = {
  isNetworkClosed: false,
  areFilesClosed: false,
  obstacle: 'off',
  isRequired: false,
};
