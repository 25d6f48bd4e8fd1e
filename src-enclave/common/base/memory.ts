import { totalmem } from 'node:os';

let total: number | undefined;

/** Returns this computer's total memory in bytes, or the container's limit if that is lower. The system files are read only once. */
export const memoryBytes = (): number => (total ??= Math.min(totalmem(), process.constrainedMemory() || Infinity));

/** Returns the memory available to buffers. In Electron, all buffers of a process together cannot exceed 15 GiB. */
export const bufferBytes = (): number =>
  Math.min(memoryBytes(), process.versions['electron'] === undefined ? Infinity : 15 * 2 ** 30);
