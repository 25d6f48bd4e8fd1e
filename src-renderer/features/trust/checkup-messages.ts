// Translates a check-up line into what was found, why it matters and what to ask the help desk for. A test verifies that every ID, verdict
// and cause in the contract has text in every language.

import type { CheckLine } from '../../../src-main/contract/index.ts';
import type { VerdictKind } from '../../components/verdict-shape.tsx';
import type { Format, Say } from '../../i18n/use-texts.ts';

type CheckWords = {
  readonly title: string;
  readonly found: string;
  readonly why: string;
  /** The request for the help desk, or null if nothing needs fixing. */
  readonly fix: string | null;
};

const shapes: Readonly<Record<CheckLine['verdict'], VerdictKind>> = {
  proved: 'proved',
  caution: 'caution',
  failed: 'failed',
  'not-checked': 'notChecked',
};

export function shapeOf({ verdict }: CheckLine): VerdictKind {
  return shapes[verdict];
}

export function checkMessages({ id, verdict, cause, args }: CheckLine, say: Say, format: Format): CheckWords {
  const at = `trust.checkup.lines.${id}`;
  // If a verdict has several possible causes, its text is keyed by the cause.
  const under = cause === undefined ? '' : `.${cause}`;
  const values = Object.fromEntries(
    Object.entries(args).map(([name, value]) => [name, valueWords(name, value, say, format)]),
  );
  return {
    title: say(`${at}.title`),
    found: say(`${at}.${verdict}${under}`, values),
    why: say(`${at}.why`),
    fix: verdict === 'caution' || verdict === 'failed' ? say(`${at}.fix${under}`, values) : null,
  };
}

function valueWords(name: string, value: string | number, say: Say, format: Format): string {
  if (name === 'avx2' && typeof value === 'string') return say(`trust.checkup.avx2.${value}`);
  if (typeof value === 'string') return format.withLocalTimes(value);
  if (name.endsWith('Ms')) return format.duration(value);
  return name.endsWith('Bytes') ? format.bytes(value) : format.count(value);
}

/** Returns the worst verdict among the lines and how many lines have it. */
export function summaryOf(lines: readonly CheckLine[]): {
  readonly kind: 'good' | 'caution' | 'failed';
  readonly count: number;
} {
  const failed = lines.filter(({ verdict }) => verdict === 'failed').length;
  if (failed > 0) return { kind: 'failed', count: failed };
  const caution = lines.filter(({ verdict }) => verdict === 'caution').length;
  return caution > 0 ? { kind: 'caution', count: caution } : { kind: 'good', count: 0 };
}

const order: readonly CheckLine['verdict'][] = ['failed', 'caution', 'proved', 'not-checked'];

/** Sorts the lines so that those needing attention come first, and otherwise keeps their order. */
export function sortLines(lines: readonly CheckLine[]): readonly CheckLine[] {
  return lines.toSorted((a, b) => order.indexOf(a.verdict) - order.indexOf(b.verdict));
}
