import { describe, expect, it } from 'vitest';
import { failureCodes } from '../../src-enclave/common/base/failure.ts';
import {
  contractCodes,
  menuActions,
  menus,
  mirrorSchema,
  publicCode,
  publicCodes,
  settingsChangeSchema,
  settingsSchema,
} from '../../src-main/contract/index.ts';

describe('public codes', () => {
  it('exist for every failure code and every contract error code', () => {
    expect(failureCodes.length).toBeGreaterThan(25);
    expect([...failureCodes, ...contractCodes].filter((code) => !Object.hasOwn(publicCodes, code))).toEqual([]);
  });

  it('are distinct and well-formed', () => {
    const codes = Object.values(publicCodes);
    expect(new Set(codes).size).toBe(codes.length);
    for (const code of codes) expect(code).toMatch(/^CL-[A-Z]{3}-\d{3}$/);
  });

  it('map an unknown code to the code of an internal error', () => {
    expect(publicCode('toString')).toBe('CL-APP-001');
  });
});

describe('settings', () => {
  it('all have a default, and all but the proxy login are in the change schema', () => {
    // That one is set with its secret.
    expect([...Object.keys(settingsChangeSchema.shape), 'proxyWithLogin'].sort()).toEqual(
      Object.keys(settingsSchema.parse({})).sort(),
    );
    expect(settingsChangeSchema.parse({})).toEqual({});
  });

  it.each([
    'file:///etc/passwd',
    'http://example.org',
    'https://user:pw@example.org',
    'https://a.example/?q=1',
    'javascript:1',
    'x',
  ])('refuse the mirror %s', (text) => {
    expect(mirrorSchema.safeParse(text).success).toBe(false);
  });

  it.each(['https://huggingface.co', 'https://mirror.example/hub', 'http://127.0.0.1:8080', 'http://[::1]:1'])(
    'accept the mirror %s',
    (text) => {
      expect(mirrorSchema.parse(text)).toBe(text);
    },
  );
});

it('no shortcut and no menu action occurs twice', () => {
  const entries = menus.flatMap((menu) => menu.entries);
  const shortcuts = entries.flatMap((entry) =>
    entry.kind === 'separator' || entry.shortcut === null ? [] : [entry.shortcut],
  );
  expect(new Set(shortcuts).size).toBe(shortcuts.length);
  expect(new Set(menuActions).size).toBe(menuActions.length);
});
