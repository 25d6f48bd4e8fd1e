// What the tab says of pad books: every state in its words, in each language, and the smaller figure first.

import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { padBookSchema, type PadBookRecord } from '../../../src-main/contract/index.ts';
import { PadBooks } from '../../../src-renderer/features/trust/pad-books.tsx';
import { lastLoss, roundsOf, withoutUnitOf, type PadLoss } from '../../../src-renderer/features/trust/pad-facts.ts';
import { de } from '../../../src-enclave/common/i18n/de/screens/index.ts';
import { en } from '../../../src-enclave/common/i18n/en/screens/index.ts';
import { LocaleProvider } from '../../../src-renderer/i18n/locale-provider.tsx';
import type { Locale } from '../../../src-renderer/i18n/locale.ts';
import { studyView } from '../../support/screens/study-views.ts';
import { padBook } from '../records.ts';
import { changeLocale } from '../../../src-renderer/i18n/use-texts.ts';

const states = padBookSchema.shape.state.options;

type Options = {
  readonly locale?: Locale;
  readonly roundBytes?: number | null;
  readonly each?: 'round' | 'step';
  readonly hasDialog?: boolean;
  readonly loss?: PadLoss | null;
};

function render(
  book: PadBookRecord,
  { locale = 'en', roundBytes = null, each = 'round', hasDialog = true, loss = null }: Options = {},
): string {
  changeLocale(locale);
  const onAdd = hasDialog ? () => {} : null;
  const books = createElement(PadBooks, {
    books: [book],
    padUse: roundBytes === null ? null : { bytes: roundBytes, each },
    lossOf: () => loss,
    onForget: () => {},
    onAdd,
  });
  return renderToString(createElement(LocaleProvider, null, books));
}

/** What is read, in the order of the page. */
const words = (markup: string): string =>
  markup
    .replaceAll(/<[^>]+>/g, ' ')
    .replaceAll('\u00a0', ' ')
    .replaceAll(/\s+/g, ' ');

it('shows the latest warning about a crash or a restored copy from the studies that use the book', () => {
  const study = studyView();
  const agreement = study.agreement && { ...study.agreement, padBook: padBook().id };
  const warnings = [
    { code: 'pad-skipped', atMs: 1000 },
    { code: 'pad-restored', atMs: 2000 },
    { code: 'clock-wrong', atMs: 3000 },
  ];
  const using = { ...study, agreement, progress: { ...study.progress, warnings } };
  expect(lastLoss(padBook(), [study])).toBeNull();
  const loss = lastLoss(padBook(), [study, using]);
  expect(loss).toEqual({ code: 'pad-restored', atMs: 2000 });
  expect(words(render(padBook(), { loss }))).toContain('copied or restored from a backup');
  expect(words(render(padBook(), { loss: { code: 'pad-skipped', atMs: 1000 } }))).toContain('skipped after a crash');
});

describe.each<Locale>(['en', 'de', 'en-XA'])('a pad book in %s', (locale) => {
  it.each(states)('that is %s renders without a missing text or an unfilled placeholder', (state) => {
    const markup = render(padBook({ state }), { locale, roundBytes: 1_126_000 });
    expect(markup).not.toContain('trust.pad');
    expect(markup).not.toContain('{{');
    expect(words(markup)).toContain('PB-3f9c01ab');
  });
});

