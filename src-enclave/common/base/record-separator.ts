// Defines the control character that stands between the joined notes of one patient.

/** No section or statement continues across it. */
export const recordSeparator = '\u001E';
