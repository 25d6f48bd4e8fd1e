// Manages a hospital's state folder for one study: its device key, the approved terms, the newest policy it has seen, its events and its
// progress. Only one process can have the folder open at a time.

import { existsSync } from 'node:fs';
import { randomBytes, type KeyObject } from 'node:crypto';
import { mkdir, open, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically, sealEarlierFile } from '../../common/base/atomic-file.ts';
import { asFailure, whileDoing } from '../../common/base/failure.ts';
import { takeFolder, type FolderLock } from '../../common/base/folder-lock.ts';
import { openJournal, type Journal } from '../../common/base/journal.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import type { CheckedInvitation } from '../../security/channel/invitation.ts';
import { replaceKey } from '../../federation/participants/lasting-key.ts';
import { forgetNoiseKey } from '../../security/privacy/noise-key.ts';
import { countTopics } from '../../common/schemas/study/count-terms.ts';
import { sumMemorySchema, withoutSecrets } from '../../security/secagg/sum-hospital.ts';
import { newestPolicy, renewalFile } from '../../workflows/runs/study-software.ts';
import { maskStyleSchema, type MaskStyle } from '../../common/schemas/datasets/masking.ts';
import { decodeTerms, type InvitationBody } from '../../common/schemas/study/study.ts';
import { openResponseJournal, type ResponseJournal } from './response-journal.ts';
import type { SeenEvidence } from './server-check.ts';
import { gpuProviderSchema, type GpuProvider } from '../../ml/engine/gpu-probe-result.ts';
import {
  arithmeticSchema,
  preciseArithmeticSchema,
  type Arithmetic,
  type PreciseArithmetic,
} from '../../common/schemas/results/run-plan.ts';
import { type HospitalEvent, type TimedEvent } from '../../common/schemas/study/hospital-events.ts';
import { eventsOfFolder, studyEventsFile } from '../../security/storage/study-events.ts';
import { missingKey, sealFolder } from '../../common/base/sealed-folders.ts';
import { keyWithId, type FolderKey } from '../../common/base/sealed-bytes.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { isPlainInStudy } from '../../security/storage/plain-files.ts';
import {
  expectSameStudy,
  privateKeyIn,
  readFolderRecord,
  sealedSchema,
  writeFolderRecord,
  type DeviceKey,
  type FolderRecord,
} from './folder-identity.ts';
import { hasKeptRows } from './persistent-split.ts';

/** The subfolder that holds the server's most recent attestation evidence. */
export const evidenceFolder = 'server-evidence';

const lettersChoiceFile = 'former-letters.json';
const fileDefaultsFile = 'file-defaults.json';

/** Returns what `hasFileDefaults` has chosen for the study in this folder. */
export async function readsWithFileDefaults(path: string): Promise<boolean> {
  return jsonOrNull((await readTextIfThere(join(path, fileDefaultsFile))) ?? '') === true || !hasKeptRows(path);
}

/** Returns true if the study in this folder, which must have started on a sample, reads the sample letters of an earlier version. */
export async function readsFormerLetters(path: string): Promise<boolean> {
  return jsonOrNull((await readTextIfThere(join(path, lettersChoiceFile))) ?? '') !== false;
}

/** How a process that opens the folder treats its secrets. */
type Sealing = {
  readonly key: FolderKey | null;
  /** False if the process does not train. It can then open a sealed folder without its key. */
  readonly needsSecrets: boolean;
  /** True for a simulation's hospital, whose copy of the model is not an output. */
  readonly isVirtual?: boolean;
  /** The other folders that the process writes to. */
  readonly others?: readonly (string | null)[];
};

