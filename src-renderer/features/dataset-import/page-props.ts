// The props that every page of the import wizard receives.

import type { ImportForms, ImportPage, ImportView } from '../../../src-main/contract/index.ts';

export type PageProps = {
  readonly view: ImportView;
  readonly forms: ImportForms;
  readonly change: (forms: Partial<ImportForms>) => void;
  /** Saves the page's values, with `more` overriding the current forms. Resolves to undefined if saving failed. */
  readonly save: (more?: Partial<ImportForms>) => Promise<ImportView | undefined>;
  readonly next: () => Promise<void>;
  readonly isSaving: boolean;
  /** Sets `isSaving` until `work` has settled, so that the import does not continue without its result. */
  readonly whileSaving: <Result>(work: Promise<Result>) => Promise<Result>;
  readonly frame: {
    readonly view: ImportView;
    readonly pages: readonly ImportPage[];
    readonly isNewVersion: boolean;
    readonly onPage: (page: ImportPage) => void;
    readonly onBack?: () => void;
    readonly onClose: () => void;
  };
};
