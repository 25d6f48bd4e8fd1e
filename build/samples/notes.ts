// Notes with the hospitals and the finding of the letters, written with headings, lists, check boxes, abbreviations and wrapped lines.
// The label decides one statement of a note. Everything else, including the layout, must be drawn without regard to the label.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { Random } from '../../src-enclave/common/base/random.ts';
import { hospitalRows, setFinding } from './letters.ts';
import { layOut, type Layout } from './note-layout.ts';
import { Draft, oneOf, readPhrases, type Phrases } from './phrases.ts';
import type { Row } from './rows.ts';

/** These forms of statement stand within a paragraph. Each of the others is a block of lines. */
const proseForms = ['sentence', 'long', 'misleading', 'terse'] as const;
type Form = (typeof proseForms)[number] | 'report' | 'diary' | 'list' | 'checklist';

/** A form or layout that is listed twice is drawn twice as often. */
const styles: Readonly<Record<string, { readonly forms: readonly Form[]; readonly layouts: readonly Layout[] }>> = {
  Ash: {
    forms: ['sentence', 'sentence', 'long', 'long', 'misleading', 'misleading', 'list'],
    layouts: ['plain', 'wrapped', 'wrapped', 'paged', 'paged', 'double-spaced'],
  },
  Birch: {
    forms: ['sentence', 'misleading', 'report', 'report', 'list', 'list', 'checklist'],
    layouts: ['plain', 'plain', 'lines', 'unspaced', 'paged'],
  },
  Cedar: {
    forms: ['sentence', 'terse', 'terse', 'terse', 'diary', 'diary', 'report', 'checklist'],
    layouts: ['plain', 'lines', 'lines', 'lines', 'capitals'],
  },
  Elm: {
    forms: ['sentence', 'long', 'misleading', 'list', 'checklist', 'checklist', 'checklist'],
    layouts: ['plain', 'plain', 'lines', 'wrapped'],
  },
};

/** The lists of phrases that mention a clot without affirming or denying one in this stay, by the section that they stand in. */
const asides = {
  background: ['relatives', 'long_past', 'consent', 'prevention'],
  caution: ['leaflet', 'warning_signs'],
};

/** The findings of tests/fixtures/held-out-notes, which some phrases of the letters name. */
const heldOutFinding = /pneumothorax|pancreatitis/;

function notePhrases(ofLetters: Phrases): Phrases {
  return new Map(
    [...ofLetters, ...readPhrases('notes')].map(([name, { fields, entries }]) => [
      name,
      { fields, entries: entries.filter((entry) => !heldOutFinding.test(entry)) },
    ]),
  );
}

/** Affirms or denies a finding in the given form. */
function statement(draft: Draft, form: Form, finding: string, isAffirmed: boolean, random: Random): string {
  if (form === 'sentence') return setFinding(draft, finding).draw(isAffirmed ? 'affirmed' : 'denied');
  const [event1, event2, event3] = [draft.draw('event'), draft.draw('event'), draft.draw('event')];
  const wording = random.integer(draft.count(form));
  const write = (it: string, isPresent: boolean): string =>
    setFinding(draft, it)
      .set({ event1, event2, event3 })
      .take(form, wording)
      .write(isPresent ? '<affirming>' : '<denying>');
  if (form !== 'checklist') return write(finding, isAffirmed);
  const others = [event1, event2, event3].map((event) => write(event, random.uniform() < 0.35));
  return [draft.draw('checklist_heading'), ...random.shuffle([write(finding, isAffirmed), ...others])].join('\n');
}

function note(phrases: Phrases, hospital: string, isPositive: boolean, random: Random): string {
  const { forms, layouts } = expectDefined(styles[hospital], hospital);
  const draft = new Draft(phrases, random).take(oneOf(['woman', 'man'], random));
  draft.take('admission').take('illness').take('anticoagulation').set({ hospital });
  const chance = (probability: number): boolean => random.uniform() < probability;
  const [site, otherSite] = chance(0.5) ? ['leg', 'lung'] : ['lung', 'leg'];

  const sentences = chance(0.35) ? [draft.draw('look_alike')] : [];
  const blocks: string[] = [];
  let unusedForms = forms;
  const state = (place: string, kind: string, isAffirmed: boolean): void => {
    const form = oneOf(unusedForms, random);
    unusedForms = unusedForms.filter((other) => other !== form);
    draft.set({ test: `<${place}_test>` });
    const text = statement(draft, form, draft.draw(`${place}_${kind}`), isAffirmed, random);
    (proseForms.some((prose) => prose === form) ? sentences : blocks).push(text);
  };
  // Some negative notes never deny the clot. They have a statement about another finding instead, so that they are no shorter.
  if (isPositive || chance(0.8)) state(site, chance(0.2) ? 'detail' : 'clot', isPositive);
  else state(site, 'other', chance(0.65));
  state(oneOf([site, otherSite], random), 'other', chance(0.6));
  // Further denials and warnings concern the other site, so that they cannot contradict an affirmed clot.
  if (chance(0.25)) state(otherSite, 'clot', false);
  const paragraph = [draft.draw(`${site}_symptom`), ...random.shuffle(sentences)].join(' ');
  draft.set({ course: [paragraph, ...random.shuffle(blocks)].join('\n\n') });

  const chosen = random.shuffle(Object.values(asides).flat()).slice(0, oneOf([1, 2, 2, 3], random));
  for (const [section, names] of Object.entries(asides)) {
    const texts = chosen
      .filter((name) => names.includes(name))
      .map((name) => {
        const place = name === 'warning_signs' ? otherSite : oneOf([site, otherSite], random);
        return setFinding(draft, draft.draw(`${place}_clot`)).draw(name);
      });
    draft.set({ [section]: texts.join('\n\n') });
  }
  const text = draft.draw(`note_${hospital.toLowerCase()}`).replaceAll(/\n{3,}/g, '\n\n');
  return layOut(text.trim(), oneOf(layouts, random), draft.draw('footer'), random);
}

export function notes(random: Random): Row[] {
  return hospitalRows('N', random, (ofLetters, hospital) => {
    const phrases = notePhrases(ofLetters);
    return (isPositive) => note(phrases, hospital, isPositive, random);
  });
}
