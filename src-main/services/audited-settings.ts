// Decides which setting changes go into the audit log: those that affect whom this computer contacts or trusts. Appearance and close
// behaviour are not audited. For a secret, only whether it is set is recorded.

import { auditName } from '../../src-enclave/common/schemas/datasets/audit-event.ts';
import { settingsSchema, type Settings } from '../contract/settings.ts';

type Asked = { readonly [Name in keyof Settings]?: Settings[Name] | undefined };
type AuditedChange = { readonly setting: string; readonly before: string; readonly after: string };

const isAudited: Readonly<Record<keyof Settings, boolean>> = {
  theme: false,
  language: false,
  zoom: false,
  charts: false,
  notifications: false,
  onCloseDuringRun: false,
  startsAtLogin: true,
  checksForStudies: true,
  hubMirror: true,
  updateSource: true,
  proxyWithLogin: true,
};

const nameOf = (value: Settings[keyof Settings]): string => auditName(String(value)) || 'none';

/** Returns the audit entries for a requested change, omitting settings whose value stays the same. */
export function auditedChanges(before: Settings, change: Asked): readonly AuditedChange[] {
  return settingsSchema.keyof().options.flatMap((setting) => {
    const after = change[setting];
    if (!isAudited[setting] || after === undefined || after === before[setting]) return [];
    return [{ setting, before: nameOf(before[setting]), after: nameOf(after) }];
  });
}

/** Returns the audit entry for a change of the hub token. Replacing one token with another is recorded too. */
export function auditedToken(wasThere: boolean, isThere: boolean): readonly AuditedChange[] {
  const word = (isSet: boolean): string => (isSet ? 'set' : 'none');
  return wasThere || isThere ? [{ setting: 'hubToken', before: word(wasThere), after: word(isThere) }] : [];
}
