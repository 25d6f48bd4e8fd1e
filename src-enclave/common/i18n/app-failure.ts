// Prepares a failure for the app, in the isolated process and in the main process alike. The app gets its own wording of the message, and
// the base name of each path but never its folders.

import type { PlainFailure } from '../base/failure.ts';
import { sentenceOf, translatedFailure } from './failure-messages.ts';

const maxDetailLength = 4000;

/** Matches a web address, or else a path with at least one separator, such as `/home/me/x`, `C:\Users\me\x` or `../x`. */
const addressOrPath =
  /\b((?:http|ws)s?:\/\/\S*)|(?<!\w)(?:[A-Za-z]:|\.{1,2}|~|\\)?(?:[\\/][^\s\\/"'“”‘’<>|:;,()]+)+[\\/]?/g;

/** True for an argument that is one absolute path, which may contain spaces, rather than a sentence that begins with one. */
const isWholePath = (text: string): boolean => /^(?:[A-Za-z]:[\\/]|\\\\|~?\/)/.test(text) && !text.endsWith('.');

function baseNameOf(path: string): string {
  // Trailing punctuation belongs to the sentence, not to the path.
  const [, body = path, end = ''] = /^(.*?)([\\/.!?]*)$/s.exec(path) ?? [];
  return (body.split(/[\\/]/).at(-1) ?? '') + end.replaceAll(/[\\/]/g, '');
}

/** Removes a known folder from the paths inside it, and reduces the folder itself to its base name. */
function withoutFolder(text: string, folder: string): string {
  return text.replaceAll(`${folder}/`, '/').replaceAll(`${folder}\\`, '\\').replaceAll(folder, baseNameOf(folder));
}

/**
 * Reduces the paths in a text to their base names.
 * @param paths Full paths that the text may contain. They are needed for names with spaces, which the pattern cannot match.
 */
export function withoutFolders(text: string, paths: readonly string[] = []): string {
  const longestFirst = paths.filter((path) => path.length > 1).toSorted((a, b) => b.length - a.length);
  return longestFirst
    .reduce(withoutFolder, text)
    .replaceAll(addressOrPath, (found, address?: string) => address ?? baseNameOf(found));
}

/** A failure without a sentence keeps its whole English message. */
export function failureForApp(failure: PlainFailure, paths: readonly string[]): PlainFailure {
  const reduced = (text: string): string => (isWholePath(text) ? baseNameOf(text) : withoutFolders(text, paths));
  const { code } = failure;
  const sentence = failure.sentence && sentenceOf(failure.sentence, reduced);
  const detail = translatedFailure({ ...failure, sentence }, 'en') ?? withoutFolders(failure.detail, paths);
  return { code, detail: detail.slice(0, maxDetailLength), ...(sentence && { sentence }) };
}
