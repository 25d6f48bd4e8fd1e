// The rows of the short table that say what leaves a hospital, who reads it, what protects it and what can go wrong. They are derived from
// the disclosures and cautions of the full terms, so the two cannot disagree. Where a fact is unknown, they assume the weaker case.

import { sentence, type Sentence } from '../../i18n/message.ts';
import { trainsEmbeddings } from '../../options/recorded.ts';
import { fallbackDelta, type WantedPrivacy } from '../dp/dp-plan.ts';
import { minContributors } from './contributors.ts';
import { disclosuresOf, type Disclosure, type DisclosureKind } from './disclosures.ts';
import type { StudySoftware } from './study-record.ts';
import { decodeTerms, type StudyTerms } from './study.ts';
import { sumCautions } from './sum-cautions.ts';
import { allowsProbing, isUnattested, lacksEvidence, unattestedCautions } from './unattested.ts';

/** A study as one party reads it. The study office, which reads the terms for all hospitals, gives only `terms`. */
export type TermsReading = {
  readonly terms: StudyTerms;
  readonly hospital?: string | undefined;
  readonly validates?: true | undefined;
  /** The ε that applies to this hospital, which may have chosen a smaller one than the terms require. */
  readonly hidingEpsilon?: number | null | undefined;
  /** The server that the attestation policy accepts, if the policy is known. */
  readonly software?: Pick<StudySoftware, 'server' | 'isSimulated'> | undefined;
};

export function privacyOf({ terms, hidingEpsilon: epsilon }: TermsReading): WantedPrivacy | undefined {
  const { privacy } = decodeTerms(terms);
  return typeof epsilon === 'number' ? { epsilon, delta: privacy?.delta ?? fallbackDelta } : privacy;
}

export const trainsIn = ({ terms, validates }: TermsReading): boolean => !validates && !terms.counts?.given;

/** Returns the ε that protects the reader's rows. It covers only training, so it never protects a validator. */
export const epsilonOf = (reading: TermsReading): number | undefined =>
  trainsIn(reading) ? privacyOf(reading)?.epsilon : undefined;

/** Drops the statements whose condition does not hold. */
export const stated = <Item>(...items: readonly (Item | false | undefined)[]): Item[] =>
  items.filter((item): item is Item => item !== false && item !== undefined);

/** The groups in which the table names disclosures, the most sensitive first. */
const contents = ['states', 'words', 'updates', 'wordCounts', 'counts', 'metrics', 'results'] as const;
type Content = (typeof contents)[number];

const contentOf: Readonly<Record<DisclosureKind, Content | null>> = {
  presence: null,
  'hidden-states': 'states',
  'question-states': 'states',
  'text-words': 'words',
  'question-words': 'words',
  adapter: 'updates',
  gradient: 'updates',
  'head-gradient': 'updates',
  'linear-sums': 'updates',
  'word-sums': 'wordCounts',
  'row-count': 'counts',
  'label-counts': 'counts',
  'feasibility-counts': 'counts',
  'training-loss': 'metrics',
  'validation-metrics': 'metrics',
  'validation-sums': 'metrics',
  'score-histograms': 'metrics',
  'test-counts': 'results',
  'own-test-counts': 'results',
};

const named = (disclosures: readonly Disclosure[], ...always: readonly Content[]): Sentence[] =>
  contents
    .filter((content) => always.includes(content) || disclosures.some(({ kind }) => contentOf[kind] === content))
    .map((content) => sentence(`shortTerms.contents.${content}`));

/** Returns the data that the hospital must send: what the server reads of it alone, and what it reads only in a total. */
function sentBy(reading: TermsReading) {
  const { terms, hospital, validates } = reading;
  const discloser = { hospital, validates, hasNoise: privacyOf(reading) !== undefined, showsOwn: false };
  const all = disclosuresOf(terms, discloser).filter(({ kind }) => contentOf[kind] !== null);
  // A sum that one hospital can complete by itself hides nothing.
  const summed = all.filter((one) => one.protection === 'secure-sum' && one.minContributors > 1);
  return { all, summed, own: all.filter((one) => one.protection !== 'sealed' && !summed.includes(one)) };
}

const isAttested = ({ terms, software }: TermsReading): boolean =>
  !terms.isSimulated && !lacksEvidence(terms) && software?.isSimulated !== true;

const isConfidential = (reading: TermsReading): boolean =>
  isAttested(reading) && reading.software?.server === 'confidential';

export function whatLeaves(reading: TermsReading): Sentence[] {
  const { all } = sentBy(reading);
  const hasStates = all.some(({ kind }) => kind === 'hidden-states');
  return [
    sentence('shortTerms.sent.list', {
      contents: all.length > 0 ? named(all) : [sentence('shortTerms.contents.presence')],
    }),
    sentence(`shortTerms.sent.${hasStates ? 'states' : 'stays'}`),
  ];
}

