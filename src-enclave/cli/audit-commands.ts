// Implements `cloister audit`: verifies this computer's audit log, shows its entries, produces a signed head to deposit elsewhere, exports
// the log and removes old entries. It is loaded only when one of these commands runs. All but `retain` only read the log, and may run while
// the app writes to it.

import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { systemClock } from '../base/clock.ts';
import { dataFolders } from '../base/data-root.ts';
import { assertNever } from '../base/expect.ts';
import { asFailure, Failure } from '../base/failure.ts';
import { rename } from '../base/rename.ts';
import { openAuditLog } from '../ledger/audit-log.ts';
import { makeDeposit } from '../ledger/deposit.ts';
import { exportLines } from '../ledger/export-lines.ts';
import { type Head, parseHead } from '../ledger/head.ts';
import { type AuditEntry, readEntries, readLastIndex } from '../ledger/read-chain.ts';
import { type BrokenChain, type IntactChain, verifyChain } from '../ledger/verify-chain.ts';
import { formatCount } from '../report/format.ts';
import type { Invocation, GivenFlags } from './asked.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';
import { optionalText, readOr, wholeNumber } from './given-flags.ts';
import { expectNewFile } from './record-commands.ts';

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
      print({ entries }, entries.length === 0 ? ['No entries from there on.'] : entries.map(describeEntry));
      return exitCodes.ok;
    }
    case 'head': {
      const out = optionalText(given, 'out');
      // Never overwrite an older head: it can detect tampering that a newer one may miss.
      expectNewFile(out);
      const made = await makeDeposit(folder, systemClock.now);
      if (made.kind === 'broken') return printBroken(made);
      if (out !== null) await writeOut(out, [`${JSON.stringify(made.head, null, 2)}\n`]);
      print({ head: made.head, out }, describeHead(made.head, out));
      return exitCodes.ok;
    }
    case 'export': {
      const out = optionalText(given, 'out');
      if (isJson && out === null) throw new Failure('option-invalid', '--json needs --out: the export itself is JSON.');
      expectNewFile(out);
      const found = await verifyChain(folder, await depositedOf(given));
      // A log that fails verification is not exported, because the export would pass for a valid record.
      if (found.kind === 'broken') return printBroken(found);
      const isFhir = given['fhir'] === true;
      const lines = exportLines(folder, found, isFhir);
      const form = isFhir ? 'FHIR R5 AuditEvent' : 'JSON';
      const said = `Exported ${formatCount(found.entries)} entries as ${form}, one a line.`;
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
      if (years === null) throw new Failure('option-invalid', 'Say how many years are kept: --years 10.');
      if (given['yes'] !== true)
        throw new Failure('option-invalid', 'Removed entries cannot be brought back. Give --yes to remove them.');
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
          ? 'No file of the log is old enough; nothing was removed.'
          : `Removed entries ${formatCount(removed.entries.first)} to ${formatCount(removed.entries.last)}. A signed entry says so.`,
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
  const bytes = readOr(path, `${path} cannot be read. Give the path of a file.`);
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
    throw new Failure('option-invalid', `${path} cannot be written. Give a file in a folder that is there.`, {
      cause: error,
    });
  }
}

function describeIntact(found: IntactChain): readonly string[] {
  const { entries, first, lastSigned, unsigned, unfinishedBytes, chain, key, deposited } = found;
  const signed = lastSigned === null ? 'not signed yet' : `last signed ${lastSigned.at}`;
  return [
    `${formatCount(entries)} entries, chain unbroken, ${signed}.`,
    `Chain     ${chain}`,
    `Key       ${key}`,
    ...(unsigned > 0 ? [`Unsigned  ${formatCount(unsigned)} at the end: nobody vouches for these yet`] : []),
    ...(first > 1 ? [`Begins    at entry ${formatCount(first)}; a signed entry says what was removed before it`] : []),
    ...(unfinishedBytes > 0
      ? [`Unfinished  ${formatCount(unfinishedBytes)} bytes at the end: a crash, or an entry being written now`]
      : []),
    describeDeposited(deposited),
  ];
}

function describeDeposited(deposited: IntactChain['deposited']): string {
  switch (deposited) {
    case 'contained':
      return 'The deposited head is in this log: nothing up to it was cut or put back.';
    case 'too-old':
      return 'The deposited head is older than what is kept, and could not be compared. Give a newer one.';
    case 'none':
      return 'No deposited head was given: a cut end or an older copy cannot be seen without one (--head).';
    default:
      return assertNever(deposited);
  }
}

function describeBroken(broken: BrokenChain): readonly string[] {
  const { segment, reason, intactBefore, signedBefore, lastSigned } = broken;
  return [
    faultSentence(broken),
    `Before it ${formatCount(intactBefore)} entries fit together; the device key vouches for ${formatCount(signedBefore)} of them.`,
    `Where     segment ${segment} (${reason})`,
    ...(lastSigned === null ? [] : [`Signed    entry ${formatCount(lastSigned.index)}, ${lastSigned.at}`]),
  ];
}

function faultSentence({ index, reason }: BrokenChain): string {
  const entry = `Entry ${formatCount(index)}`;
  switch (reason) {
    case 'changed':
      return `${entry} was changed.`;
    case 'missing':
      return `${entry} is missing.`;
    case 'reordered':
      return `${entry} is not in its place: entries were put in another order.`;
    case 'inserted':
      return `${entry} was inserted, or put there a second time.`;
    case 'bad-signature':
      return `${entry} is not signed by the key of this log: entries since the signature before were rewritten.`;
    case 'older-than-deposited':
      return `${entry} is missing: the log ends before the deposited head. Its end was cut, or an older copy was put back.`;
    case 'other-chain':
      return 'This is not the log whose head was deposited: it was started again.';
    default:
      return assertNever(reason);
  }
}

function describeHead({ index, at, hash, chain }: Head, out: string | null): readonly string[] {
  return [
    `Signed everything up to entry ${formatCount(index)}, ${at}.`,
    `Hash      ${hash}`,
    `Chain     ${chain}`,
    out === null
      ? 'Give --out FILE for a file to deposit.'
      : `Keep ${out} on another computer, or print it: cloister audit verify --head ${out}`,
  ];
}

function describeEntry({ index, at, event }: AuditEntry): string {
  const start = `${formatCount(index).padStart(9)}  ${at}`;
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
  segment: 'the log goes on in a new file',
  head: 'everything before this was signed',
  unclosed: 'the program had ended without closing the log',
  torn: 'an unfinished line was cut',
  retention: 'old parts of the log were removed',
};
