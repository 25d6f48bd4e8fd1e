// Shows whose rows a run was allowed to use, how a simulation protected the hospitals' connections and updates, and what differential
// privacy guarantees.

import { sayConsent } from '../../common/i18n/consent-share-messages.ts';
import { leftOutNotes } from '../../common/i18n/left-out-messages.ts';
import { renderNote } from '../../common/i18n/note-messages.ts';
import { renderMessage, sentence } from '../../common/i18n/sentence.ts';
import { costSentence, plannedNoise } from '../../common/schemas/dp/noise-costs.ts';
import { isSecure } from '../../common/wire/aggregation-rule.ts';
import { describePrivacy } from '../describe-privacy.ts';
import { folded, paragraphs, section, table, type Block } from '../render/blocks.ts';
import { nameOf, type RunView } from './run-view.ts';

function consentLines({ plan: { data }, sampleConsent, language, say }: RunView): readonly string[] {
  // A run's folder holds no counts of a registered dataset's refusals.
  if ('dataset' in data.fields) return [say.protections.registered];
  const leftOut = leftOutNotes(data.leftOut ?? {}).map((note) => renderNote(note, language) ?? note.message);
  return leftOut.length > 0 ? leftOut : [`${sayConsent(sampleConsent, language)}.`];
}

function simulationLines({ plan, protections, say: { protections: say } }: RunView): readonly string[] {
  const { federation } = plan.recipe;
  if (federation === null) return [];
  const secure = plan.federation?.hospitals.length === 2 ? `${say.secure} ${say.securePair}` : say.secure;
  return [
    protections.has('attestation') ? say.attestation : say.noAttestation,
    protections.has('pads') ? say.pads : say.noPads,
    isSecure(federation.aggregation) ? secure : say.notSecure,
  ];
}

export function protectionsCard(view: RunView): Block {
  const lines = [...consentLines(view), ...simulationLines(view)];
  return section({ id: 'protections', heading: view.say.protections.title, blocks: paragraphs(lines) });
}

/** Returns null for a run without differential privacy. */
export function privacyCard(view: RunView): Block | null {
  const { plan, say, numbers } = view;
  const { privacy } = plan;
  const noise = plannedNoise(plan);
  if (privacy === undefined || noise === null) return null;
  const { title, help, byParty, columns, allRows } = say.people;
  const parties = table(
    byParty,
    [say.learning.columns.where, columns.people, columns.steps, columns.sampleRate, columns.noise],
    Object.entries(privacy.parties).map(([party, { people, steps, sampleRate, noiseMultiplier }]) => [
      party === 'train' || plan.recipe.split ? allRows : nameOf(party, view.language),
      numbers.count(people),
      numbers.count(steps),
      numbers.percent(sampleRate),
      numbers.significant(noiseMultiplier),
    ]),
  );
  const labels = plan.recipe.describedLabels;
  const lines = [
    describePrivacy(privacy, plan.adapter.from, say.people),
    renderMessage(costSentence(...noise), view.language),
    ...(labels ? [renderMessage(sentence('noise.described', { labels }), view.language)] : []),
  ];
  return section({
    id: 'people',
    heading: title,
    help,
    blocks: [...paragraphs(lines), folded(say.page.table, parties)],
  });
}
