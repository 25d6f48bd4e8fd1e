// The texts that only screens show. They are apart from index.ts, so that the main process does not load them.

export { de } from '../../src-enclave/common/i18n/de/screens/index.ts';
export { en } from '../../src-enclave/common/i18n/en/screens/index.ts';