export function whoReads(reading: TermsReading): Sentence[] {
  const { terms, software } = reading;
  const { recipe, linear, keepsModel } = decodeTerms(terms);
  const { all, summed, own } = sentBy(reading);
  const minimum = Math.min(...summed.map((one) => one.minContributors));
  const ofOffice = all.filter(({ protection, readers }) => protection === 'clear' && readers.includes('office'));
  const isOperatorUnknown = isAttested(reading) && software === undefined;
  const sharesModel = trainsIn(reading) && !keepsModel;
  return stated(
    summed.length === 0
      ? sentence('shortTerms.readers.all')
      : own.length > 0 && sentence('shortTerms.readers.own', { contents: named(own) }),
    summed.length > 0 && sentence(`shortTerms.readers.${own.length > 0 ? 'otherTotals' : 'onlyTotals'}`, { minimum }),
    !isConfidential(reading) && sentence(`shortTerms.readers.${isOperatorUnknown ? 'maybeOperator' : 'operator'}`),
    ofOffice.length > 0 && sentence('shortTerms.readers.office', { contents: named(ofOffice) }),
    all.some(({ protection }) => protection === 'sealed') && sentence('shortTerms.readers.hospitals'),
    terms.counts?.results === 'by-hospital' &&
      !own.some(({ kind }) => kind === 'own-test-counts') &&
      sentence('shortTerms.readers.optional'),
    sharesModel && trainsEmbeddings(recipe)
      ? sentence('shortTerms.readers.embeddings')
      : sharesModel && linear?.words === true && sentence('shortTerms.readers.wordList'),
  );
}

const protections = [
  'encryption',
  'pads',
  'sums',
  'someSums',
  'ownKeys',
  'privacy',
  'attestation',
  'hardware',
  'attestedHospitals',
] as const;
export type Protection = (typeof protections)[number];

export const protectionName = (name: Protection): Sentence => sentence(`shortTerms.protections.names.${name}`);

export function protectionsOf(reading: TermsReading): readonly Protection[] {
  const { terms } = reading;
  const { summed, own } = sentBy(reading);
  const has: Readonly<Record<Protection, boolean>> = {
    encryption: true,
    pads: terms.channel === 'pad',
    sums: summed.length > 0 && own.length === 0,
    someSums: summed.length > 0 && own.length > 0,
    ownKeys: summed.length > 0 && terms.ownKeys === true,
    privacy: epsilonOf(reading) !== undefined,
    attestation: isAttested(reading),
    hardware: isConfidential(reading),
    attestedHospitals: terms.attestsHospitals === true,
  };
  return protections.filter((name) => has[name]);
}

/** Lists the protections, and names those of the three main ones that are missing. */
export function whatProtects(reading: TermsReading): Sentence[] {
  const present = protectionsOf(reading);
  const names = present.map((name) =>
    name === 'privacy'
      ? sentence('shortTerms.protections.epsilon', { epsilon: epsilonOf(reading) })
      : protectionName(name),
  );
  const missing = (['sums', 'privacy', 'attestation'] as const).filter(
    (name) => !present.includes(name) && !(name === 'sums' && present.includes('someSums')),
  );
  return stated(
    sentence('shortTerms.protections.list', { names }),
    missing.length > 0 && sentence('shortTerms.protections.missing', { names: missing.map(protectionName) }),
  );
}

function riskToPatients(reading: TermsReading): Sentence[] {
  const { mode, recipe } = decodeTerms(reading.terms);
  if (!trainsIn(reading)) return [sentence('shortTerms.worst.labels')];
  const hasNoise = epsilonOf(reading) !== undefined;
  if (mode === 'split')
    return [sentence('shortTerms.worst.texts'), sentence(`shortTerms.worst.${hasNoise ? 'boundedModel' : 'patients'}`)];
  if (!hasNoise) return [sentence('shortTerms.worst.patients')];
  const uncovered = sentBy(reading).all.filter(({ coveredByEpsilon }) => !coveredByEpsilon);
  // DP-SGD treats the number of rows as public, also where it is part of a covered disclosure.
  const excluded = [...named(uncovered, 'counts'), recipe.from && sentence('shortTerms.contents.earlierModel')];
  return [sentence('shortTerms.worst.bounded', { contents: excluded })];
}

/** Returns the parties that could isolate this hospital's part of a sum or of an averaged model. */
function whoCouldIsolate(reading: TermsReading): Sentence[] {
  const { terms } = reading;
  const cautions = new Set(sumCautions(terms, privacyOf(reading), reading).map(({ code }) => code));
  const { summed, own } = sentBy(reading);
  const isAveraged = trainsIn(reading) && decodeTerms(terms).mode !== 'split' && terms.hospitals.length > 1;
  const hasPair =
    (isAveraged && minContributors(terms, 'training') <= 2) || summed.some((one) => one.minContributors === 2);
  return stated(
    cautions.has('contributors.office') && sentence('shortTerms.worst.parties.office'),
    cautions.has('contributors.ownKeys') && sentence('shortTerms.worst.parties.unconfirmedOffice'),
    // A server can always subtract the parts of hospitals that collude with it.
    summed.length > 0 && sentence(`shortTerms.worst.parties.${own.length > 0 ? 'server' : 'collusion'}`),
    hasPair && sentence('shortTerms.worst.parties.hospital'),
  );
}

export function worstCase(reading: TermsReading): Sentence[] {
  const { terms } = reading;
  const probes = allowsProbing(terms, epsilonOf(reading) !== undefined);
  const parties = whoCouldIsolate(reading);
  return stated(
    ...riskToPatients(reading),
    !isAttested(reading) && sentence(`shortTerms.worst.${probes ? 'probes' : 'falsifies'}`),
    isUnattested(terms) && sentence('shortTerms.worst.independent'),
    unattestedCautions(terms).length > 0 && sentence('shortTerms.worst.exceptions'),
    parties.length > 0 && sentence('shortTerms.worst.exposed', { parties }),
  );
}
