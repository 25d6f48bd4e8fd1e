// Finds the unused columns whose names say that they change what a row means. Most unused columns, such as IDs and dates, are left out on
// purpose and are not reported.

import { isGenerative, responds, type Task } from '../../common/schemas/tasks/index.ts';

/** Columns that mark a row as not to be used. */
const exclusion =
  /^(?:is_?|was_?)?(?:exclude|excluded|ignore|ignored|deleted|cancell?ed|invalid|ausgeschlossen|storniert)$/;
/** The parts of an Alpaca prompt besides `instruction` (LLaMA-Factory's data/README.md). */
const promptParts = new Set(['input', 'system', 'history']);
/** The parts of a conversation that Cloister cannot train on (OpenAI's fine-tuning format, ms-swift's "Custom Dataset"). */
const attachments = new Set(['tools', 'functions', 'images', 'audios', 'videos']);

const normalised = (name: string): string => name.trim().toLowerCase();
/** Splits `dx_2` into `dx` and 2. A name without a number is the first of its series. */
function inSeries(name: string): { readonly stem: string; readonly place: number } {
  const [, stem = name, place = '1'] = /^(.*\p{L})[_ .-]?(\d{1,2})$/u.exec(name) ?? [];
  return { stem, place: Number(place) };
}

/**
 * Returns a test for the columns that should not be ignored silently.
 * @param used The columns with the texts and the target. An entry may list several, separated by commas.
 */
export function ignoredFieldTest(task: Task, used: readonly string[]): (column: string) => boolean {
  const names = used.flatMap((entry) => [entry, ...entry.split(',')]).map(normalised);
  // A table without a header has the columns "column 1", "column 2" and so on, which are no series.
  const firsts = names.map(inSeries).filter(({ stem, place }) => place <= 1 && stem !== 'column');
  return (column) => {
    const name = normalised(column);
    if (names.includes(name)) return false;
    if (exclusion.test(name) || (isGenerative(task) && attachments.has(name))) return true;
    // In TRL's preference format, the good response is in `chosen`.
    if (isGenerative(task) && name === 'chosen') return true;
    // The column `conversation` is derived from the question and its context.
    if (responds(task) && name === 'context' && !names.includes('conversation')) return true;
    if (names.includes('instruction') && promptParts.has(name)) return true;
    const { stem, place } = inSeries(name);
    return firsts.some((first) => first.stem === stem && place === first.place + 1);
  };
}
