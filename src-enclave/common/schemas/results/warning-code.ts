// The codes of warnings. Code can raise only one that has a text in the catalogue, which the compiler requires in every language.

import { z } from 'zod';
import type { Catalogue } from '../../i18n/en/index.ts';
import type { KeyIn } from '../../i18n/message.ts';

/** Only the terminal shows these, so they have no translation. */
type TerminalCode =
  | 'earlier-adapter-withdrawn'
  | 'labels-assumed'
  | 'split-differs'
  | 'split-unknown'
  | 'training-rows-included';
/** The app words these from the study's terms (../study/sum-cautions.ts). */
type TermsCode = 'hospital-too-small' | 'counts-outside-epsilon';

/** A `data-note` takes its text from its note, and a refusal by the server shares the text of `message-refused`. */
export type WarningCode =
  | KeyIn<Catalogue['remarks']>
  | KeyIn<Catalogue['refusals']>
  | 'data-note'
  | TerminalCode
  | TermsCode;

/** A stored warning may come from another release, so any code is read. */
export const warningCodeSchema = z.custom<WarningCode>((code) => typeof code === 'string');
