// Opens this computer's stored data for a command. The key comes from the system keystore, or else from a passphrase in a file or typed at
// a hidden prompt. A passphrase is never taken from the command line, where other programs can see it.

import { Failure } from '../../common/base/failure.ts';
import { decodeTyped } from '../../data/readers/typed-text.ts';
import { markInConfinedProcess } from '../../workflows/host/marks-host.ts';
import { openHospitalData, type HospitalData } from '../../data/registry/hospital-data.ts';
import { systemKeystore, type Keystore } from '../../security/storage/keystore.ts';
import { createVault, openVault, openVaultBeside, vaultStatus, type Vault } from '../../security/storage/vault.ts';
import type { Passphrase, Protection, Unlock } from '../../security/storage/vault-key.ts';
import { minPassphraseLength } from '../../security/storage/wrapped-key.ts';
import type { Invocation } from './invocation.ts';
import { optionalText, readGiven } from './read-flags.ts';
import { terminalPrompter, type Prompter } from './prompter.ts';
import { describeMissing } from './data/history-messages.ts';
import { recoveredMessages } from '../../common/i18n/backup-messages.ts';
import { otherDecodings } from '../../migrations/passphrase.ts';

type OpenOptions = {
  /** Whether to create the store if it does not exist. */
  readonly mayCreate?: boolean;
  /** Whether to open the store even if another program has it open, as a run needs to. */
  readonly allowsSharedAccess?: boolean;
  /** Whether the command settles a missing withdrawal, and so needs no warning about it. */
  readonly isSettling?: boolean;
  readonly prompter?: Prompter | null;
};

/** @throws Failure vault-locked, passphrase-wrong, data-folder-in-use, option-invalid, or any failure from opening the store. */
export async function openHospital(asked: Invocation, options: OpenOptions = {}): Promise<HospitalData> {
  const { dataRoot, nowMs } = asked.context;
  const data = await openHospitalData(dataRoot, await openStored(asked, options), nowMs, markInConfinedProcess);
  const missing = options.isSettling === true ? [] : data.records.missingWithdrawals();
  for (const line of [...recoveredMessages(data.recovered, 'en'), ...missing.map(describeMissing)])
    asked.context.stderr.write(`warning: ${line}\n`);
  return data;
}

/** Opens the stored data, runs `work`, and closes the data again. */
export async function withHospital<Result>(
  asked: Invocation,
  options: OpenOptions,
  work: (data: HospitalData) => Promise<Result>,
): Promise<Result> {
  const data = await openHospital(asked, options);
  try {
    return await work(data);
  } finally {
    data.close();
  }
}

export async function openStored(asked: Invocation, options: OpenOptions): Promise<Vault> {
  const { dataRoot } = asked.context;
  const keystore = systemKeystore();
  const prompter = options.prompter === undefined ? terminalPrompter(asked) : options.prompter;
  const { state, protection, isKeystoreAvailable } = await vaultStatus(dataRoot, keystore);
  if (state === 'locked') {
    const open = options.allowsSharedAccess === true ? openVaultBeside : openVault;
    return await open(dataRoot, await unlockOf(protection, keystore, asked, prompter));
  }
  if (options.mayCreate !== true)
    throw new Failure(
      'dataset-missing',
      'No data is stored on this computer yet. Start with cloister import FILE or cloister record add --from FILE.',
    );
  const passphrase = (await passphraseOf(asked))?.passphrase ?? null;
  if (passphrase === null && isKeystoreAvailable) return await createVault(dataRoot, { passphrase: null, keystore });
  const chosen = passphrase ?? (prompter === null ? null : await choosePassphrase(prompter, asked));
  if (chosen === null)
    throw new Failure(
      'vault-locked',
      'This computer has no keystore, so the stored data needs a passphrase. Save one of at least ' +
        `${minPassphraseLength} characters in a file that only you can read, and pass --passphrase-file FILE.`,
    );
  return await createVault(dataRoot, { passphrase: chosen, keystore });
}

