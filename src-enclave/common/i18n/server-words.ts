// Renders the messages that a server writes. A server writes only English, and its bundle contains only the sections listed here.

import { contributors } from './en/contributors.ts';
import { counts } from './en/counts.ts';
import { members } from './en/members.ts';
import { values } from './en/options.ts';
import { refusals } from './en/refusals.ts';
import { render } from './render.ts';
import type { Sentence } from './sentence.ts';

const catalogue = { contributors, counts, members, refusals, values };

export const inServerWords = (said: Sentence): string => render(said, { catalogue, language: 'en' });
