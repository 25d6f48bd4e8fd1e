// Implements `cloister pad issue`, with which the study office creates the folders that it delivers by hand.

import { basename } from 'node:path';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import { everyoneIn } from '../../../common/schemas/study/count-terms.ts';
import { readOfficeFolder } from '../../../federation/server/office-folder.ts';
import { padSizesOf } from '../../../ml/recipe/pad-need.ts';
import { formatBytes } from '../../../reports/format.ts';
import { splitNames } from '../../../common/schemas/study/name-lists.ts';
import { issuePadFolders } from '../../../workflows/studies/office-pads.ts';
import type { Invocation } from '../invocation.ts';
import { officePassphrase } from './office-passphrase.ts';
import { optionalText } from '../read-flags.ts';
import { invitedHospital } from './study-commands.ts';
import { Failure } from '../../../common/base/failure.ts';

const units: Readonly<Record<string, number>> = { '': 1, B: 1, KB: 1e3, MB: 1e6, GB: 1e9, TB: 1e12 };
const minBytes = 1000;
const maxBytes = 1e12;

/** Parses a size into bytes, such as `200MB` into 200,000,000. @throws Failure option-invalid. */
export function parseSize(text: string): number {
  const [, digits = '', unit = ''] = /^(\d+(?:\.\d+)?)\s*([a-z]*)$/i.exec(text.trim()) ?? [];
  const bytes = Math.round(Number(digits) * (units[unit.toUpperCase()] ?? Number.NaN));
  if (digits !== '' && bytes >= minBytes && bytes <= maxBytes) return bytes;
  throw new Failure('option-invalid', '--size must be from 1KB to 1TB, such as 200MB.');
}

/** @throws Failure. */
export async function issuePads(study: string, target: string, asked: Invocation): Promise<void> {
  const { given, print } = asked;
  const { path: folder, terms } = readOfficeFolder(study);
  const [named, size] = [optionalText(given, 'hospitals'), optionalText(given, 'size')];
  const chosen = named === null ? everyoneIn(terms) : splitNames(named).map((name) => invitedHospital(terms, name));
  const hospitals = [...new Set(chosen)];
  const halfBytes = size === null ? padSizesOf(terms).suggested : parseSize(size);
  const passphrase = await officePassphrase(study, asked);
  const made = await issuePadFolders({ folder, hospitals, halfBytes, target, passphrase });
  const warnings = [
    size === null &&
      terms.recipe.federation.mode === 'split' &&
      'This size does not include hidden states. If a hospital runs out, it waits for a further book.',
  ].filter((warning) => warning !== false);
  print({ ...made, halfBytes, ...(warnings.length > 0 && { warnings }) }, [
    `Each new pad book holds ${formatBytes(halfBytes)} for each direction. Deliver these folders by hand:`,
    ...made.hospitals.map(
      (one) =>
        `  ${one.folder}   ${hospitalNameIn(terms, one.hospital)} opens it in the app, or runs: cloister join ${basename(one.folder)} --data RECORDS`,
    ),
    `  ${made.forOperator}   the server’s operator follows its README.txt`,
    'Move each hospital’s folder instead of copying it, and never back it up: a one-time pad must not be reused.',
    ...warnings.map((warning) => `warning: ${warning}`),
  ]);
}
