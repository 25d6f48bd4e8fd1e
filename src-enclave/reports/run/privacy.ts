// Renders the differential privacy guarantee: how much the model can reveal about individual people, and to whom.

import { costSentence, plannedNoise } from '../../common/schemas/dp/noise-costs.ts';
import { renderMessage, sentence } from '../../common/i18n/sentence.ts';
import { describePrivacy } from '../describe-privacy.ts';
import { html, type Html } from '../render/html-escape.ts';
import { nameOf, type RunView } from './run-view.ts';
import { card, dataTable, namedNumbers, tableUnder } from '../tables.ts';
import { decodePlan } from '../../common/schemas/results/decode-plan.ts';

/** Returns null for a run without differential privacy. */
export function privacyCard(view: RunView): Html | null {
  const { plan, say, numbers } = view;
  const { privacy } = plan;
  const noise = plannedNoise(plan);
  if (privacy === undefined || noise === null) return null;
  const { title, help, byParty, columns, allRows } = say.people;
  const table = dataTable(
    byParty,
    namedNumbers(say.learning.columns.where, columns.people, columns.steps, columns.sampleRate, columns.noise),
    Object.entries(privacy.parties).map(([party, { people, steps, sampleRate, noiseMultiplier }]) => [
      party === 'train' || decodePlan(plan).split ? allRows : nameOf(party, view.language),
      numbers.count(people),
      numbers.count(steps),
      numbers.percent(sampleRate),
      numbers.significant(noiseMultiplier),
    ]),
  );
  const labels = plan.adapter.describedLabels;
  return card({
    id: 'people',
    heading: title,
    help,
    content: html`<p>${describePrivacy(privacy, plan.adapter.from, say.people)}</p>
      <p>${renderMessage(costSentence(...noise), view.language)}</p>
      ${labels ? html`<p>${renderMessage(sentence('noise.described', { labels }), view.language)}</p>` : null}
      ${tableUnder(view, table)}`,
  });
}
