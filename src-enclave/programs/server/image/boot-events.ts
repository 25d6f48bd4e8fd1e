// Carries what a machine's firmware measured before the image to the study office, as lines on the console. These lines are the operator's
// claim, and a TPM signs only the digests, so an event's type and text prove nothing unless the digest confirms them.

import { sha256Hex } from '../../../common/base/digest.ts';
import { Failure } from '../../../common/base/failure.ts';
import { extended, imagePcrs, type Image } from './unified-image.ts';

type BootEvent = { readonly pcr: number; readonly digest: string; readonly text: string };

const [noAction, sha256Algorithm] = [3, 0xb];
const separator = sha256Hex(Buffer.alloc(4));
const printableText = /^[ -~]{1,200}$/;

/** Reads a crypto-agile event log (TCG, "PC Client Platform Firmware Profile": TCG_EfiSpecIdEvent, TCG_PCR_EVENT2). */
function* eventsOfLog(log: Buffer): Generator<BootEvent> {
  let at = 28;
  const take = (length: number): Buffer => {
    if (at + length > log.length) throw new RangeError('the event log is truncated');
    return log.subarray(at, (at += length));
  };
  const number = (): number => take(4).readUInt32LE();
  const header = take(number());
  if (header.toString('latin1', 0, 15) !== 'Spec ID Event03') throw new RangeError('the event log has only SHA-1');
  const sizes = new Map<number, number>();
  for (let index = 0; index < header.readUInt32LE(24); index++)
    sizes.set(header.readUInt16LE(28 + 4 * index), header.readUInt16LE(30 + 4 * index));
  while (at < log.length) {
    const [pcr, type] = [number(), number()];
    let digest: string | null = null;
    for (let left = number(); left > 0; left--) {
      const algorithm = take(2).readUInt16LE();
      const bytes = take(sizes.get(algorithm) ?? Infinity);
      if (algorithm === sha256Algorithm) digest = bytes.toString('hex');
    }
    const data = take(number()).toString('latin1');
    if (type === noAction) continue;
    if (digest === null) throw new RangeError('the event log has no SHA-256 digests');
    const name = digest === separator ? 'separator' : `type 0x${type.toString(16)}`;
    yield { pcr, digest, text: printableText.test(data) ? data : name };
  }
}

const digestsIn = (events: readonly BootEvent[], index: number): readonly string[] =>
  events.flatMap(({ pcr, digest }) => (pcr === index ? digest : []));
const replayed = (digests: readonly string[]): string =>
  extended(...digests.map((digest) => Buffer.from(digest, 'hex')));

/** Lists the events of each PCR that a policy names, and the value that follows from them. @throws RangeError for a malformed log. */
export function describeBootEvents(log: Buffer): readonly string[] {
  const events = [...eventsOfLog(log)];
  return imagePcrs.flatMap((index) => [
    ...events.flatMap(({ pcr, digest, text }) => (pcr === index ? `PCR ${pcr} event: ${digest} ${text}` : [])),
    `PCR ${index} value: ${replayed(digestsIn(events, index))}`,
  ]);
}

export type Firmware = {
  readonly tpmKey: string;
  /** The PCR values on this machine, for each of the images in order. */
  readonly pcrs: readonly Image['pcrs'][];
  /** The events that may stand for a program, which could have changed the image after it was measured. */
  readonly unexplained: readonly BootEvent[];
};

/**
 * Reads the last boot in a saved console output, which must have started one of the images.
 * @param name The file's name, for error messages.
 * @throws Failure option-invalid.
 */
export function readFirmware(output: string, name: string, images: readonly Image[]): Firmware {
  const boot = [...output.matchAll(/TPM attestation key: ([0-9a-f]{64})/g)].at(-1);
  const lines = output.slice(boot?.index);
  const events = [...lines.matchAll(/PCR ([24]) event: ([0-9a-f]{64}) ([ -~]*)/g)].map(
    ([, pcr, digest = '', text = '']) => ({ pcr: Number(pcr), digest, text }),
  );
  const isComplete = [2, 4].every((index) =>
    lines.includes(`PCR ${index} value: ${replayed(digestsIn(events, index))}`),
  );
  if (boot?.[1] === undefined || !isComplete)
    throw new Failure(
      'option-invalid',
      `${name} lacks the TPM’s key or some PCR events. Save the whole console output of one boot as text.`,
    );
  const started = events.filter(({ pcr }) => pcr === 4).slice(-2);
  if (!images.some(({ programs }) => programs.join() === digestsIn(started, 4).join()))
    throw new Failure(
      'option-invalid',
      `The last program that ${name} shows is not this image. Boot this image on the machine, and save the console output again.`,
    );
  const before = events.filter((event) => !started.includes(event));
  return {
    tpmKey: boot[1],
    pcrs: images.map(({ pcrs, programs }) => ({
      ...pcrs,
      2: replayed(digestsIn(before, 2)),
      4: replayed([...digestsIn(before, 4), ...programs]),
    })),
    // A program contains zero bytes, so its digest is never that of a printable text.
    unexplained: before.filter(({ digest, text }) => digest !== separator && digest !== sha256Hex(text)),
  };
}
