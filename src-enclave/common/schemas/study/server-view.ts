// Summarises the table of disclosures from the server's side, for the app's card "Who can learn what".

import { sentence, sentences, type Sentence } from '../../i18n/sentence.ts';
import { disclosuresOf, type Discloser, type Disclosure } from './disclosures.ts';
import type { StudyTerms } from './study.ts';

/** Names what the server reads of this hospital alone, what it reads only in a total, and what ε covers. */
export function describeServerView(terms: StudyTerms, discloser: Discloser): Sentence {
  const all = disclosuresOf(terms, discloser).filter(({ kind }) => kind !== 'presence');
  const listed = (code: 'own' | 'totals' | 'covered', isListed: (one: Disclosure) => boolean): Sentence | false => {
    const names = all.filter(isListed).map(({ kind }) => sentence(`disclosures.names.${kind}`));
    return names.length > 0 && sentence(`disclosures.serverView.${code}`, { names });
  };
  const update = all.find(({ kind }) => kind === 'adapter' || kind === 'gradient' || kind === 'hidden-states');
  return sentences(
    listed('own', ({ protection }) => protection === 'clear'),
    listed('totals', ({ protection }) => protection === 'secure-sum'),
    listed('covered', ({ coveredByEpsilon }) => coveredByEpsilon),
    update?.reveals,
  );
}
