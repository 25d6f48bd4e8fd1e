// What the screens need to ask about the patients of a plain file.

export type { FileAnswers, FileQuestion } from '../../src-enclave/common/schemas/datasets/file-questions.ts';
export { columnSeparator, storedPeriods } from '../../src-enclave/common/schemas/datasets/open-consent-values.ts';
export { leftOutNotes } from '../../src-enclave/common/i18n/left-out-messages.ts';
