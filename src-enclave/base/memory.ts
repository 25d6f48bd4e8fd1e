import { totalmem } from 'node:os';

/** Of this computer; in a container, its own. */
export const memoryBytes = (): number => Math.min(totalmem(), process.constrainedMemory() || Infinity);
