// The contents of the consent page's form, and the request that they amount to.

import type { WithdrawalRequest } from '../../../src-main/contract/index.ts';

export const scopes = ['person', 'list', 'dataset', 'hospital'] as const;
export const personActions = ['refuse', 'consent'] as const;
export const listActions = ['refuse', 'opt-out', 'keep'] as const;

/** The datasets that a decision applies to: one, those with one kind of patient ID, or all if neither is given. */
export type Reach = { readonly dataset: string | null; readonly idKind?: string };

export type DecisionForm = {
  readonly scope: (typeof scopes)[number];
  readonly action: (typeof personActions | typeof listActions)[number];
  readonly reach: Reach;
  readonly keys: string;
  /** A list that the isolated process holds. It takes the place of `keys`. */
  readonly file: { readonly list: string; readonly fileName: string } | null;
  readonly column: string;
  readonly date: string;
};

export const emptyForm: DecisionForm = {
  scope: 'person',
  action: 'refuse',
  reach: { dataset: null },
  keys: '',
  file: null,
  column: '',
  date: '',
};

export const needsDataset = ({ scope, action }: DecisionForm): boolean => scope === 'dataset' || action === 'keep';

/** A patient may be in several questions, so the page that the user came from is preselected only where one dataset is required. */
export const reachOf = (form: DecisionForm, cameFrom: string | null): Reach =>
  needsDataset(form) ? { dataset: form.reach.dataset ?? cameFrom } : form.reach;

/** Returns null if the form is incomplete. */
export function requestOf(form: DecisionForm, cameFrom: string | null): WithdrawalRequest | null {
  const { scope, action, keys, file, column, date } = form;
  const reach = reachOf(form, cameFrom);
  if (scope === 'hospital') return { scope };
  if (scope === 'dataset') return reach.dataset === null ? null : { scope, dataset: reach.dataset };
  if (action === 'keep' && reach.dataset === null) return null;
  const decision = { ...reach, action, ...(date !== '' && { date }) };
  if (file !== null) return { ...decision, ...file, scope: 'file', ...(column.trim() !== '' && { column }) };
  // Blank lines are kept, so that a key's position on the certificate equals its line number.
  return keys.trim() === '' ? null : { ...decision, scope, keys: keys.trimEnd().split(/\r?\n/) };
}
