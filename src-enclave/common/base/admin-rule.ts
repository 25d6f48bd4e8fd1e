// Reads a rule that a computer's administrator sets for all users: one word in a file, or else an environment variable (docs/deploy.md).

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasCode } from './failure.ts';

export const adminRuleFile = (name: string): string =>
  process.platform === 'win32'
    ? join(process.env['ProgramData'] ?? String.raw`C:\ProgramData`, 'Cloister', name)
    : `/etc/cloister/${name}`;

/**
 * Returns the rule. If the file exists, it overrides the variable, and means `required` unless it can be read and says `lenientWord`.
 * Otherwise the result is the variable's value, or an empty string if that is not set.
 */
export function readAdminRule(file: string, variable: string, lenientWord: string): string {
  try {
    const bytes = readFileSync(file);
    // The `>` of Windows PowerShell writes UTF-16 with a byte order mark (about_Character_Encoding).
    const text = bytes.toString(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf16le' : 'utf8');
    return text.trim().toLowerCase() === lenientWord ? lenientWord : 'required';
  } catch (error) {
    return hasCode(error, 'ENOENT', 'ENOTDIR') ? (process.env[variable] ?? '') : 'required';
  }
}
