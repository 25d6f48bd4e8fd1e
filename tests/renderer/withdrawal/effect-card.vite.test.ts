import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { afterAll, expect, it, vi } from 'vitest';
import type { WithdrawalEffect } from '../../../src-main/contract/index.ts';

// The real store connects to a window. Test files share their modules, so the cache is cleared before and after the mock is used.
vi.resetModules();
vi.doMock('../../../src-renderer/app/use-app.ts', () => ({ useApp: () => null }));
const { EffectCard } = await import('../../../src-renderer/features/withdrawal/effect-card.tsx');
const { changeLocale } = await import('../../../src-renderer/i18n/use-texts.ts');
const { LocaleProvider } = await import('../../../src-renderer/i18n/locale-provider.tsx');
afterAll(() => {
  vi.doUnmock('../../../src-renderer/app/use-app.ts');
  vi.resetModules();
});

function cardWith(change: Partial<WithdrawalEffect['notUndone'][number]>): string {
  const notUndone = [{ run: 'wards', study: 'pilot', firstRound: 1, lastRound: 2, models: [], ...change }];
  const effect = { people: 1, rows: 3, unmatched: [], foundAs: [], withoutKeys: [], runsStopped: [], notUndone };
  const card = createElement(EffectCard, {
    request: { scope: 'person', keys: ['1042'], dataset: null },
    effect,
    isPending: false,
    onReplaceKey() {},
    onWithdraw() {},
  });
  return renderToString(createElement(LocaleProvider, null, card));
}

it.each([
  ['de', 'Der Server von wards ist nicht attestiert.'],
  ['en', 'The server of wards is not attested.'],
] as const)('warns of an unattested server, even before a round is complete (%s)', (language, warning) => {
  changeLocale(language);
  expect(cardWith({ hasUnattestedServer: true })).toContain(warning);
  expect(cardWith({ hasUnattestedServer: true, firstRound: null, lastRound: null })).toContain(warning);
  expect(cardWith({})).not.toContain(warning);
});
