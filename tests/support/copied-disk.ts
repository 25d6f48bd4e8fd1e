// Reads a hospital's folders as somebody would who has copied them, but lacks the passphrase. This list of files is kept apart from the
// product's own (plain-files.ts), so that a new kind of file fails the tests until somebody has decided what it may hold.

import { createPrivateKey } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isSealed, keyIdOf, unsealInPlace } from '../../src-enclave/common/base/sealed-bytes.ts';
import { fromStored, holdRootKey } from '../../src-enclave/common/base/sealed-folders.ts';
import { floatTensors, readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { wordsInBytes, filesUnder } from './canary.ts';

const journalHeaderBytes = 56;

const kinds = {
  /** These files must be encrypted with the folder's key. */
  sealed: [
    /^study\/(alone\/)?(training|sums|linear|linear-key|counts-[a-z]+)\.[01]$/,
    /^study\/(noise-key|member-key\.pem|flower-message\.json)$/,
    /^study\/(sampling-secret|members|own-privacy|arithmetic|inference-arithmetic|mask-style|file-defaults|splits-by-hash)\.json$/,
    /^study\/hidden-states\/.*\.part$/,
    /^study\/sparse-deltas\/[0-9a-f]{64}$/,
    /^home\/ledger\/attachments\/[0-9a-f]{64}$/,
  ],
  /** These give the model, and must be encrypted if only the office may take it. */
  model: [
    /^study\/(SIMULATED-)?adapter\/(adapter_model|word_head|sparse_deltas)\.safetensors$/,
    /^study\/(device-key\.pem|flower-node-key\.pem|flower-node\.pub)$/,
  ],
  /** The stored data has its own encryption. */
  stored: [/^home\/vault\/(vault\.json|registry\.db(-wal|-shm)?|content\/[0-9a-f]{40})$/],
  /** These hold terms, settings, counts and hashes. */
  plain: [
    /^study\/(study|agreement|status|left|approved-software|languages)\.json$/,
    /^study\/(invitation\.cloister-study|run-name|events\.jsonl|responses\.jsonl|server-evidence\/accepted\.json)$/,
    /^study\/hidden-states\/(made-for|served|voided)$/,
    /^study\/(SIMULATED-)?adapter\/(adapter_config|cloister|decision|text-profile|languages|memorisation)\.json$/,
    /^home\/ledger\/[^/]+$/,
    /^home\/app\/offices\.json$/,
    // This identity serves only simulated studies. That of real ones is in the stored data.
    /^home\/simulated-members\/[^/]+\/book\.json$/,
    /^home\/models\/[^/]+\.json$/,
    /(^|\/)\.?lock[^/]*$/,
  ],
} as const;

/** Returns everything in these bytes that could be a key of 32 bytes. */
function keysIn(bytes: Buffer): readonly Buffer[] {
  const text = bytes.toString('latin1');
  const found = (pattern: RegExp, encoding: BufferEncoding) =>
    [...new Set(text.match(pattern))].map((key) => Buffer.from(key, encoding));
  const pem = text.startsWith('-----BEGIN PRIVATE')
    ? [createPrivateKey(text).export({ type: 'pkcs8', format: 'der' }).subarray(-32)]
    : [];
  return [
    ...(bytes.length === 32 ? [bytes] : []),
    ...pem,
    ...found(/\b[0-9a-f]{64}\b/g, 'hex'),
    ...found(/[\w+/]{43}=/g, 'base64'),
  ];
}

/** Tries a key both as the folder's and as the one from which that is derived. */
function opensWith(key: Uint8Array, name: string, sealed: Uint8Array): boolean {
  const release = holdRootKey(key);
  try {
    return fromStored(name, Uint8Array.from(sealed)).length >= 0;
  } catch {
    return (
      unsealInPlace(
        { id: keyIdOf(sealed), secret: Buffer.from(key).toString('hex') },
        name,
        Uint8Array.from(sealed),
      ) !== null
    );
  } finally {
    release();
  }
}

/** @param folders The hospital's data folder, study folder and temporary folder. */
export function copyDisk(folders: Readonly<Record<'home' | 'study' | 'temporary', string>>) {
  const files = Object.entries(folders).flatMap(([place, folder]) =>
    filesUnder(folder).map((file) => {
      // A process that is killed can leave the temporary file of an atomic write.
      const name = `${place}/${file}`.replace(/\.[0-9a-f]{12}\.tmp$/, '');
      const kind = Object.entries(kinds).find(([, patterns]) => patterns.some((pattern) => pattern.test(name)))?.[0];
      const bytes = readFileSync(join(folder, file));
      const content = /\.[01]$/.test(name) ? bytes.subarray(journalHeaderBytes) : bytes;
      return { name, kind, bytes, content, isPlain: content.length > 0 && !isSealed(content) };
    }),
  );
  const namesOf = (isChosen: (file: (typeof files)[number]) => boolean) =>
    files.filter(isChosen).map(({ name }) => name);
  const keys = files.flatMap(({ bytes, isPlain, kind }) =>
    isPlain && (kind !== 'stored' || bytes.length < 10_000) ? keysIn(bytes) : [],
  );
  // All files of a folder have the same key, so the smallest stands for the others.
  const [smallest] = files
    .filter(({ name, content }) => name.endsWith('.json') && isSealed(content))
    .sort((a, b) => a.bytes.length - b.bytes.length);
  return {
    names: namesOf(() => true),
    unclassified: namesOf(({ kind }) => kind === undefined),
    plainSecrets: namesOf(({ kind, isPlain }) => kind === 'sealed' && isPlain),
    plainModel: namesOf(({ kind, isPlain }) => kind === 'model' && isPlain),
    withHerWords: namesOf(({ bytes }) => wordsInBytes(bytes).length > 0),
    keys,
    isOpenedBy: (key: Uint8Array) =>
      smallest !== undefined && opensWith(key, basename(smallest.name), smallest.content),
    /** Returns the files that contain trained values of the adapter in this folder. */
    withValuesOf(adapter: string): readonly string[] {
      const tensors = filesUnder(adapter).flatMap((file) =>
        file.endsWith('.safetensors') ? [...floatTensors(readSafetensorsFile(join(adapter, file))).values()] : [],
      );
      const samples = tensors.map(({ values }) => values.slice(0, 8)).filter((values) => new Set(values).size === 8);
      return namesOf(({ bytes }) => samples.some(({ buffer }) => bytes.includes(Buffer.from(buffer))));
    },
  };
}
