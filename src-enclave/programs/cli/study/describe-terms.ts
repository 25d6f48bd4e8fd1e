// Formats a study's terms for the terminal, where the user reads them before approving.

import { decodeTerms, type InvitationBody, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { describeServerView } from '../../../common/schemas/study/server-view.ts';
import { termRows } from '../../../common/schemas/study/term-rows.ts';
import { renderMessage, sentence } from '../../../common/i18n/sentence.ts';

export function describeTerms(
  terms: StudyTerms,
  reader?: Pick<InvitationBody, 'hospital' | 'validates'>,
): readonly string[] {
  const { mode, privacy } = decodeTerms(terms);
  const asking =
    mode === 'rounds' ? `. You can request ${privacy ? 'a smaller ε' : 'differential privacy'} with --epsilon` : '';
  return [
    ...(terms.isSimulated
      ? ['SIMULATED: the server is not attested, so you cannot verify which software it runs.']
      : []),
    `Study     ${terms.title}`,
    `Server    sees the following. ${renderMessage(describeServerView(terms, { ...reader, hasNoise: privacy !== undefined }))}`,
    ...termRows(terms, privacy, reader).map(({ topic, says }) => {
      const line = `${renderMessage(sentence(`terms.topics.${topic}`)).padEnd(10)}${renderMessage(says)}`;
      return topic === 'people' ? line + asking : line;
    }),
  ];
}
