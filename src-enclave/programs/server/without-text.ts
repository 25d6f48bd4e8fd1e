// Replaces the modules that read patients' texts in the server's bundle (build/configs.ts). A server shares the task table and the linear
// stage with hospitals, but receives at most bags of words that they have already redacted, and structured extraction cannot be split.
// Calling any of these functions on a server is therefore a bug.

function refuse(): never {
  throw new TypeError('a server has no text to read');
}

// De-identification
export const findIdentifiers = refuse;
export const withoutIdentifiers = refuse;
export const findingsJob = { name: 'findings', open: refuse };
export const redactJob = { name: 'redact', open: refuse };

// Structured extraction
export const encodeForm = refuse;
export const extractorSums = refuse;
export const fillLinearForms = refuse;
export const generateForms = refuse;
export const withAssertions = refuse;
