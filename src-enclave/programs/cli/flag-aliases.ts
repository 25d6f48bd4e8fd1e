// Defines second names for some flags. An alias is translated before the command runs, so schemas, stored options and JSON output know only
// the original name.

import { Failure } from '../../common/base/failure.ts';
import { flagOf } from '../../common/options/option.ts';
import type { GivenFlags } from './invocation.ts';

/** Maps an option's name to its alias. Every command that has the option also accepts the alias. */
export const aliases: Readonly<Record<string, string>> = {
  together: 'mode',
  batch: 'batchSize',
  mostRows: 'maxRows',
  line: 'bandwidth',
  find: 'sensitivity',
};

/** Returns `--batch-size <n>` for `--batch <n>`, or null if the flag has no alias. */
export function aliasOf(syntax: string): string | null {
  const found = Object.entries(aliases).find(([name]) => syntax.startsWith(`${flagOf(name)} `));
  return found === undefined ? null : syntax.replace(flagOf(found[0]), flagOf(found[1]));
}

/** Returns a flag's syntax with both of its names, the usual one first, such as `--batch-size, --batch <n>`. */
export function withAlias(syntax: string): string {
  const alias = aliasOf(syntax);
  return alias === null ? syntax : `${alias.replace(/ .*/, '')}, ${syntax}`;
}

/** Renames each alias to its option's name. @throws Failure option-invalid if both names were given with different values. */
export function resolveAliases(typed: GivenFlags): GivenFlags {
  const given = { ...typed };
  for (const [name, alias] of Object.entries(aliases)) {
    if (!(alias in typed)) continue;
    if (name in typed && typed[name] !== typed[alias])
      throw new Failure(
        'option-invalid',
        `${flagOf(alias)} and ${flagOf(name)} are two names for the same option, but have different values. Pass only one of them.`,
      );
    given[name] = typed[alias];
    delete given[alias];
  }
  return given;
}

/** If an error names a flag that the user typed by its alias, returns it with a sentence that connects the two names. */
export function explainAliases(error: unknown, typed: GivenFlags): unknown {
  if (!(error instanceof Failure) || error.code !== 'option-invalid') return error;
  const notes = Object.entries(aliases)
    .filter(([name, alias]) => alias in typed && new RegExp(`${flagOf(name)}(?![\\w-])`).test(error.message))
    .map(([name, alias]) => `${flagOf(alias)} is another name for ${flagOf(name)}.`);
  return notes.length === 0 ? error : new Failure(error.code, [error.message, ...notes].join(' '), { cause: error });
}
