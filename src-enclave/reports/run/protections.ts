// Renders whose rows a run was allowed to use and, for a simulation, how the hospitals' connections and updates were protected.

import { sayConsent } from '../../common/i18n/consent-share-messages.ts';
import { leftOutNotes } from '../../common/i18n/left-out-messages.ts';
import { renderNote } from '../../common/i18n/note-messages.ts';
import { isSecure } from '../../common/wire/aggregation-rule.ts';
import { html, type Html } from '../render/html-escape.ts';
import type { RunView } from './run-view.ts';
import { card } from '../tables.ts';

function consentLines({ plan: { data }, sampleConsent, language, say }: RunView): readonly string[] {
  // A run's folder holds no counts of a registered dataset's refusals.
  if ('dataset' in data.fields) return [say.protections.registered];
  const leftOut = leftOutNotes(data.leftOut ?? {}).map((note) => renderNote(note, language) ?? note.message);
  return leftOut.length > 0 ? leftOut : [`${sayConsent(sampleConsent, language)}.`];
}

function simulationLines({ plan: { federation }, protections, say: { protections: say } }: RunView): readonly string[] {
  if (federation === null) return [];
  return [
    protections.has('attestation') ? say.attestation : say.noAttestation,
    protections.has('pads') ? say.pads : say.noPads,
    isSecure(federation.aggregation) ? say.secure : say.notSecure,
  ];
}

export function protectionsCard(view: RunView): Html {
  const lines = [...consentLines(view), ...simulationLines(view)];
  return card({
    id: 'protections',
    heading: view.say.protections.title,
    help: null,
    content: html`${lines.map((line) => html`<p>${line}</p>`)}`,
  });
}
