// Finds the TCB (trusted computing base) levels that the platform, the quoting enclave and the TDX module reach in Intel's collateral, and
// combines them into one status.

import { equalUnderMask, fromHex, toHex } from '../bytes.ts';
import { permit } from '../errors.ts';
import type { QeIdentity, StatedStatus, TcbInfo } from './collateral.ts';
import type { PckFacts } from './pck.ts';
import type { QuoteBody, SgxReport, TdReport } from './quote.ts';

/**
 * A status stated by Intel, or a derived "relaunch advised" status: the firmware was out of date when the guest was launched and has been
 * updated since.
 */
export type TcbStatus = StatedStatus | 'TDRelaunchAdvised' | 'TDRelaunchAdvisedConfigurationNeeded';

type TcbLevel = {
  readonly tcbDate: string;
  readonly tcbStatus: StatedStatus;
  readonly advisoryIDs: readonly string[];
};

const meets = (has: readonly number[], asked: readonly { readonly svn: number }[]): boolean =>
  asked.every(({ svn }, index) => (has[index] ?? -1) >= svn);

/**
 * Returns the first TCB level whose component versions the platform meets.
 * @throws PolicyError tcb-level-not-found.
 */
export function platformLevel({ tcbLevels }: TcbInfo, pck: PckFacts, body: QuoteBody): TcbLevel {
  const level = tcbLevels.find(
    ({ tcb }) =>
      meets(pck.components, tcb.sgxtcbcomponents) &&
      pck.pceSvn >= tcb.pcesvn &&
      (body.tee === 'sgx' || meetsTdx(body.report, tcb.tdxtcbcomponents)),
  );
  permit(level !== undefined, 'tcb-level-not-found');
  return level;
}

/**
 * Compares the TDX components with a level. If the TDX module has its own version, the first two components are skipped, because
 * `moduleLevel` checks them.
 */
function meetsTdx({ teeTcbSvn }: TdReport, asked: readonly { readonly svn: number }[] | undefined): boolean {
  if (asked === undefined) return false;
  const first = (teeTcbSvn[1] ?? 0) > 0 ? 2 : 0;
  return meets([...teeTcbSvn.subarray(first)], asked.slice(first));
}

function identityOf(identities: TcbInfo['tdxModuleIdentities'], version: number) {
  const id = `TDX_${toHex(Uint8Array.of(version))}`;
  return identities?.find((one) => one.id.toUpperCase() === id.toUpperCase());
}

/**
 * Returns the TCB level of the TDX module, or null if the platform's level covers it.
 * @throws PolicyError tcb-level-not-found.
 */
export function moduleLevel({ tdxModule, tdxModuleIdentities }: TcbInfo, report: TdReport): TcbLevel | null {
  const [svn = 0, version = 0] = report.teeTcbSvn;
  const module = version > 0 ? identityOf(tdxModuleIdentities, version) : tdxModule;
  const isIntels =
    module !== undefined &&
    module.mrsigner.toLowerCase() === toHex(report.mrSignerSeam) &&
    equalUnderMask(fromHex(module.attributesMask), fromHex(module.attributes), report.seamAttributes);
  permit(isIntels, 'tcb-level-not-found');
  if (version === 0) return null;
  const levels = 'tcbLevels' in module && Array.isArray(module.tcbLevels) ? module.tcbLevels : [];
  const level = levels.find(({ tcb }) => svn >= tcb.isvsvn);
  permit(level !== undefined, 'tcb-level-not-found');
  return level;
}

/**
 * Returns the TCB level of the quoting enclave.
 * @throws PolicyError tcb-level-not-found.
 */
export function qeLevel({ tcbLevels }: QeIdentity, { isvSvn }: SgxReport): TcbLevel {
  const level = tcbLevels.find(({ tcb }) => isvSvn >= tcb.isvsvn);
  permit(level !== undefined, 'tcb-level-not-found');
  return level;
}

/** Combines statuses into the worst case, tracking "out of date", "configuration needed" and "software hardening needed" separately. */
export function mergedStatus(statuses: readonly StatedStatus[]): StatedStatus {
  const has = (word: string): boolean => statuses.some((status) => status.includes(word));
  if (has('Revoked')) return 'Revoked';
  if (has('OutOfDate')) return has('Configuration') ? 'OutOfDateConfigurationNeeded' : 'OutOfDate';
  if (has('Configuration')) return has('SWHardening') ? 'ConfigurationAndSWHardeningNeeded' : 'ConfigurationNeeded';
  return has('SWHardening') ? 'SWHardeningNeeded' : 'UpToDate';
}

export function mergedAdvisories(levels: readonly TcbLevel[]): readonly string[] {
  return [...new Set(levels.flatMap(({ advisoryIDs }) => advisoryIDs))].sort();
}

/**
 * Returns true if relaunching the guest would bring it up to date, because the host's TDX module has been updated to the newest version
 * since the launch (Intel, Quote Verification Library, Checks/TDRelaunchCheck.cpp). `module` and `qe` are the levels found for the guest's
 * launch.
 */
export function isRelaunchEnough(
  { tcbLevels, tdxModuleIdentities }: TcbInfo,
  pck: PckFacts,
  { later }: TdReport,
  module: TcbLevel | null,
  qe: TcbLevel,
): boolean {
  const platform = tcbLevels.find(({ tcb }) => meets(pck.components, tcb.sgxtcbcomponents) && pck.pceSvn >= tcb.pcesvn);
  const isOld = (level: TcbLevel | undefined): boolean =>
    level === undefined || level.tcbStatus.startsWith('OutOfDate') || level.tcbStatus === 'Revoked';
  const newest = tcbLevels[0]?.tcb.tdxtcbcomponents;
  if (later === null || newest === undefined || isOld(platform) || isOld(qe) || module?.tcbStatus !== 'OutOfDate')
    return false;
  const [svn = 0, version = 0, microcode = 0] = later.teeTcbSvn;
  const newestModule =
    version === 0 ? newest[0]?.svn : identityOf(tdxModuleIdentities, version)?.tcbLevels[0]?.tcb.isvsvn;
  return newestModule !== undefined && svn >= newestModule && microcode >= (newest[2]?.svn ?? 0);
}

const week = 7 * 86_400_000;

/**
 * Returns true if a level became out of date at most `graceMs` ago. Intel serves two versions of its TCB info (PCS, `update=early` and
 * `standard`): the early one marks a level out of date on the day newer firmware is released, and the standard one 52 weeks later. A
 * response does not say which it is, so one seen 51 weeks or more after that day may be the standard one.
 */
export function isInGracePeriod(levels: readonly TcbLevel[], level: TcbLevel, atMs: number, graceMs: number): boolean {
  const sinceMs = atMs - supersededMs(levels, level);
  return sinceMs <= graceMs || (sinceMs >= 51 * week && sinceMs <= 52 * week + graceMs);
}

/**
 * Returns when the first firmware newer than this level was released, in milliseconds since 1970. Without a newer level, returns the
 * level's own date.
 */
function supersededMs(levels: readonly TcbLevel[], level: TcbLevel): number {
  const ownMs = Date.parse(level.tcbDate);
  const newer = levels.map(({ tcbDate }) => Date.parse(tcbDate)).filter((ms) => ms > ownMs);
  return newer.length === 0 ? ownMs : Math.min(...newer);
}
