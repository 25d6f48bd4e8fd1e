// Renders the messages that a server writes. A server writes only English, and its bundle contains only the sections listed here.

import type { RefusalCode } from '../wire/federation-messages.ts';
import { contributors } from './en/contributors.ts';
import { counts } from './en/counts.ts';
import { endings } from './en/endings.ts';
import { members } from './en/members.ts';
import { values } from './en/options.ts';
import { refusals } from './en/refusals.ts';
import { sentence, type Sentence } from './message.ts';
import { render } from './render.ts';

const catalogue = { contributors, counts, endings, members, refusals, values };

export const renderOnServer = (said: Sentence): string => render(said, { catalogue, language: 'en' });

export const refusalReason = (code: RefusalCode, round: number): string =>
  renderOnServer(sentence(`refusals.${code}`, { round: String(round) }));