/** Returns the credentials that unlock an existing store. @throws Failure vault-locked, option-invalid. */
export async function unlockOf(
  protection: Protection | null,
  keystore: Keystore,
  asked: Invocation,
  prompter: Prompter | null,
): Promise<Unlock> {
  if (protection === 'keystore') return { passphrase: null, keystore };
  const passphrase = (await passphraseOf(asked)) ?? (await askPassphrase(prompter, 'stored data'));
  if (passphrase === null)
    throw new Failure(
      'vault-locked',
      'The stored data is locked. Save its passphrase in a file, and pass --passphrase-file FILE or set CLOISTER_PASSPHRASE_FILE.',
    );
  return { ...passphrase, keystore };
}

/** Prompts for a passphrase. Returns null if the session is not interactive. */
export async function askPassphrase(prompter: Prompter | null, of: string): Promise<Passphrase | null> {
  return prompter === null ? null : { passphrase: await prompter.secret(`Passphrase for the ${of}`) };
}

async function choosePassphrase(prompter: Prompter, { context }: Invocation): Promise<string> {
  context.stdout.write(
    'This computer has no keystore, so the stored data needs a passphrase. If you lose the passphrase, the data cannot be recovered without a recovery sheet. Save one in the app, under Settings › Stored data.\n',
  );
  return await newPassphrase(prompter, 'Run the command again.');
}

/**
 * Prompts for a new passphrase twice.
 * @param next The advice that is added to the error message if the two entries differ.
 * @throws Failure option-invalid.
 */
export async function newPassphrase(prompter: Prompter, next: string): Promise<string> {
  const first = await prompter.secret(`New passphrase (at least ${minPassphraseLength} characters)`);
  await confirmPassphrase(prompter, first, next);
  return first;
}

/** Returns a function that reads `--new-passphrase-file`, or else prompts. @throws Failure option-invalid if neither is possible. */
export function newPassphraseSource(asked: Invocation): () => Promise<string> {
  const file = optionalText(asked.given, 'newPassphraseFile');
  if (file !== null) return async () => (await readPassphrase(file)).passphrase;
  const prompter = terminalPrompter(asked);
  if (prompter !== null) return async () => await newPassphrase(prompter, 'The passphrase was not changed.');
  throw new Failure('option-invalid', 'Run this command in a terminal, or pass --new-passphrase-file FILE.');
}

/** Asks for a new passphrase once more. @throws Failure option-invalid, whose message ends with `next`, if the two differ. */
export async function confirmPassphrase(prompter: Prompter, first: string, next: string): Promise<void> {
  const second = await prompter.secret('Repeat the passphrase');
  if (first !== second) throw new Failure('option-invalid', `The passphrases do not match. ${next}`);
}

/** Reads the file that `--passphrase-file` or the environment names. Returns null if there is none. @throws Failure option-invalid. */
export async function passphraseOf({ given, context }: Invocation): Promise<Passphrase | null> {
  if (context.typedPassphrase !== undefined) return { passphrase: context.typedPassphrase };
  const path = optionalText(given, 'passphraseFile') ?? context.environment['CLOISTER_PASSPHRASE_FILE'] ?? null;
  return path === null || path === '' ? null : await readPassphrase(path);
}

/** Reads a passphrase from the first line of a file, with alternative decodings of that line. @throws Failure option-invalid. */
export async function readPassphrase(path: string): Promise<Passphrase> {
  const bytes = await readGiven(path, 'passphrase file');
  const { text, codePage } = await decodeTyped(bytes);
  const lines = [text, ...otherDecodings(bytes, codePage === undefined)].map((one) => one.split(/\r?\n/, 1)[0] ?? '');
  // The line is also tried without trailing whitespace, because cmd.exe's `echo` appends a space.
  const [passphrase = '', ...otherReadings] = new Set([...lines, lines[0]?.trimEnd() ?? '']);
  return { passphrase, otherReadings };
}
