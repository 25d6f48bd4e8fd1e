// Commands of a TPM 2.0 as bytes (TCG, "Trusted Platform Module Library", Part 1 section 18 for the frame, Part 3 for each command),
// over the kernel's device or the Unix socket of an emulator. Numbers are big-endian.

import { open, stat } from 'node:fs/promises';
import { createConnection } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Bytes } from '../../attestation/bytes.ts';
import { Failure, hasCode } from '../../base/failure.ts';

const codes = {
  CreatePrimary: 0x131,
  HMAC: 0x155,
  Quote: 0x158,
  ContextLoad: 0x161,
  ContextSave: 0x162,
  FlushContext: 0x165,
  StartAuthSession: 0x176,
  PCR_Read: 0x17e,
  PolicyPCR: 0x17f,
  PolicyGetDigest: 0x189,
} as const;

/** TPM_RC_YIELDED, TPM_RC_TESTING and TPM_RC_RETRY. */
const busy = new Set([0x908, 0x90a, 0x922]);
const attempts = 50;
const headerBytes = 10;
const largestAnswerBytes = 4096;
/** Chips take up to a minute for an RSA key. */
const longestAnswerMs = 120_000;

export const u16 = (value: number): Buffer => Buffer.of(value >> 8, value);
export const u32 = (value: number): Buffer => Buffer.of(value >>> 24, value >> 16, value >> 8, value);

/** A TPM2B. */
export function sized(...parts: readonly Uint8Array[]): Buffer {
  const bytes = Buffer.concat(parts);
  return Buffer.concat([u16(bytes.length), bytes]);
}

type Command = {
  readonly handles?: readonly number[];
  /** What authorises the first handle. The answer then has the size of its parameters before them. */
  readonly session?: number;
  readonly parameters?: readonly Uint8Array[];
};

/** Gives what follows the header of the answer. */
export type Tpm = (name: keyof typeof codes, command: Command) => Promise<Bytes>;

type Line = { readonly exchange: (bytes: Buffer) => Promise<Buffer>; readonly close: () => Promise<void> };

async function deviceLine(path: string): Promise<Line> {
  const device = await open(path, 'r+');
  return {
    exchange: async (bytes) => {
      await device.write(bytes);
      const { buffer, bytesRead } = await device.read(Buffer.alloc(largestAnswerBytes));
      return buffer.subarray(0, bytesRead);
    },
    close: async () => await device.close(),
  };
}

/** swtpm takes a connection for each command. */
function socketLine(path: string): Line {
  return {
    exchange: async (bytes) => {
      const socket = createConnection({ path, signal: AbortSignal.timeout(longestAnswerMs) });
      socket.write(bytes);
      let answer = Buffer.alloc(0);
      for await (const chunk of socket) {
        answer = Buffer.concat([answer, chunk]);
        if (answer.length >= headerBytes && answer.length >= Math.min(answer.readUInt32BE(2), largestAnswerBytes))
          break;
      }
      return answer;
    },
    close: async () => {},
  };
}

async function openLine(path: string): Promise<Line> {
  try {
    const found = await stat(path);
    if (found.isSocket()) return socketLine(path);
    // A command would be written into a file.
    if (!found.isCharacterDevice()) throw new TypeError('neither a device nor a socket');
    return await deviceLine(path);
  } catch (error) {
    const sentence = hasCode(error, 'EACCES', 'EPERM')
      ? `This user may not open ${path}. Add it to the group of that device, usually tss.`
      : `There is no TPM at ${path}. Give the machine a TPM 2.0, or name its device with --tpm.`;
    throw new Failure('option-invalid', sentence, { cause: error });
  }
}

function framed(name: keyof typeof codes, { handles = [], session, parameters = [] }: Command): Buffer {
  // No nonce, the session goes on, no password.
  const authorisation = session === undefined ? [] : [u32(9), u32(session), sized(), Buffer.of(1), sized()];
  const body = Buffer.concat([...handles.map(u32), ...authorisation, ...parameters]);
  const tag = session === undefined ? 0x8001 : 0x8002;
  return Buffer.concat([u16(tag), u32(headerBytes + body.length), u32(codes[name]), body]);
}

/** @throws Failure option-invalid where there is no TPM, server-failed where it refuses. */
export async function withTpm<Result>(path: string, work: (tpm: Tpm) => Promise<Result>): Promise<Result> {
  const line = await openLine(path);
  try {
    return await work(async (name, command) => {
      for (let attempt = 1; ; attempt++) {
        const answer = new Bytes(await line.exchange(framed(name, command)));
        answer.take(headerBytes - 4);
        const code = answer.u32be();
        if (code === 0) return answer;
        if (!busy.has(code) || attempt === attempts)
          throw new Failure(
            'server-failed',
            `The TPM refused ${name} with code 0x${code.toString(16)}. It must be a TPM 2.0 whose hierarchies have no password.`,
          );
        await pause(100);
      }
    });
  } catch (error) {
    if (error instanceof Failure) throw error;
    throw new Failure('server-failed', `${path} does not answer as a TPM 2.0 does.`, { cause: error });
  } finally {
    await line.close();
  }
}
