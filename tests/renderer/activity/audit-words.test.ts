import { expect, it } from 'vitest';
import { auditActions } from '../../../src-enclave/common/schemas/datasets/audit-event.ts';
import { testRunStudy } from '../../../src-enclave/common/schemas/results/test-run.ts';
import type { AuditLine } from '../../../src-main/contract/index.ts';
import { auditWords } from '../../../src-renderer/features/activity/audit-words.ts';
import { textsIn } from '../../../src-renderer/i18n/use-texts.ts';

const { say, format } = textsIn('de');
const { actionOf, objectOf, countsOf } = auditWords(say, format);

function lineOf(event: Partial<NonNullable<AuditLine['event']>>): AuditLine {
  const whole = { action: 'settings.changed', role: 'steward', outcome: 'done', ...event } as const;
  return { index: 1, atMs: 0, hash: '', kind: 'event', event: whole };
}

it('translates every action', () => {
  expect(auditActions.filter((action) => actionOf(lineOf({ action })) === action)).toEqual([]);
});

it.each([
  ['passphrase', undefined, 'Passphrase'],
  ['recovery-sheet', undefined, 'Wiederherstellungsblatt'],
  ['startsAtLogin', { before: 'false', after: 'true' }, 'Start bei der Anmeldung: ein (vorher aus)'],
  ['hubMirror', { before: 'none', after: 'hub.example:m' }, 'Adresse des Modell-Hubs: hub.example:m (vorher keines)'],
])('shows the values of the setting %s only if they were logged', (id, ids, shown) => {
  expect(objectOf(lineOf({ object: { kind: 'setting', id }, ids }))).toBe(shown);
});

it('translates Cloister’s own names, but not those of a user', () => {
  expect(objectOf(lineOf({ object: { kind: 'dataset', id: 'backup' }, study: testRunStudy }))).toBe(
    'backup · Testlauf',
  );
  expect(countsOf(lineOf({ counts: { added: 3, changed: 1, originAtMs: Date.UTC(2026, 5, 15) } }))).toMatch(
    /^neue Zeilen 3 · geänderte Zeilen 1 · zuerst protokolliert .*2026/,
  );
});
