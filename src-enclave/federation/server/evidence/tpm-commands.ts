// Encodes TPM 2.0 commands and sends them to the kernel's device or to an emulator's Unix socket. See TCG, "Trusted Platform Module
// Library", Part 1 section 18 for the framing and Part 3 for each command. Numbers are big-endian.

import { open, stat } from 'node:fs/promises';
import { createConnection } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Bytes } from '../../../security/attestation/bytes.ts';
import { Failure, hasCode } from '../../../common/base/failure.ts';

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

/** The response codes after which a command is retried: TPM_RC_YIELDED, TPM_RC_TESTING and TPM_RC_RETRY. */
const busy = new Set([0x908, 0x90a, 0x922]);
const attempts = 50;
const headerBytes = 10;
const maxResponseBytes = 4096;
/** The response timeout. A TPM can take up to a minute to generate an RSA key. */
const responseTimeoutMs = 120_000;

export const u16 = (value: number): Buffer => Buffer.of(value >> 8, value);
export const u32 = (value: number): Buffer => Buffer.of(value >>> 24, value >> 16, value >> 8, value);

/** Encodes a TPM2B structure: the bytes preceded by their 16-bit length. */
export function sized(...parts: readonly Uint8Array[]): Buffer {
  const bytes = Buffer.concat(parts);
  return Buffer.concat([u16(bytes.length), bytes]);
}

type Command = {
  readonly handles?: readonly number[];
  /** The session that authorises the first handle. If it is given, the response's parameters are preceded by their size. */
  readonly session?: number;
  readonly parameters?: readonly Uint8Array[];
};

/** Sends a command and returns the part of the response that follows the header. */
export type Tpm = (name: keyof typeof codes, command: Command) => Promise<Bytes>;

type Line = { readonly exchange: (bytes: Buffer) => Promise<Buffer>; readonly close: () => Promise<void> };

async function deviceLine(path: string): Promise<Line> {
  const device = await open(path, 'r+');
  return {
    exchange: async (bytes) => {
      await device.write(bytes);
      const { buffer, bytesRead } = await device.read(Buffer.alloc(maxResponseBytes));
      return buffer.subarray(0, bytesRead);
    },
    close: async () => await device.close(),
  };
}

/** Opens a new connection for each command, as swtpm expects. */
function socketLine(path: string): Line {
  return {
    exchange: async (bytes) => {
      const socket = createConnection({ path, signal: AbortSignal.timeout(responseTimeoutMs) });
      socket.write(bytes);
      let answer = Buffer.alloc(0);
      for await (const chunk of socket) {
        answer = Buffer.concat([answer, chunk]);
        if (answer.length >= headerBytes && answer.length >= Math.min(answer.readUInt32BE(2), maxResponseBytes)) break;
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
    // Refuse a regular file, because commands would be written into it.
    if (!found.isCharacterDevice()) throw new TypeError('the TPM path is neither a device nor a socket');
    return await deviceLine(path);
  } catch (error) {
    const sentence = hasCode(error, 'EACCES', 'EPERM')
      ? `This user has no permission to open ${path}. Add the user to the device’s group, usually tss.`
      : `There is no TPM at ${path}. Add a TPM 2.0 to the machine, or specify its device with --tpm.`;
    throw new Failure('option-invalid', sentence, { cause: error });
  }
}

function framed(name: keyof typeof codes, { handles = [], session, parameters = [] }: Command): Buffer {
  // The authorisation area has an empty nonce, the continueSession flag and an empty password.
  const authorisation = session === undefined ? [] : [u32(9), u32(session), sized(), Buffer.of(1), sized()];
  const body = Buffer.concat([...handles.map(u32), ...authorisation, ...parameters]);
  const tag = session === undefined ? 0x8001 : 0x8002;
  return Buffer.concat([u16(tag), u32(headerBytes + body.length), u32(codes[name]), body]);
}

/** Opens the TPM for the duration of `work`. @throws Failure option-invalid if there is no TPM, server-failed if it rejects a command. */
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
            `The TPM rejected the command ${name} with code 0x${code.toString(16)}. Cloister needs a TPM 2.0 whose hierarchies have no password.`,
          );
        await pause(100);
      }
    });
  } catch (error) {
    if (error instanceof Failure) throw error;
    throw new Failure('server-failed', `${path} did not return a valid TPM 2.0 response.`, { cause: error });
  } finally {
    await line.close();
  }
}
