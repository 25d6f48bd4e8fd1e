// The sentences that more than one surface says (terminal, app, report), in English. say.ts has the syntax.

import { options, values } from './options.ts';

export const en = { options, values };
