import { expect, it } from 'vitest';
import { expectConfined } from '../../../../src-enclave/security/confinement/confine.ts';
import { firewallRule } from '../../../../src-enclave/security/confinement/firewall-rule.ts';
import { confinementLine } from '../../../../src-enclave/workflows/host/checkup/confinement-check.ts';
import { unconfined } from '../../../support/unconfined.ts';

const program = String.raw`C:\Program Files\Cloister\cloister-enclave.exe`;
const rule = `v2.33|Action=Block|Active=TRUE|Dir=Out|App=${program}|Name=Cloister enclave|`;

type Keys = Readonly<Record<string, Readonly<Record<string, string | number>>>>;

/** Keys by the last two parts of their path. */
function found(keys: Keys): string {
  const readKey = (path: string) => new Map(Object.entries(keys[path.split('\\').slice(-2).join('/')] ?? {}));
  return firewallRule(readKey, program, { ProgramFiles: String.raw`C:\Program Files` });
}

const local = (text = rule): Keys => ({ 'FirewallPolicy/FirewallRules': { other: 'v2.33|Action=Allow|', text } });
const byPolicy: Keys = { 'WindowsFirewall/FirewallRules': { rule } };
const ignoringLocal: Keys = { 'WindowsFirewall/DomainProfile': { allowlocalpolicymerge: 0 } };
const intune = (values: Keys[string]): Keys => ({ 'Mdm/StandardProfile': values });
const off: Keys = { 'FirewallPolicy/StandardProfile': { enablefirewall: 0 } };

it.each([
  ['the installer’s rule', local(), 'set'],
  [
    'one with a variable, in other case',
    local(rule.replace(program, String.raw`%ProgramFiles%\CLOISTER\cloister-enclave.exe`)),
    'set',
  ],
  ['no rule', {}, 'none'],
  ['one for another installation', local(rule.replace('C:', 'D:')), 'none'],
  ['one that is switched off', local(rule.replace('TRUE', 'FALSE')), 'none'],
  ['one for what comes in', local(rule.replace('Out', 'In')), 'none'],
  ['one that allows', local(rule.replace('Block', 'Allow')), 'none'],
  ['one for one port', local(`${rule}Protocol=6|RPort=80|`), 'none'],
  ['a firewall that is off', { ...local(), ...off }, 'not-applied'],
  [
    'one that policy switches on',
    { ...local(), ...off, 'WindowsFirewall/PrivateProfile': { enablefirewall: 1 } },
    'set',
  ],
  ['a policy that ignores local rules', { ...local(), ...ignoringLocal }, 'not-applied'],
  ['such a policy with a rule of its own', { ...byPolicy, ...ignoringLocal }, 'set'],
  ['a firewall that Intune switches off', { ...local(), ...intune({ enablefirewall: 0 }) }, 'not-applied'],
  ['one that Intune switches on', { ...local(), ...off, ...intune({ enablefirewall: 1 }) }, 'set'],
  [
    'one that Group Policy switches on and Intune off',
    { ...byPolicy, 'WindowsFirewall/PrivateProfile': { enablefirewall: 1 }, ...intune({ enablefirewall: 0 }) },
    'not-applied',
  ],
  ['Intune ignoring local rules', { ...local(), ...intune({ allowlocalpolicymerge: 0 }) }, 'not-applied'],
  ['Intune with a rule of its own', { 'Mdm/FirewallRules': { rule }, ...intune({ allowlocalpolicymerge: 0 }) }, 'set'],
])('reads %s', (_, keys, wanted) => {
  expect(found(keys)).toBe(wanted);
});

it.each(['set', 'not-applied', 'none'] as const)(
  'a rule that is %s gets the verdict "caution", never "proved"',
  (firewall) => {
    expect(confinementLine({ ...unconfined, firewall })).toMatchObject({
      verdict: 'caution',
      cause: `firewall-${firewall}`,
    });
  },
);

it('if confinement is required, only an active rule passes', () => {
  const required = { ...unconfined, obstacle: 'system', isRequired: true } as const;
  expectConfined({ ...required, firewall: 'set' });
  expect(confinementLine({ ...required, firewall: 'set' }).cause).toBe('firewall-set');
  for (const firewall of ['not-applied', 'none'] as const) {
    expect(() => expectConfined({ ...required, firewall })).toThrow(/set to train only/);
    expect(confinementLine({ ...required, firewall }).verdict).toBe('failed');
  }
});
