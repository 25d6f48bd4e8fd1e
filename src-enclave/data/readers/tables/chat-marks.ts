// Recognises the marks with which the common trainers' formats exclude a row or a turn from training.

import { type Task, responds } from '../../../common/schemas/tasks/index.ts';
import { listOf, member } from './json-value.ts';
import type { Records } from '../read-context.ts';

/**
 * The members of a turn that are false or 0 if it is not trained on: `weight` (OpenAI's fine-tuning format), `loss` and `loss_scale`
 * (ms-swift, "Custom Dataset"), `train` and `training` (Axolotl's chat_template strategy), and the spellings of other trainers.
 */
const turnSwitches = ['weight', 'loss', 'loss_scale', 'train', 'training', 'trainable', 'loss_mask', 'step_loss_mask'];
/** Axolotl's lists of the character ranges of a turn that are trained on. */
const turnDetails = ['train_detail', 'training_detail'];
/**
 * The columns that are false or 0 for a bad response: `label` (TRL's unpaired preferences, ms-swift), `kto_tag` (LLaMA-Factory's
 * data/README.md), a sample `weight`, and a `loss` that applies to the whole row.
 */
const rowSwitches = ['label', 'kto_tag', 'weight', 'loss'];
/** The names that these formats give to the response. In other tables, a `label` column says nothing about the response. */
const responseColumns = new Set(['completion', 'output', 'response']);

/** Reads a boolean as JSON, Parquet, pandas or a spreadsheet writes it. Returns null for any other value. */
function switchOf(value: unknown): boolean | null {
  if (!['boolean', 'number', 'bigint', 'string'].includes(typeof value)) return null;
  const text = String(value).trim();
  return /^(?:false|falsch|0(?:\.0+)?)$/i.test(text) ? false : /^(?:true|wahr|1(?:\.0+)?)$/i.test(text) ? true : null;
}

const isOff = (value: unknown): boolean => turnSwitches.some((name) => switchOf(member(value, name)) === false);

/** Returns whether an assistant turn is trained on, or an error message if it has a mark that Cloister cannot follow. */
export function isTurnLearned(turn: unknown): boolean | string {
  // `masked` is torchtune's mark.
  if (isOff(turn) || switchOf(member(turn, 'masked')) === true || switchOf(member(turn, 'label')) === false)
    return false;
  const unclear = turnSwitches.find((name) => switchOf(member(turn, name) ?? true) === null);
  if (unclear !== undefined)
    return `"${unclear}" of a response is not true, false, 1 or 0. Cloister trains on a response either fully or not at all.`;
  if ([...turnDetails, 'content'].some((name) => listOf(member(turn, name)).some(isOff)))
    return 'a part of a response is excluded from training, which Cloister does not support. Include or exclude the whole response.';
  return true;
}

/** Returns the `response` read option for a task whose target is in the given column. */
export const responseColumn = (task: Task, target: string | null): string | undefined =>
  responds(task) ? (target ?? undefined) : undefined;

/** True if a column of the file can mark the response in one of the wanted columns as bad. */
export const isMarkColumn = (column: string, wanted: readonly string[]): boolean =>
  (rowSwitches.includes(column) || column === 'mask') && wanted.some((name) => responseColumns.has(name.toLowerCase()));

const sampledRows = 200;

/** True if the `label` column of the first records has numbers above 1. Its 0 is then a class, and not the mark of a bad response. */
export async function hasNumberedClasses(records: Records): Promise<boolean> {
  let rows = 0;
  for await (const { fields } of records) {
    if (Number(fields.get('label')) > 1) return true;
    if (++rows === sampledRows) break;
  }
  return false;
}

/**
 * True if the row's response must not be trained on.
 * @param response The name of the response column.
 * @param used The columns that the task uses, which are data rather than marks.
 */
export function isRowExcluded(fields: ReadonlyMap<string, string>, response: string, used: readonly string[]): boolean {
  if (!responseColumns.has(response.toLowerCase())) return false;
  const markIn = (name: string): string => (used.includes(name) ? '' : (fields.get(name) ?? ''));
  // In NeMo's chat format, `mask` names the speaker whose turns are not trained on.
  if (markIn('mask').toLowerCase() === 'assistant') return true;
  return rowSwitches
    .map(markIn)
    .some((mark) => switchOf(mark) === false || /^(?:bad|rejected|undesirable)$/i.test(mark));
}
