// The fields that a JSON Schema or a REDCap data dictionary declares. A field that Cloister cannot fill keeps its reason, so that the
// caller can refuse it if it was asked for.

import { maxOptions, type Field, type NumberField, type Options } from '../../common/schemas/tasks/fields/form.ts';
import type { DataNote } from '../../common/i18n/note-messages.ts';

/** A number's decimal places may be left to the data. */
export type DeclaredField = Exclude<Field, NumberField> | (Omit<NumberField, 'decimals'> & { decimals?: number });
export type Named = Pick<Field, 'name' | 'title' | 'description' | 'instrument'>;

export type Entry = Named & {
  /** The field, or the rest of a sentence that says why it cannot be extracted. */
  readonly field: DeclaredField | string;
  /** Why the field is left out unless the user names it. */
  readonly onRequest?: 'identifier' | 'calculated' | 'long-list' | undefined;
  /** The name of the checkbox field of which this is one box. */
  readonly checkbox?: string;
  /** True if the dictionary gave some choices no code, so that they were numbered. */
  readonly isNumbered?: boolean;
};

export type Declared = {
  readonly file: string;
  readonly entries: readonly Entry[];
  /** Set for a data dictionary. It describes a whole project, so its unusable fields are left out instead of being refused. */
  readonly recordId?: string;
  readonly notes: readonly DataNote[];
};

export const namedAs = (name: string, title = '', description = ''): Named => ({
  name,
  ...(title && { title: title.slice(0, 400) }),
  ...(description && { description: description.slice(0, 2000) }),
});

/** A category has weights for each option, so a value from a long list is quoted from the letter instead. */
export const withOptions = (named: Named, options: Options): DeclaredField =>
  options.length > maxOptions ? { ...named, type: 'text', options } : { ...named, type: 'category', options };