export class HospitalFolder {
  readonly path: string;
  readonly device: DeviceKey;
  /** The key from which the hospital's own keys for secure aggregation derive. It is the device key if the study began unsealed. */
  readonly memberKey: KeyObject;
  readonly training: Journal;
  /** The state of secure aggregation that must survive a restart. */
  readonly sums: Journal;
  /** The key for the sums of the linear stage, in training in rounds. */
  readonly linearKey?: Journal | undefined;
  readonly responses: ResponseJournal;
  /** The secret that the rows of each step or round are drawn with. A simulated study has none, so that its seed reproduces it. */
  samplingSecret?: string | undefined;
  #linear: Journal;
  readonly #release: () => void;
  readonly #events: FileHandle;
  readonly #isNew: boolean;
  #record: FolderRecord;
  readonly officeKey: string;
  #renewal: string | null;

  private constructor(
    path: string,
    release: () => void,
    parts: {
      device: DeviceKey;
      memberKey: KeyObject;
      training: Journal;
      sums: Journal;
      linear: Journal;
      linearKey: Journal | undefined;
      responses: ResponseJournal;
      events: FileHandle;
      isNew: boolean;
      record: FolderRecord;
      officeKey: string;
      renewal: string | null;
    },
  ) {
    this.path = path;
    this.#release = release;
    this.memberKey = parts.memberKey;
    this.device = parts.device;
    this.training = parts.training;
    this.sums = parts.sums;
    this.linearKey = parts.linearKey;
    this.responses = parts.responses;
    this.#linear = parts.linear;
    this.#events = parts.events;
    this.#isNew = parts.isNew;
    this.#record = parts.record;
    this.officeKey = parts.officeKey;
    this.#renewal = parts.renewal;
  }

  /** Records the one set of hospitals and rows for which this hospital has contributed to the sums of the linear stage. */
  get linear(): Journal {
    return this.#linear;
  }

  /** Makes `linear` name a set that no request matches, so that this process declines every sum over its training rows. Nothing is saved. */
  declineLinearStage(): void {
    const entry = { sequence: 1, bytes: new TextEncoder().encode('declined') };
    this.#linear = { ...this.#linear, read: () => Promise.resolve(entry) };
  }

  /** @throws Failure data-folder-in-use, not-approved, state-newer, vault-locked, run-invalid, disk-full, no-permission. */
  static async open(
    path: string,
    { invitation: { hospital, terms }, termsHash, officeKey }: CheckedInvitation,
    now: Date,
    sealing: Sealing = { key: null, needsSecrets: true },
  ): Promise<HospitalFolder> {
    let lock: FolderLock | null = null;
    let unseal = (): void => {};
    const release = (): void => {
      unseal();
      lock?.release();
    };
    try {
      await mkdir(path, { recursive: true, mode: 0o700 });
      // A process that was just killed may take a moment to be gone.
      lock = await takeFolder(path, failureMessage('hospitalFolderInUse'), 15_000);
      const approvedAt = now.toISOString();
      const fresh: FolderRecord = { schema: 1, termsHash, hospital, officeKey, approvedAt, policyVersion: 0 };
      const known = await readFolderRecord(path);
      if (known !== null) expectSameStudy(known, fresh);
      const { mode, linear, hasValidationSums, modelFor } = decodeTerms(terms);
      const key = sealing.key && keyWithId(sealing.key, known?.keyId ?? sealing.key.id) ? sealing.key : null;
      const isLocked = key === null && known?.keyId !== undefined;
      if (key === null && ((isLocked && sealing.needsSecrets) || modelFor === 'office'))
        throw missingKey(path, sealing.key !== null);
      const record = { ...(known ?? fresh), ...(key && { schema: sealedSchema, keyId: key.id }) };
      const others = (sealing.others ?? []).filter((other) => other !== null);
      unseal = sealFolder(
        path,
        key,
        isPlainInStudy({ folder: path, others, mayTakeModel: modelFor !== 'office' && !sealing.isVirtual }),
      );
      // An earlier release must refuse the folder before any of its files is encrypted.
      if (known !== null && known.keyId !== record.keyId) await writeFolderRecord(path, record);
      const isNew = known === null;
      const device = await privateKeyIn(path, 'device');
      const hasMemberKey = key !== null && (isNew || existsSync(join(path, 'member-key.pem')));
      const { privateKey: memberKey } = hasMemberKey ? await privateKeyIn(path, 'member') : device;
      const training = await openJournal(path, 'training');
      const sums = await openJournal(path, 'sums');
      const events = await open(join(path, studyEventsFile), 'a+', 0o600);
      await endLastLine(events);
      const renewal = await readTextIfThere(join(path, renewalFile));
      const folder = new HospitalFolder(path, release, {
        device,
        memberKey,
        training,
        sums,
        linear: await openJournal(path, 'linear'),
        linearKey:
          mode === 'rounds' && (linear || hasValidationSums) ? await openJournal(path, 'linear-key') : undefined,
        responses: await openResponseJournal(path),
        events,
        isNew,
        record,
        officeKey,
        renewal,
      });
      if (mode !== 'split' && !terms.isSimulated && !isLocked)
        await folder.#openSamplingSecret(mode === 'steps' && terms.limits !== undefined);
      await folder.#store({ ...record, officeKey });
      return folder;
    } catch (error) {
      release();
      throw asFailure(error, `opening ${path}`, 'join again');
    }
  }

