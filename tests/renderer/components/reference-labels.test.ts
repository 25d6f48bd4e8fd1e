import { expect, test } from 'vitest';
import { placeReferences } from '../../../src-renderer/components/charts/reference-labels.ts';

const plot = { left: 40, right: 540, top: 20, bottom: 220 };
const ground = { plot, fontSize: 12, traces: [], taken: [] };
const wish = (text: string, y: number) => ({ text, width: 100, y });

test('labels of nearby reference lines do not overlap', () => {
  const [first, second] = placeReferences([wish('Trained alone 74.8%', 60), wish('Result 74.2%', 62)], ground);
  if (first === undefined || second === undefined) throw new Error('a name has no place');
  expect(Math.abs(first.x - second.x) >= 100 || Math.abs(first.baseline - second.baseline) >= 12).toBe(true);
});

test('a label avoids the data lines', () => {
  const rising = [
    { x: 40, y: 220 },
    { x: 165, y: 100 },
    { x: 540, y: 95 },
  ];
  const [label] = placeReferences([wish('Guessing 54%', 100)], { ...ground, traces: [rising] });
  // The usual place at the end lies on the data; so does all above the line.
  expect(label?.baseline).toBeGreaterThan(100);
});

test('a label stays inside the plot', () => {
  for (const y of [20, 120, 219]) {
    const [label] = placeReferences([wish('Result 97.2%', y)], ground);
    expect(label?.x).toBeGreaterThanOrEqual(plot.left);
    expect((label?.x ?? 0) + 100).toBeLessThanOrEqual(plot.right);
    expect(label?.baseline).toBeLessThan(plot.bottom);
  }
});
