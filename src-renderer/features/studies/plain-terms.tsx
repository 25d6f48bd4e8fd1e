// Summarises in a few plain sentences what a study means for a hospital, for the person who has to decide. The full terms are shown
// separately.

import type { ReactElement } from 'react';
import {
  stepBytesOf,
  decodeTerms,
  hospitalNameIn,
  isUnattested,
  labelMeanings,
  linearForm,
  minTermPeople,
  saySoftware,
  trainsEmbeddings,
  type StudyView,
  renderMessage,
  modelOwnerSentence,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { correctGuessesPerHundred } from '../privacy/epsilon-choice.tsx';
import { canWorkOutOthers } from '../privacy/who-sees.tsx';
import { useCountSentences, type TermsReader } from '../counts/study-count-messages.ts';
import { UnattestedNote } from './unattested.tsx';

/** The maximum number of label definitions shown. More would push the agreement form off the screen. */
const meaningsShown = 8;

/** The maximum number of hospitals that the summary names. “All terms” lists every one. */
const hospitalsShown = 8;

export function PlainTerms({
  study,
}: {
  readonly study: Pick<StudyView, 'hidingEpsilon' | 'software'> & TermsReader;
}): ReactElement {
  const { t, format, language } = useTexts();
  const { terms, hidingEpsilon: epsilon, software } = study;
  const decoded = decodeTerms(terms);
  const { mode, recipe, rounds, steps, linear, isSecure, hospitals, isSimulated, modelFor } = decoded;
  const meanings = labelMeanings(terms);
  const leaves = ((): string => {
    if (mode === 'split') return t('studies.plain.leavesSplit');
    // The linear extractor takes no training steps, and its sums always use secure aggregation.
    if (isSecure || linearForm(recipe)) return t('studies.plain.leavesMasked');
    const size = format.bytes(mode === 'rounds' ? terms.adapterBytes : stepBytesOf(decoded).up);
    return mode === 'rounds'
      ? t('studies.plain.leavesRounds', { count: rounds, rounds: format.count(rounds), size })
      : t('studies.plain.leavesSteps', { size, rows: format.count(steps.leastRows) });
  })();
  const counted = useCountSentences(study);
  const words = mode === 'split' ? 'studies.plain.splitWords' : 'studies.plain.wordCounts';
  const trained = [
    mode === 'split'
      ? t('studies.plain.learnsSplit')
      : t('studies.plain.learns', { count: hospitals.length - 1, others: format.count(hospitals.length - 1) }),
    leaves,
    ...(mode === 'steps' ? [t('joining.online')] : []),
    ...(terms.shielded ? [`${t('method.shielded')}: ${t('shielding.methodHelp')}`] : []),
    ...(linear?.words ? [t(words, { people: format.count(minTermPeople) })] : []),
    epsilon === null
      ? t('studies.plain.noNoise')
      : t(mode === 'split' ? 'privacy.plainSplit' : 'privacy.plain', {
          right: format.count(correctGuessesPerHundred(epsilon)),
        }),
    ...(epsilon !== null && steps ? [t('privacy.plainOffice')] : []),
    ...(trainsEmbeddings(recipe) ? [t('studies.plain.words')] : []),
    ...(canWorkOutOthers(terms) ? [t('studies.plain.twoHospitals')] : []),
  ];
  const names = hospitals.map((id) => hospitalNameIn(terms, id));
  const parties = [
    study.hospital !== undefined && t('studies.plain.invitedAs', { hospital: hospitalNameIn(terms, study.hospital) }),
    terms.counts?.given === undefined &&
      names.length <= hospitalsShown &&
      t('studies.plain.trainedAt', { names: format.list(names) }),
  ].filter((said) => said !== false);
  const sentences = [
    ...(parties.length > 0 ? [parties.join(' ')] : []),
    ...(study.validates ? [] : trained),
    ...(recipe.form?.fields.some(({ type }) => type === 'date') ? [t('forms.datesRead')] : []),
    ...(recipe.patientLevel ? [t('studies.plain.patientLevel')] : []),
    ...counted,
    ...(modelFor === 'everyone' ? [] : [`${renderMessage(modelOwnerSentence(terms), language)}.`]),
    ...(terms.channel === 'pad' ? [t('live.channel.pad')] : []),
    // A simulated study's banner and the note above these sentences already say that the server is not attested.
    ...(isSimulated || isUnattested(terms) ? [] : [t('studies.plain.proves')]),
    ...(isSimulated || software === undefined
      ? []
      : [t('studies.software.runs', { software: saySoftware(software, language) })]),
    t(study.validates ? 'studies.plain.leaveValidator' : 'studies.plain.leave'),
  ];
  const answers = format.list(recipe.labels.map((label) => t('studies.agree.answer', { label })));
  return (
    <Card title={t(study.validates ? 'studies.plain.asksValidator' : 'studies.plain.asks', { office: terms.office })}>
      <div className="stack loose">
        <div>
          <p>{terms.purpose}</p>
          {recipe.labels.length > 0 && meanings.length < recipe.labels.length ? (
            <p>{t('studies.agree.answers', { answers })}</p>
          ) : null}
        </div>
        {meanings.length === 0 ? null : (
          <KeyValues
            items={meanings.slice(0, meaningsShown).map(({ label, meaning }) => ({ term: label, value: meaning }))}
          />
        )}
        {meanings.length > meaningsShown ? <p className="t2 sm">{t('studies.plain.moreMeanings')}</p> : null}
        <UnattestedNote study={study} />
        <ul className="sentences">
          {sentences.map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
      </div>
    </Card>
  );
}
