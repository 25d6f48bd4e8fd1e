// Implements `cloister audit`: verifies this computer's audit log, shows its entries, produces a signed head to deposit elsewhere, exports
// the log and removes old entries. It is loaded only when one of these commands runs. All but `retain` only read the log, and may run while
// the app writes to it.

import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { systemClock } from '../../../common/base/clock.ts';
import { dataFolders } from '../../../common/base/data-root.ts';
import { assertNever } from '../../../common/base/expect.ts';
import { asFailure, Failure } from '../../../common/base/failure.ts';
import { rename } from '../../../common/base/rename.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import { makeDeposit } from '../../../security/ledger/deposit.ts';
import { exportLines } from '../../../security/ledger/export-lines.ts';
import { type Head, parseHead } from '../../../security/ledger/head.ts';
import { type AuditEntry, readEntries, readLastIndex } from '../../../security/ledger/read-chain.ts';
import { type BrokenChain, type IntactChain, verifyChain } from '../../../security/ledger/verify-chain.ts';
import { formatCount } from '../../../reports/format.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { optionalText, readOr, wholeNumber } from '../read-flags.ts';
import { expectNewFile } from './record-commands.ts';
import { localTime } from '../../../reports/local-time.ts';
import { shellWord } from '../train/run-to-end.ts';

export type AuditAction = 'verify' | 'show' | 'head' | 'export' | 'retain';

const maxHeadBytes = 10_000;
const maxEntriesShown = 10_000;

/** @throws Failure run-missing, option-invalid, run-invalid, state-newer, no-permission. */
export async function runAuditCommand(action: AuditAction, asked: Invocation): Promise<ExitCode> {
  const { given, isJson, context, print } = asked;
  const folder = optionalText(given, 'state') ?? dataFolders(context.dataRoot).ledger;
  const printBroken = (broken: BrokenChain): ExitCode => {
    const { kind: verdict, ...rest } = broken;
    print({ verdict, ...rest }, describeBroken(broken));
    return exitCodes.evidenceBad;
  };
  switch (action) {
    case 'verify': {
      const found = await verifyChain(folder, await depositedOf(given));
      if (found.kind === 'broken') return printBroken(found);
      const { kind: verdict, ...rest } = found;
      print({ verdict, ...rest }, describeIntact(found));
      return exitCodes.ok;
    }
    case 'show': {
      const limit = wholeNumber(given, 'limit', maxEntriesShown) ?? 20;
      const from = wholeNumber(given, 'from') ?? Math.max(1, (await readLastIndex(folder)) - limit + 1);
      const entries = await readEntries(folder, { from, limit });
      print(
        { entries },
        entries.length === 0 ? ['The audit log has no entries in this range.'] : entries.map(describeEntry),
      );
      return exitCodes.ok;
    }
    case 'head': {
      const out = optionalText(given, 'out');
      // Never overwrite a saved head (the signed hash of the log's latest entry): an older one can detect tampering that a newer one may
      // miss.
      expectNewFile(out);
      const made = await makeDeposit(folder, systemClock.now);
      if (made.kind === 'broken') return printBroken(made);
      if (out !== null) await writeOut(out, [`${JSON.stringify(made.head, null, 2)}\n`]);
      print({ head: made.head, out }, describeHead(made.head, out));
      return exitCodes.ok;
    }
    case 'export': {
      const out = optionalText(given, 'out');
      if (isJson && out === null)
        throw new Failure(
          'option-invalid',
          '--json requires --out, because the export would otherwise be mixed with the JSON result.',
        );
      expectNewFile(out);
      const found = await verifyChain(folder, await depositedOf(given));
      // A log that fails verification is not exported, because the export would pass for a valid record.
      if (found.kind === 'broken') return printBroken(found);
      const isFhir = given['fhir'] === true;
      const lines = exportLines(folder, found, isFhir);
      const form = isFhir ? 'FHIR R5 AuditEvent' : 'JSON';
      const said = `Exported ${formatCount(found.entries)} entries as ${form}, one per line.`;
      if (out === null) {
        for await (const line of lines) if (!context.stdout.write(line)) await once(context.stdout, 'drain');
        context.stderr.write(`${said}\n`);
      } else {
        await writeOut(out, lines);
        print({ out, entries: found.entries, form, chain: found.chain }, [said, `File      ${out}`]);
      }
      return exitCodes.ok;
    }
    case 'retain': {
      const years = wholeNumber(given, 'years', 100);
      if (years === null)
        throw new Failure(
          'option-invalid',
          '--years is required. Pass the number of years to keep, such as --years 10.',
        );
      if (given['yes'] !== true)
        throw new Failure('option-invalid', 'Removed audit log entries cannot be restored. Pass --yes to confirm.');
      // Verify first, so that nothing is removed from a broken log and no new log is created where none exists.
      const found = await verifyChain(folder);
      if (found.kind === 'broken') return printBroken(found);
      const before = new Date(systemClock.now());
      before.setUTCFullYear(before.getUTCFullYear() - years);
      const removed = await openAuditLog(folder, systemClock.now).use(
        async (chain) => await chain.retain({ beforeMs: before.getTime() }),
      );
      print(
        { removed },
        removed === null
          ? 'Nothing was removed. The oldest log file is too recent, or has entries on which withdrawals, exports or privacy budgets depend.'
          : `Removed entries ${formatCount(removed.entries.first)} to ${formatCount(removed.entries.last)}. A signed entry records the removal.`,
      );
      return exitCodes.ok;
    }
    default:
      return assertNever(action);
  }
}

