// Pure functions that list the public error codes by area and search them.

import { publicCodes, type ErrorCode } from '../../../src-main/contract/index.ts';

export const errorAreas = ['APP', 'ENC', 'SYS', 'RUN', 'MOD', 'HUB', 'DAT', 'REC', 'STU', 'ATT', 'NET'] as const;
type ErrorArea = (typeof errorAreas)[number];

export type ErrorRow = {
  readonly name: ErrorCode;
  /** The public error code, such as `CL-APP-001`. */
  readonly code: string;
  readonly title: string;
  readonly todo: string;
};

export function errorRows(
  words: (name: ErrorCode) => { readonly title: string; readonly todo: string },
): readonly ErrorRow[] {
  const isName = (name: string): name is ErrorCode => Object.hasOwn(publicCodes, name);
  return Object.keys(publicCodes)
    .filter(isName)
    .map((name) => ({ name, code: publicCodes[name], ...words(name) }));
}

export function rowsOfArea(rows: readonly ErrorRow[], area: ErrorArea): readonly ErrorRow[] {
  return rows.filter(({ code }) => code.startsWith(`CL-${area}-`));
}

export function findErrors(rows: readonly ErrorRow[], text: string): readonly ErrorRow[] {
  const words = text.toLowerCase().split(/\s+/);
  return rows.filter(({ code, title, todo }) => {
    const all = `${code} ${title} ${todo}`.toLowerCase();
    return words.every((word) => all.includes(word));
  });
}

/** Normalises an error code taken from the URL. Returns null if this version has no such code. */
export function listedCode(code: string): string | null {
  const wanted = code.trim().toUpperCase();
  return Object.values(publicCodes).find((known) => known === wanted) ?? null;
}
