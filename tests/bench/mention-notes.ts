// Made-up, model-labelled notes for tasks about an affirmed disease, a denied one, or that of a relative.

import { oneOf } from '../../build/samples/phrases.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';

const frames = {
  affirmed:
    'Known _.|She is followed for _.|He presents with _.|We diagnosed _.|The patient suffers from _.|Imaging shows _.',
  denied:
    'We found no _.|Tests excluded _.|He has never had _.|Screening for _ was negative.|No history of _.|Imaging does not show _.',
  family:
    'His father had _.|A sister was treated for _.|Family history is notable for _.|Her aunt died of _.|Mother: _.|Two brothers have _.',
};
const diseases = {
  yes: 'breast cancer|colon cancer|melanoma|lymphoma|ovarian carcinoma|lung cancer|prostate cancer|gastric carcinoma|leukemia|sarcoma',
  no: 'diabetes|asthma|heart failure|epilepsy|colitis|gout|stroke|cirrhosis|glaucoma|psoriasis|emphysema|renal failure|dementia|gastritis',
};

export type Mention = keyof typeof frames;

/** Each note has a label for each mention, which is `yes` for a cancer. @param half The two halves have no disease in common. */
export function mentionNotes(count: number, half: 0 | 1, seed: number): readonly Readonly<Record<string, string>>[] {
  const random = createRandom(seed, 'mentions', half);
  return Array.from({ length: count }, () => {
    const mentions = Object.entries(frames).map(([kind, own]) => {
      const label = random.uniform() < 0.25 ? 'yes' : 'no';
      const disease = oneOf(
        diseases[label].split('|').filter((_, at) => at % 2 === half),
        random,
      );
      return { kind, label, text: oneOf(own.split('|'), random).replace('_', disease) };
    });
    const note = random.shuffle(mentions.map(({ text }) => text)).join(' ');
    return { note, ...Object.fromEntries(mentions.map(({ kind, label }) => [kind, label])) };
  });
}