  get policyVersion(): number {
    return this.#record.policyVersion;
  }

  policy(invitation: InvitationBody): string {
    return newestPolicy({ invitation, officeKey: this.officeKey }, this.#renewal);
  }

  async keepRenewal(text: string): Promise<void> {
    await writeFileAtomically(join(this.path, renewalFile), text, 0o600);
    this.#renewal = text;
  }

  /** Records that a policy of this version was accepted, so that older versions are rejected from now on. */
  async acceptedPolicy(version: number): Promise<void> {
    if (version > this.#record.policyVersion) await this.#store({ ...this.#record, policyVersion: version });
  }

  /**
   * Returns the CPU arithmetic or the GPU provider, which is chosen when the study starts here and kept until it ends. An existing folder
   * without a stored choice continues in float32.
   */
  async arithmetic(choose: () => Promise<Arithmetic | GpuProvider>): Promise<Arithmetic | GpuProvider> {
    return await this.#kept('arithmetic.json', z.union([arithmeticSchema, gpuProviderSchema]), async () =>
      this.#isNew ? await choose() : 'float32',
    );
  }

  /**
   * Returns the arithmetic that accompanies int8 for everything except gradients. A study that began here without one continues in int8
   * throughout, because its linear stage must see the same vectors again.
   */
  async inferenceArithmetic(
    choose: () => Promise<PreciseArithmetic | undefined>,
  ): Promise<PreciseArithmetic | undefined> {
    const create = async () => (this.#isNew ? ((await choose()) ?? null) : null);
    return (await this.#kept('inference-arithmetic.json', preciseArithmeticSchema.nullable(), create)) ?? undefined;
  }

  /** Returns how redacted identifiers are written in the texts of a file. The style is fixed when the study starts here. */
  async maskStyle(): Promise<MaskStyle> {
    return await this.#kept('mask-style.json', maskStyleSchema, () => (this.#isNew ? 'words' : 'padded'));
  }

  /**
   * Returns whether a file's rows are assigned to the training, validation and test sets by a hash of the person, which applies only under
   * DP-SGD. The choice is stored when the study first starts at this hospital.
   */
  async splitsByHash(hasNoise: boolean): Promise<boolean> {
    return hasNoise && (await this.#kept('splits-by-hash.json', z.boolean(), () => this.#isNew));
  }

  /** Returns false if a study on a file started here with release 0.5.0 or earlier, whose split and unredacted texts it keeps. */
  async hasFileDefaults(): Promise<boolean> {
    return await this.#kept(fileDefaultsFile, z.boolean(), () => !hasKeptRows(this.path));
  }

  /** Returns true if a study on a sample started here before the sample letters were replaced. */
  async isOfFormerLetters(): Promise<boolean> {
    return await this.#kept(lettersChoiceFile, z.boolean(), () => !this.#isNew);
  }

  /** A study that began here with an earlier release gets no secret, because it must continue with the same batches. */
  async #openSamplingSecret(isRequired: boolean): Promise<void> {
    const create = (): string | null => (this.#isNew || isRequired ? randomBytes(32).toString('hex') : null);
    this.samplingSecret =
      (await this.#kept('sampling-secret.json', z.hex().length(64).nullable(), create)) ?? undefined;
  }

  async #kept<T>(name: string, schema: z.ZodType<T>, choose: () => T | Promise<T>): Promise<T> {
    const file = join(this.path, name);
    await sealEarlierFile(file);
    const text = await readTextIfThere(file);
    if (text !== null) return schema.parse(JSON.parse(text));
    const chosen = await choose();
    await writeFileAtomically(file, `${JSON.stringify(chosen)}\n`, 0o600);
    return chosen;
  }

  async earlierEvents(): Promise<readonly TimedEvent[]> {
    return await eventsOfFolder(this.path);
  }

  async append(event: HospitalEvent, atMs: number): Promise<void> {
    const line = `${JSON.stringify({ atMs, ...event })}\n`;
    await whileDoing('writing the study’s event log', this.#events.appendFile(line), 'join again');
  }

  /** Stores the server's latest attestation evidence, whether accepted or not. If it was accepted, also records the policy's version. */
  async keepEvidence({ atMs, message, reportData, policy, policyVersion, verdict }: SeenEvidence): Promise<void> {
    const folder = join(this.path, evidenceFolder);
    const text = {
      schema: 1,
      at: new Date(atMs).toISOString(),
      reportData: Buffer.from(reportData).toString('hex'),
      policy: Buffer.from(policy).toString('utf8'),
      message: Buffer.from(message).toString('base64'),
      verdict,
    };
    await mkdir(folder, { recursive: true });
    const name = verdict.isAccepted ? 'accepted.json' : 'refused.json';
    await writeFileAtomically(join(folder, name), `${JSON.stringify(text)}\n`, 0o600);
    if (verdict.isAccepted && policyVersion !== null) await this.acceptedPolicy(policyVersion);
  }

  /**
   * Deletes the DP noise key and the seeds of the secure-aggregation masks, when the study has ended or this hospital leaves it. The
   * journals still record which requests were answered, so that none is answered twice.
   * @throws Failure disk-full, no-permission; vault-locked if the seeds are sealed and this process lacks their key.
   */
  async deleteSecrets(): Promise<void> {
    await forgetNoiseKey(this.path);
    if (this.linearKey) await replaceKey(this.linearKey);
    const counts = await Promise.all(countTopics.map(async (topic) => await openJournal(this.path, `counts-${topic}`)));
    for (const journal of [this.sums, ...counts]) {
      const entry = await journal.read();
      const { data: memory } = sumMemorySchema.safeParse(entry && jsonOrNull(Buffer.from(entry.bytes).toString()));
      if (memory === undefined) continue;
      const bytes = Buffer.from(JSON.stringify(withoutSecrets(memory, randomBytes)));
      // A journal keeps its last two entries, so write twice to overwrite the secrets.
      await journal.write([bytes]);
      await journal.write([bytes]);
    }
  }

  async close(): Promise<void> {
    await this.#events.close();
    this.#release();
  }

  async #store(record: FolderRecord): Promise<void> {
    await writeFolderRecord(this.path, record);
    this.#record = record;
  }
}

/** Terminates a last line that a killed process left incomplete, so that the next event is not appended to it. */
async function endLastLine(events: FileHandle): Promise<void> {
  const { size } = await events.stat();
  if (size === 0) return;
  const { buffer } = await events.read(Buffer.alloc(1), 0, 1, size - 1);
  if (buffer.toString() !== '\n') await events.appendFile('\n');
}
