// The version of the rules by which a data file is read. A run records it and reads its file by the same rules when it resumes, so a change
// that makes a readable file give other rows needs a new version.
//   1: A single exchange has only Alpaca's columns, and a response must be text.
//   2: An exchange can have a `context` and other column names, and a response that is an object is read as JSON.
//   3: A FHIR document is left out if another one replaces it, or if a Bundle with other entries deletes it.
//   4: Uncoded multi-label rows are left out, `asthma=1` is an answer about a label, and labels that differ only in case are refused.
//      A scan with a stamp is left out, and raw HL7 messages and emails are refused.
//      A document is left out if its row in the folder's table is hidden.

import { z } from 'zod';

export const readerVersionSchema = z.literal([1, 2, 3, 4]);
export type ReaderVersion = z.infer<typeof readerVersionSchema>;
export const currentReaderVersion: ReaderVersion = 4;