async function depositedOf(given: GivenFlags): Promise<{ deposited?: Head }> {
  const path = optionalText(given, 'head');
  if (path === null) return {};
  const bytes = readOr(path, `Cannot read ${path}. Check the path passed to --head.`);
  return { deposited: parseHead(bytes.subarray(0, maxHeadBytes)) };
}

/** Streams the lines to a temporary file and then renames it, so that the output is either complete or absent. */
async function writeOut(path: string, lines: Iterable<string> | AsyncIterable<string>): Promise<void> {
  const draft = `${path}.tmp`;
  try {
    await pipeline(lines, createWriteStream(draft, { mode: 0o600, flush: true }));
    await rename(draft, path);
  } catch (error) {
    await rm(draft, { force: true }).catch(() => undefined);
    const failure = asFailure(error, `writing ${path}`, 'try again');
    if (failure instanceof Failure) throw failure;
    throw new Failure('option-invalid', `Cannot write ${path}. Choose a file in an existing folder.`, {
      cause: error,
    });
  }
}

function describeIntact(found: IntactChain): readonly string[] {
  const { entries, first, lastSigned, unsigned, unfinishedBytes, chain, key, deposited } = found;
  const signed = lastSigned === null ? 'not signed yet' : `last signed on ${localTime(lastSigned.at)}`;
  return [
    `The audit log is intact: ${formatCount(entries)} entries, ${signed}.`,
    `Chain     ${chain}`,
    `Key       ${key}`,
    ...(unsigned > 0
      ? [`Unsigned  ${formatCount(unsigned)} at the end of the log (no signature covers these entries yet)`]
      : []),
    ...(first > 1
      ? [`Starts    at entry ${formatCount(first)} (a signed entry records the removal of earlier entries)`]
      : []),
    ...(unfinishedBytes > 0
      ? [
          `Partial   ${formatCount(unfinishedBytes)} bytes at the end of the log (left by a crash, or still being written)`,
        ]
      : []),
    describeDeposited(deposited),
  ];
}

function describeDeposited(deposited: IntactChain['deposited']): string {
  switch (deposited) {
    case 'contained':
      return 'The log contains the saved head, so it was not truncated or rolled back before that entry.';
    case 'too-old':
      return 'The saved head is older than the oldest retained entry and cannot be compared. Pass a newer one with --head.';
    case 'none':
      return 'Truncation and rollback were not checked. To check them, pass a file from cloister audit head with --head.';
    default:
      return assertNever(deposited);
  }
}

function describeBroken(broken: BrokenChain): readonly string[] {
  const { segment, reason, intactBefore, signedBefore, lastSigned } = broken;
  return [
    faultSentence(broken),
    `The ${formatCount(intactBefore)} earlier entries form an unbroken chain, and ${formatCount(signedBefore)} of them are signed with the device key.`,
    `Location  segment ${segment} (${reason})`,
    ...(lastSigned === null
      ? []
      : [`Signed    up to entry ${formatCount(lastSigned.index)}, on ${localTime(lastSigned.at)}`]),
  ];
}

function faultSentence({ index, reason }: BrokenChain): string {
  const entry = `Entry ${formatCount(index)}`;
  switch (reason) {
    case 'changed':
      return `${entry} was modified.`;
    case 'missing':
      return `${entry} is missing.`;
    case 'reordered':
      return `${entry} is out of order.`;
    case 'inserted':
      return `${entry} was inserted or duplicated.`;
    case 'bad-signature':
      return `${entry} has an invalid signature: the entries since the previous signature were rewritten.`;
    case 'older-than-deposited':
      return `${entry} is missing: the log ends before the saved head. The log was truncated or replaced with an older copy.`;
    case 'other-chain':
      return 'The saved head belongs to a different audit log: this log was started again from scratch.';
    default:
      return assertNever(reason);
  }
}

function describeHead({ index, at, hash, chain }: Head, out: string | null): readonly string[] {
  return [
    `Signed the audit log up to entry ${formatCount(index)} (${localTime(at)}).`,
    `Hash      ${hash}`,
    `Chain     ${chain}`,
    out === null
      ? 'To save this head for later verification, pass --out FILE.'
      : `Store ${out} on another computer, or print it. To verify the log against it, run: cloister audit verify --head ${shellWord(out)}`,
  ];
}

function describeEntry({ index, at, event }: AuditEntry): string {
  const start = `${formatCount(index).padStart(9)}  ${localTime(at).padStart(21)}`;
  if (event.kind !== 'event') return `${start}  ${'system'.padEnd(10)}  ${logWords[event.kind]}`;
  const { role, action, outcome, object, study } = event;
  const about = [
    object === undefined ? null : `${object.kind} ${object.id}`,
    study === undefined ? null : `in ${study}`,
  ];
  const parts = [
    role.padEnd(10),
    action.padEnd(22),
    outcome.padEnd(9),
    about.filter((part) => part !== null).join(' '),
  ];
  return `${start}  ${parts.join('  ')}`.trimEnd();
}

const logWords: Readonly<Record<Exclude<AuditEntry['event']['kind'], 'event'>, string>> = {
  segment: 'started a new log file',
  head: 'signed all earlier entries',
  unclosed: 'the program exited without closing the log',
  torn: 'removed an incomplete entry',
  retention: 'removed old log files',
};
