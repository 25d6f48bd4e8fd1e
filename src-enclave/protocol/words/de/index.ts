// The catalogue in German: the compiler names what it lacks of the English one.

import type { en } from '../en/index.ts';
import { options, values } from './options.ts';

export const de: typeof en = { options, values };
