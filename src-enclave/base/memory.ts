import { totalmem } from 'node:os';

/** Returns this computer's total memory in bytes, or the container's memory limit if that is lower. */
export const memoryBytes = (): number => Math.min(totalmem(), process.constrainedMemory() || Infinity);
