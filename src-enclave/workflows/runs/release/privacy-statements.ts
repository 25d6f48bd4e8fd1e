// Builds the privacy statements, in Markdown, for model cards and export warnings. They are derived from the provenance record, the
// adapter's files and any withdrawals.

import { rareLabelStatement, wordFileName, wordPairsStatement } from '../../../ml/model/adapters/word-file.ts';
import { twoVersionsCaution } from '../../../common/schemas/datasets/records.ts';
import {
  guaranteeOf,
  type Guarantee,
  type Lineage,
  type PrivacyUnit,
} from '../../../common/schemas/results/provenance.ts';
import { minTermPeople } from '../../../common/wire/linear-sums.ts';
import { formatIn } from '../../../common/i18n/number-format.ts';
import type { CloseRelease } from '../../../data/registry/close-releases.ts';
import type { AdapterFacts } from './adapter-facts.ts';
import { hasDates } from '../../../common/schemas/tasks/fields/form.ts';
import type { Memorisation } from '../../../ml/model/adapters/memorisation-file.ts';

/** Escapes a name that somebody else chose, so that it stays plain text in Markdown and in its tables. */
export const escaped = (text: string): string =>
  text.replaceAll(/[\\|`<>*_[\]]/g, (mark) => `\\${mark}`).replaceAll(/\s+/g, ' ');

/** Turns a statement into plain text for the terminal. */
export const plainText = (markdown: string): string => markdown.replaceAll(/\\(.)|[*`]/g, '$1');

const quoted = (files: readonly string[]): string => files.map((name) => `\`${name}\``).join(', ');

/**
 * Returns the adapter's differential privacy guarantee. Returns null if it has none, or if any of its files was computed from rows without
 * differential privacy.
 */
const claimOf = ({ provenance, filesWithoutNoise }: AdapterFacts): Guarantee | null =>
  filesWithoutNoise.length === 0 ? guaranteeOf(provenance.lineage) : null;

const protectedUnit: Readonly<Record<PrivacyUnit, string>> = {
  person: 'any one person.',
  row: 'any one row. The training data had no patient ID, so a person with several rows is less protected.',
  unknown: 'any one person, or any one row where a hospital’s data had no patient ID.',
};

function claimed({ epsilon, delta, unit }: Guarantee, lineage: Lineage): string {
  const number = formatIn('en').epsilon;
  return [
    `This model was trained with differential privacy (ε ${number(epsilon)}, δ ${number(delta)}), which limits what it reveals about ${protectedUnit[unit]}`,
    ...(lineage.length > 1
      ? [`These values are the sums over all ${lineage.length} training runs that produced the model.`]
      : []),
    ...(lineage.some(({ kind }) => kind === 'study') ? ['A patient of two hospitals counts as two people.'] : []),
  ].join(' ');
}

function whyNotClaimed({ provenance: { lineage }, filesWithoutNoise }: AdapterFacts): string {
  const place = lineage.findIndex(({ privacy }) => privacy === null);
  if (place === -1)
    return `The weights were trained with differential privacy, but no guarantee holds for these files, which were computed without it: ${quoted(filesWithoutNoise)}.`;
  const isUnknown = lineage[place]?.kind === 'unknown';
  if (place === 0)
    return isUnknown
      ? 'This adapter has no provenance record, so it is unknown what it was trained on and whether differential privacy was used.'
      : 'This model was trained without differential privacy.';
  const parent = escaped(lineage[place - 1]?.from ?? '');
  const why = isUnknown ? 'whose training is unknown' : 'which was trained without it';
  return `The last training used differential privacy, but the model builds on the earlier adapter ${parent}, ${why}. No privacy guarantee holds for the model.`;
}

/** States the model's differential privacy guarantee, or why it has none and what follows from that. */
export function guaranteeStatement(facts: AdapterFacts): string {
  const claim = claimOf(facts);
  if (claim !== null) return claimed(claim, facts.provenance.lineage);
  const risk = facts.isGenerative
    ? 'The model may reproduce passages of its training texts, and reveal whether a given text was among them.'
    : 'The model may reveal whether a given text was among its training texts.';
  return `${whyNotClaimed(facts)} ${risk} Protect the model as you would protect those texts.`;
}

export function describeMemorisation({ verdict, training, unseen }: Memorisation): string {
  if (verdict === 'too-few-texts')
    return `The memorisation test has no result, because too few texts were long enough (${training.texts} training and ${unseen.texts} unseen).`;
  const [own, others] = [training, unseen].map(({ verbatim }) => Math.round(100 * verbatim));
  const measured = `It completes ${own}% of the content of ${training.texts} training texts word for word, and ${others}% of that of ${unseen.texts} unseen texts.`;
  return verdict === 'memorised'
    ? `**The model has memorised training texts.** ${measured} Train it for fewer epochs, or with differential privacy, before you share it.`
    : `The model showed no memorisation in a test. ${measured} It may still have memorised single texts.`;
}

