import { describe, expect, it } from 'vitest';
import {
  formatBytes,
  formatDuration,
  formatMoment,
  formatPercent,
  plural,
  shorten,
} from '../../src-enclave/reports/format.ts';

describe('format', () => {
  it.each([
    [0, '0 B'],
    [999, '999 B'],
    [1000, '1.0 kB'],
    [299_112, '299.1 kB'],
    [999_960, '1.0 MB'],
    [13_400_000, '13.4 MB'],
    [5e15, '5,000.0 TB'],
  ])('writes %d bytes as %s', (bytes, text) => {
    expect(formatBytes(bytes)).toBe(text);
  });

  it.each([
    [4.25, '4.3 s'],
    [59.97, '1 min 0 s'],
    [96.4, '1 min 36 s'],
    [6720, '1 h 52 min'],
  ])('writes %d seconds as %s', (seconds, text) => {
    expect(formatDuration(seconds)).toBe(text);
  });

  it('writes a dash for a value that is not a number', () => {
    expect([formatPercent(Number.NaN), formatDuration(Infinity)]).toEqual(['–', '–']);
  });

  it('writes timestamps in UTC and leaves other text alone', () => {
    expect(formatMoment('2026-01-14T09:30:00.000Z')).toBe('14 Jan 2026, 09:30 UTC');
    expect(formatMoment('yesterday')).toBe('yesterday');
  });

  it('shortens names by graphemes', () => {
    expect(shorten('Northfield General', 10)).toBe('Northfiel…');
    expect(shorten('👩‍⚕️👩‍⚕️👩‍⚕️', 3)).toBe('👩‍⚕️👩‍⚕️👩‍⚕️');
    expect([plural(1, 'round', 'rounds'), plural(1200, 'round', 'rounds')]).toEqual(['1 round', '1,200 rounds']);
  });
});
