// Made-up chest radiograph reports. Like real ones, they consist of a few stock statements and of findings that are rarely worded alike.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';

const stockStatements = [
  [
    'The heart is normal in size.',
    'Heart size and mediastinal contours are within normal limits.',
    'The cardiomediastinal silhouette is unremarkable.',
    'The heart is at the upper limit of normal.',
  ],
  [
    'There is no pneumothorax.',
    'No pneumothorax is seen.',
    'The pulmonary vasculature is normal.',
    'The trachea is midline.',
  ],
  [
    'There is no focal consolidation.',
    'The lungs are otherwise clear.',
    'Lung volumes are low.',
    'No focal airspace disease is identified.',
  ],
  [
    'The visualised bony structures are intact.',
    'No acute osseous abnormality.',
    'There are mild degenerative changes of the thoracic spine.',
  ],
  ['No free air is seen below the diaphragm.', 'The soft tissues are unremarkable.', 'The hila are not enlarged.'],
];
const degrees = ['small', 'subtle', 'moderate', 'large', 'faint', 'persistent', 'new', 'ill-defined', 'patchy'];
const findings = ['opacity', 'nodule', 'granuloma', 'scar', 'atelectasis', 'calcification', 'bulla', 'infiltrate'];
const places = ['apex', 'base', 'upper lobe', 'lower lobe', 'mid zone', 'costophrenic angle', 'perihilar region'];
const courses = ['unchanged', 'larger than before', 'smaller than before', 'not seen before', 'probably benign'];

/** `followUp` says that a finding is new or growing. One label in twenty is wrong, so that training has something to do. */
export type Report = { readonly id: number; readonly text: string; readonly followUp: 'yes' | 'no' };

/** Among 3,000 reports, the distinct statements hold about 45% of the tokens. */
export function templatedReports(count: number, seed: number): readonly Report[] {
  const random = createRandom(seed, 'reports');
  const any = (words: readonly string[]): string => expectDefined(words[random.integer(words.length)], 'word');
  const side = (): string => any(['left', 'right']);
  const finding = (): string =>
    `A ${any(degrees)} ${any(findings)} of ${2 + random.integer(40)} mm in the ${side()} ${any(places)} is ${any(courses)}.`;
  return Array.from({ length: count }, (_, id) => {
    const pleura = random.integer(4) === 0 ? `There is a ${any(degrees)} ${side()} effusion.` : 'No pleural effusion.';
    const statements = [...stockStatements.map(any), pleura, ...Array.from({ length: random.integer(6) }, finding)];
    const text = statements.join(' ');
    const isGrowing = /larger than|not seen/.test(text);
    return { id, text, followUp: isGrowing === random.integer(20) > 0 ? 'yes' : 'no' };
  });
}
