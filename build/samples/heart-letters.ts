// Composes the made-up clinic letters of the app's "Fill a form" sample. The second half have their forms filled in.

import type { Random } from '../../src-enclave/common/base/random.ts';
import type { Row } from './rows.ts';

const count = 80;

const remarks = [
  'Breathlessness on stairs has eased.',
  'There is mild ankle swelling in the evenings.',
  'Sleep is undisturbed on two pillows.',
  'There has been no chest pain.',
  'The lungs were clear.',
  'Dizziness on standing has settled.',
  'Kidney function is stable.',
  'We discussed salt and fluid intake.',
  'Tiredness remains the main complaint.',
  'Appetite and mood are good.',
];

export function heartLetters(random: Random): readonly Pick<Row, 'cells'>[] {
  const between = (least: number, most: number): number => least + random.integer(most - least + 1);
  const oneOf = (...all: string[]): string => all[random.integer(all.length)] ?? '';
  return Array.from({ length: count }, (_, row) => {
    const [age, fraction, hasEcho] = [between(45, 88), between(18, 62), random.integer(7) > 0];
    const [who, rhythm, smoker] = [
      oneOf('man', 'woman'),
      oneOf('sinus rhythm', 'atrial fibrillation'),
      oneOf('yes', 'no'),
    ];
    const history = [
      oneOf(
        `We saw this ${age}-year-old ${who} in the heart failure clinic.`,
        `This ${who}, aged ${age}, came for review.`,
      ),
      `Symptoms began ${between(2, 12)} years ago.`,
      ...random.shuffle([...remarks]).slice(0, 3),
      smoker === 'yes'
        ? oneOf(`Smokes ${between(5, 30)} cigarettes a day.`, 'Still smokes, and was offered help.')
        : oneOf('Has never smoked.', `Stopped smoking ${between(2, 25)} years ago.`),
    ];
    const findings = random.shuffle([
      `Blood pressure was ${between(100, 160)}/${between(60, 95)} and oxygen saturation ${between(92, 99)}%.`,
      oneOf(`The ECG shows ${rhythm} at ${between(55, 105)}/min.`, `Today's tracing confirms ${rhythm}.`),
      hasEcho
        ? oneOf(
            `LVEF was ${fraction}% on the latest echo.`,
            `The ejection fraction is now ${fraction}%, after ${between(18, 62)}% last year.`,
          )
        : 'An echo has been requested.',
    ]);
    const letter = `${history.join(' ')}\n\n${findings.join(' ')}\n\nWe will review in ${between(2, 12)} weeks.`;
    const form = { age, ejection_fraction: hasEcho ? fraction : '', rhythm, smoker };
    const values = Object.entries(form).map(([name, value]) => [name, row >= count / 2 ? String(value) : ''] as const);
    return {
      cells: { patient_id: `P${501 + row}`, record_id: `L${101 + row}`, letter, ...Object.fromEntries(values) },
    };
  });
}