/** A model that was trained with differential privacy gets no statement, because the guarantee would not cover the test's result. */
export function memorisationStatements(
  { isGenerative, provenance }: AdapterFacts,
  result: Memorisation | null,
): readonly string[] {
  const [{ kind, privacy }] = provenance.lineage;
  if (!isGenerative || privacy !== null) return [];
  if (result === null)
    return [
      '**This copy of the model has not been tested for memorisation.** A hospital that trained it can test it with `cloister audit privacy`.',
    ];
  return [describeMemorisation(result) + (kind === 'study' ? ' Only this hospital’s texts were tested.' : '')];
}

const countedUnit: Readonly<Record<PrivacyUnit, string>> = {
  person: `the training texts of at least ${minTermPeople} people.`,
  row: `at least ${minTermPeople} training rows. The training data had no patient ID, so these rows may all be about one patient.`,
  unknown: `the training texts of at least ${minTermPeople} people, or in ${minTermPeople} rows where the data had no patient ID.`,
};

function wordsStatement({ hasWordPairs, provenance, sidecar }: AdapterFacts): string {
  if (sidecar?.form !== undefined) {
    const dates = hasDates(sidecar.form) ? ' Dates were read before redaction, and the model stores none.' : '';
    return `\`${wordFileName}\` is the linear extractor. It lists single words with their position, such as before a number, that occur in ${countedUnit[provenance.lineage[0].unit]} Detected identifiers are excluded. \`cloister.json\` lists the form’s fields and options.${dates}`;
  }
  if (hasWordPairs) return wordPairsStatement;
  const ofLabels =
    (sidecar?.schema ?? 1) >= 2
      ? 'A word has a weight for a label only if it reaches that minimum within the label.'
      : rareLabelStatement;
  return `\`${wordFileName}\` lists the words and character n-grams that occur in ${countedUnit[provenance.lineage[0].unit]} Detected identifiers are excluded. The file’s weights show which labels each word is associated with. ${ofLabels}`;
}

const wordHeadStatement = (facts: AdapterFacts): string =>
  `${wordsStatement(facts)} The weights can still single out the common words of a text that is unlike the others with its label or value.`;

/** Returns statements about what individual files reveal about the training texts. */
export const textStatements = (facts: AdapterFacts): readonly string[] => [
  ...(facts.hasWords ? [wordHeadStatement(facts)] : []),
  ...(facts.sidecar?.extractor && hasDates(facts.sidecar.form)
    ? ['Dates were read before redaction. The model was trained on them and may reproduce them.']
    : []),
  ...(facts.hasEmbeddings
    ? ['The token embeddings were trained, so the weights show which tokens occur in the training texts.']
    : []),
];

/** Returns those of an adapter's statements that are true of nearly every model, and so belong only in its card. */
export function usualStatements(facts: AdapterFacts, memorisation: Memorisation | null): readonly string[] {
  const [{ kind, privacy }] = facts.provenance.lineage;
  const isAsExpected = privacy === null ? kind !== 'unknown' : claimOf(facts) !== null;
  const hasCurrentWords = facts.hasWords && !facts.hasWordPairs && (facts.sidecar?.schema ?? 1) >= 2;
  return [
    ...(isAsExpected ? [guaranteeStatement(facts)] : []),
    ...(memorisation === null || memorisation.verdict === 'memorised'
      ? []
      : memorisationStatements(facts, memorisation)),
    ...(hasCurrentWords ? [wordHeadStatement(facts)] : []),
  ];
}

/** States what this model reveals together with another version of it. */
export function versionsStatement(facts: AdapterFacts): string {
  return claimOf(facts) === null
    ? twoVersionsCaution
    : 'For somebody who also has another model that was trained on the same people, the privacy budgets of both add up.';
}

/** @param close The released models whose training data is nearly the same, or null if that could not be checked. */
export function closeStatements(close: readonly CloseRelease[] | null): readonly string[] {
  if (close?.length === 0) return [];
  const finding =
    close === null
      ? 'This model could not be compared with those that were shared before, because the stored data was locked. Do not give it to somebody who has a version that was trained on nearly the same patients.'
      : '**A model that was trained on nearly the same patients has already been shared.** Avoid giving both to the same recipient.';
  return [`${finding} The profile of the training texts is not included.`];
}

/** The data withdrawals recorded on this computer that affect a model. */
export type Withdrawals = {
  /** The ids of the withdrawal certificates. */
  readonly certificates: readonly string[];
  /** False if the stored data was locked. `certificates` then lists all withdrawals in the audit log. */
  readonly isChecked: boolean;
};

export function withdrawalStatements({ certificates, isChecked }: Withdrawals): readonly string[] {
  const named = certificates.join(', ');
  if (!isChecked)
    return [
      `Withdrawals could not be checked, because the stored data was locked. This model may have been trained on data that has since been withdrawn${named === '' ? '' : ` (${named})`}.`,
    ];
  return certificates.length === 0
    ? []
    : [
        `**This model, or an earlier adapter that it builds on, was trained on data that has since been withdrawn (${named}).** The withdrawal did not undo that training. Use a model that was retrained without the data.`,
      ];
}
