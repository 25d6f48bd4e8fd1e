// Which settings the audit log is told of: those that change whom this computer talks to or believes. How the window looks, and
// whether it asks before it closes, changes neither. A secret is told of as there or not.

import { auditName } from '../../src-enclave/protocol/datasets/audit-event.ts';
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
  hubMirror: true,
  updateSource: true,
  proxyWithLogin: true,
};

const nameOf = (value: Settings[keyof Settings]): string => auditName(String(value)) || 'none';

/** @param change What somebody asks for; a setting that stays as it is, is left out. */
export function auditedChanges(before: Settings, change: Asked): readonly AuditedChange[] {
  return settingsSchema.keyof().options.flatMap((setting) => {
    const after = change[setting];
    if (!isAudited[setting] || after === undefined || after === before[setting]) return [];
    return [{ setting, before: nameOf(before[setting]), after: nameOf(after) }];
  });
}

/** Of the hub's token; one that replaces another is told of too. */
export function auditedToken(wasThere: boolean, isThere: boolean): readonly AuditedChange[] {
  const word = (isSet: boolean): string => (isSet ? 'set' : 'none');
  return wasThere || isThere ? [{ setting: 'hubToken', before: word(wasThere), after: word(isThere) }] : [];
}
