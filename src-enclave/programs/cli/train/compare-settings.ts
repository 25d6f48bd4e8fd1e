// The settings of `cloister compare`: what its folder stores for resuming, and the flags of `simulate` that each method gets.

import { existsSync } from 'node:fs';
import { mkdir, readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { readTextIfThere } from '../../../common/base/read-if-exists.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import {
  comparedMethods,
  defaultMethods,
  methodOptions,
  withPlain,
  type ComparedMethod,
} from '../../../common/options/compared-methods.ts';
import { consentOptions } from '../../../common/options/table.ts';
import { flagOf } from '../../../common/options/option.ts';
import { asRunFailure } from '../../../workflows/runs/folder/run-folder.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import { migrateComparisonSettings } from '../../../migrations/comparison.ts';

const settingsFile = 'comparison.json';
/** These flags may name files. They are stored as absolute paths, so that the comparison can be resumed from any folder. */
const pathFlags: ReadonlySet<string> = new Set(['data', 'labelTable', 'split', 'schema', 'model']);
/** These flags may change on resuming. Other rows get other run folders, so their results are never mixed. */
const freeFlags: ReadonlySet<string> = new Set([
  'methods',
  'data',
  'dataset',
  'split',
  'accelerator',
  'idKind',
  ...Object.keys(consentOptions),
]);

const withAbsolutePaths = (flags: GivenFlags): GivenFlags =>
  Object.fromEntries(
    Object.entries(flags).map(([name, value]) => {
      const isPath = pathFlags.has(name) && typeof value === 'string' && existsSync(value);
      return [name, isPath ? resolve(value) : value];
    }),
  );

/** Returns the flags, which for a resumed comparison are its stored ones. @throws Failure run-exists, run-missing, option-invalid. */
export async function settingsOf(typed: GivenFlags, folder: string | null, isResumed: boolean): Promise<GivenFlags> {
  const given = withAbsolutePaths(typed);
  if (!isResumed) {
    if (folder !== null && existsSync(folder) && (await asRunFailure(folder, readdir(folder))).length > 0)
      throw failureFor('run-exists', 'comparisonExists', { folder });
    return { partition: 'iid', withoutPerson: false, keepIdentifiers: false, ...given };
  }
  const text = folder && (await asRunFailure(folder, readTextIfThere(join(folder, settingsFile))));
  const saved = z.record(z.string(), z.unknown()).safeParse(jsonOrNull(text ?? '')).data;
  if (saved === undefined) throw failureFor('run-missing', 'comparisonMissing');
  const changed = Object.keys(given).find(
    (name) => !freeFlags.has(name) && !isDeepStrictEqual(given[name], saved[name]),
  );
  if (changed !== undefined) throw failureFor('option-invalid', 'comparisonDiffers', { flag: flagOf(changed) });
  // The name of the dataset without a version stands for the version that the comparison began with.
  const isPinned = given['dataset'] !== undefined && optionalText(saved, 'dataset')?.split('@')[0] === given['dataset'];
  return { ...migrateComparisonSettings(saved), ...given, ...(isPinned && { dataset: saved['dataset'] }) };
}

export async function saveSettings(folder: string, settings: GivenFlags): Promise<void> {
  await asRunFailure(folder, mkdir(folder, { recursive: true, mode: 0o700 }));
  await writeFileAtomically(join(folder, settingsFile), `${JSON.stringify(settings, null, 2)}\n`);
}

/** @throws Failure option-invalid. */
export function methodsOf(settings: GivenFlags): readonly ComparedMethod[] {
  const asked =
    optionalText(settings, 'methods')
      ?.split(',')
      .map((name) => name.trim()) ?? defaultMethods;
  const unknown = asked.find((name) => !comparedMethods.some((method) => method === name));
  if (unknown !== undefined)
    throw failureFor('option-invalid', 'unknownMethod', { name: unknown, known: comparedMethods.join(', ') });
  return withPlain(asked);
}

/** Returns the flags of a method's simulation. A flag that belongs to some methods does not reach the others. */
export function flagsFor(method: ComparedMethod, settings: GivenFlags): GivenFlags {
  const { methods: _methods, cut, spf, masks, accelerator, together, secureAggregation, ...shared } = settings;
  const own = methodOptions[method];
  const flags = {
    ...shared,
    ...own,
    // With these flags, a recipe would otherwise train only the head.
    ...((shared['epsilon'] ?? shared['question']) !== undefined && { adapter: own.adapter ?? 'lora' }),
    ...(own.method === 'split' ? { cut } : { together, secureAggregation }),
    ...(own.spf !== undefined && { spf: spf ?? own.spf }),
    ...(own.shielded && { masks, accelerator }),
    local: method === 'plain' && methodsOf(settings).includes('local'),
  };
  return Object.fromEntries(Object.entries(flags).filter(([, value]) => value !== undefined));
}
