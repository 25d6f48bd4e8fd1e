// The catalogue in each language. The server's image has server-catalogues.ts in place of this file (build/configs.ts).

import { de } from './de/index.ts';
import { en } from './en/index.ts';

export const catalogues = { en, de };
