// Checks whether the Windows firewall is set to block a program's outgoing connections. The firewall does not filter loopback, so a test
// connection would prove nothing; its registry settings are read instead, which is weaker evidence. The keys and the rule grammar follow
// [MS-GPFAS] 2.2.2 and 2.2.3. Intune's settings have the names of Microsoft's Firewall CSP, and are stored under the local key, in `Mdm`.

import { basename } from 'node:path';
import { enclaveProgram } from '../../common/base/enclave-program.ts';
import type { Confinement } from '../../common/ipc/app-records.ts';
import { openRegistry, type ReadKey } from './windows-registry.ts';

type FirewallRule = NonNullable<Confinement['firewall']>;

const localKey = String.raw`SYSTEM\CurrentControlSet\Services\SharedAccess\Parameters\FirewallPolicy`;
const policyKey = String.raw`SOFTWARE\Policies\Microsoft\WindowsFirewall`;
const intuneKey = `${localKey}\\Mdm`;
const profiles = [
  { local: 'DomainProfile', policy: 'DomainProfile' },
  { local: 'StandardProfile', policy: 'PrivateProfile' },
  { local: 'PublicProfile', policy: 'PublicProfile' },
] as const;

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * True if a firewall rule blocks all outgoing traffic of the program. Apart from descriptive fields, it may have only Action, Active, Dir
 * and App, because any other would narrow it to certain ports, addresses or network types.
 */
function blocksAll(rule: string, program: string, environment: Environment): boolean {
  const fields = rule
    .replaceAll(/%(\w+)%/g, (whole, name: string) => environment[name] ?? whole)
    .toLowerCase()
    .split('|')
    .slice(1)
    .filter((field) => !/^(name=|desc=|embedctxt=|$)/.test(field));
  const wanted = ['action=block', 'active=true', 'dir=out', `app=${program.toLowerCase()}`];
  return fields.length === wanted.length && wanted.every((field) => fields.includes(field));
}

export function firewallRule(readKey: ReadKey, program: string, environment: Environment): FirewallRule {
  const withRule = [localKey, policyKey, intuneKey].filter((key) =>
    [...readKey(`${key}\\FirewallRules`).values()].some((rule) => blocksAll(String(rule), program, environment)),
  );
  if (withRule.length === 0) return 'none';
  // Either policy overrides the local setting. If the two disagree, the one that disables the rule is assumed to win.
  const isApplied = profiles.every((profile) => {
    const policies = [
      { key: policyKey, values: readKey(`${policyKey}\\${profile.policy}`) },
      { key: intuneKey, values: readKey(`${intuneKey}\\${profile.local}`) },
    ];
    const managed = policies.flatMap(({ values }) => values.get('enablefirewall') ?? []);
    const switches = managed.length > 0 ? managed : [readKey(`${localKey}\\${profile.local}`).get('enablefirewall')];
    return (
      !switches.includes(0) &&
      policies.every(({ key, values }) => withRule.includes(key) || values.get('allowlocalpolicymerge') !== 0)
    );
  });
  return isApplied ? 'set' : 'not-applied';
}

/**
 * Returns the firewall's state for this process. The result is empty unless this is the enclave's own executable on Windows and the
 * registry can be read.
 */
export async function ownFirewallRule(): Promise<Pick<Confinement, 'firewall'>> {
  if (process.platform !== 'win32' || basename(process.execPath).toLowerCase() !== enclaveProgram) return {};
  const readKey = await openRegistry().catch(() => null);
  return readKey === null ? {} : { firewall: firewallRule(readKey, process.execPath, process.env) };
}