describe('a pad book', () => {
  it('shows the remaining bytes and how many rounds they cover', () => {
    const text = words(render(padBook(), { roundBytes: 1_126_000 }));
    expect(text).toContain('Pad book PB-3f9c01ab');
    expect(text).toContain(
      'Remaining for sending: 20.6 of 32 GB, enough for about 18,200 rounds at the current message size.',
    );
    expect(text).toContain('Remaining for receiving: 20.7 of 32 GB.');
    expect(text.indexOf('Remaining for sending')).toBeLessThan(text.indexOf('Remaining for receiving'));
  });

  it('omits the rounds if their size is unknown', () => {
    expect(words(render(padBook()))).toContain('Remaining for sending: 20.6 of 32 GB. ');
  });

  it('shows the direction with fewer remaining bytes first', () => {
    const text = words(render(padBook({ leftToReceive: 4e9 }), { roundBytes: 1e6 }));
    expect(text).toContain('Remaining for receiving: 4 of 32 GB, enough for about 4,000 rounds');
    expect(text.indexOf('Remaining for receiving')).toBeLessThan(text.indexOf('Remaining for sending'));
  });

  it('has a labelled meter for each direction, with its value', () => {
    const markup = render(padBook()).replaceAll('\u00a0', ' ');
    expect(markup).toContain('aria-label="Remaining for sending"');
    expect(markup).toContain('aria-valuetext="20.6 of 32 GB"');
    expect(markup.match(/role="meter/g)).toHaveLength(2);
    expect(markup).toContain('aria-valuetext="20.7 of 32 GB"');
  });

  it('that is low says whom to ask', () => {
    const low = padBook({ state: 'low', leftToSend: 3.15e9 });
    expect(words(render(low, { roundBytes: 1_126_000 }))).toContain(
      'Only 3.2 GB remain for sending, enough for about 2,790 rounds. Ask the study office for a new pad book; delivery in person takes days.',
    );
    expect(words(render({ ...low, leftToReceive: 1e9 }))).toContain('1 GB remain for receiving. Ask the study office');
  });

  it('that is used up says that sending has stopped, and offers to add another if a folder dialog is available', () => {
    const empty = padBook({ state: 'empty', leftToSend: 0 });
    expect(words(render(empty))).toContain(
      'Pad book PB-3f9c01ab is used up, so sending has stopped. Cloister does not continue with AES-256 alone.',
    );
    expect(words(render(empty))).toContain('Add pad book…');
    expect(words(render(empty, { hasDialog: false }))).not.toContain('Add pad book…');
  });

  it('that cannot be read has no figures', () => {
    const missing = padBook({ state: 'missing', leftToSend: null, leftToReceive: null });
    expect(render(missing)).not.toContain('role="meter');
    expect(words(render(missing))).toContain('“study-a”');
  });

  it('can be removed from the list, unless it is in the data folder', () => {
    expect(render(padBook())).toContain('aria-label="Remove pad book PB-3f9c01ab from the list"');
    expect(words(render(padBook({ canForget: false })))).not.toContain('Remove');
  });
});

it.each([
  [20.6e9, 1_126_000, 18_200],
  [999_999, 1, 999_000],
  [99, 10, 9],
  [9, 10, 0],
])('estimates how many rounds %d bytes cover at %d bytes per round', (left, round, rounds) => {
  expect(roundsOf(left, round)).toBe(rounds);
});

it('a unit is omitted from the first figure if the second has the same one', () => {
  expect(withoutUnitOf('20,6\u00a0GB', '32\u00a0GB')).toBe('20,6');
  expect(withoutUnitOf('0 bytes', '32 GB')).toBe('0 bytes');
  expect(withoutUnitOf('500 bytes', '1,000 bytes')).toBe('500');
});

it('the one-time pad and AES-256 channels have the expected names and descriptions', () => {
  expect(en.trust.pad.padChannel).toBe('One-time pad (pre-shared)');
  expect(en.trust.pad.padChannelText).toBe(
    'each byte is used once, then erased on this computer; as random as the source of the pad book',
  );
  expect(en.trust.pad.streamChannel).toBe('AES-256');
  expect(en.trust.pad.streamChannelText).toBe('computational security: as strong as AES-256');
  for (const { trust } of [en, de]) expect(trust.pad.streamChannelText).toContain('AES-256');
});

it('says how many steps a book lasts for in synchronous training', () => {
  const text = words(render(padBook({ leftToSend: 5e6 }), { roundBytes: 1e4, each: 'step' }));
  expect(text).toContain('about 500 steps at the current message size');
});
