// What each page of the import wizard is given.

import type { ImportForms, ImportPage, ImportView } from '../../../src-main/contract/index.ts';

export type PageProps = {
  readonly view: ImportView;
  readonly forms: ImportForms;
  readonly change: (forms: Partial<ImportForms>) => void;
  /** Keeps the answers of the page, with what is given besides; undefined when that failed. */
  readonly save: (more?: Partial<ImportForms>) => Promise<ImportView | undefined>;
  readonly next: () => Promise<void>;
  readonly isSaving: boolean;
  readonly frame: {
    readonly view: ImportView;
    readonly onPage: (page: ImportPage) => void;
    readonly onBack?: () => void;
    readonly onClose: () => void;
  };
};
