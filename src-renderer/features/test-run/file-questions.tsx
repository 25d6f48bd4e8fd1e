// Asks what must be known about a file's patients before a test run or a prediction: their column, the meaning of consent
// values, the kind of ID, and whether their consent covers the letters' dates.

import { useState, type ReactElement } from 'react';
import { consentReadingWords, meaningChoices } from '../../../src-main/contract/consent-reading.ts';
import {
  columnSeparator,
  storedPeriods,
  type FileAnswers,
  type FileQuestion,
} from '../../../src-main/contract/file-questions.ts';
import { Checkbox } from '../../components/checkbox.tsx';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

/** The answer that a column does not record consent. */
const notConsent = 'not-consent';

type Given = Pick<FileAnswers, 'person' | 'idKind' | 'keepIdentifiers'> & {
  /** The meaning of each consent value, by its column and its value. */
  readonly meanings?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly areDatesCovered?: boolean;
  /** The questions that were answered. They stay in view, so that an answer can be changed. */
  readonly questions?: readonly FileQuestion[];
};

export type FileAnswersState = {
  readonly answers: FileAnswers;
  readonly given: Given;
  readonly onChange: (given: Given) => void;
};

function answersOf({ meanings = {}, areDatesCovered, questions: _questions, ...others }: Given): FileAnswers {
  const columns = Object.entries(meanings);
  const dismissed = columns.flatMap(([column, values]) => (Object.values(values).includes(notConsent) ? column : []));
  if (areDatesCovered) dismissed.push(storedPeriods);
  const pairs = columns
    .filter(([column]) => !dismissed.includes(column))
    .flatMap(([column, values]) =>
      Object.entries(values).map(([value, meaning]) => `${column}${columnSeparator}${value}=${meaning}`),
    );
  return {
    ...others,
    ...(dismissed.length > 0 && { notConsent: dismissed.join(',') }),
    ...(pairs.length > 0 && { consentValues: pairs.join(',') }),
  };
}

/** @param key Identifies the file and its columns. The answers apply only to those. */
export function useFileAnswers(key: string): FileAnswersState {
  const [state, setState] = useState<{ key: string; given: Given } | null>(null);
  const given = state?.key === key ? state.given : {};
  return { answers: answersOf(given), given, onChange: (next) => setState({ key, given: next }) };
}

type FileQuestionsProps = FileAnswersState & { readonly open: FileQuestion | undefined };

export function FileQuestions({ open, given, onChange }: FileQuestionsProps): ReactElement | null {
  const { t, language } = useTexts();
  const words = consentReadingWords[language];
  const { questions: answered = [], meanings = {} } = given;
  const all = open === undefined ? answered : [...answered, open];
  if (all.length === 0) return null;
  const set = (answer: Given): void => onChange({ ...given, ...answer, questions: all });
  const asked = all.flatMap((one) => (one.kind === 'consent' ? one.values : []));
  const values = [...new Map(asked.map((one) => [JSON.stringify(one), one]))];
  const person = all.find((one) => one.kind === 'person');
  const idKind = all.find((one) => one.kind === 'id-kind');
  return (
    <div className="field-pair">
      {person && (
        <Select
          label={t('trial.questions.person')}
          help={t('trial.questions.personHelp')}
          options={person.columns.map((id) => ({ id, label: id }))}
          value={given.person ?? null}
          onChange={(column) => set({ person: column })}
        />
      )}
      {values.map(([key, { column, value }]) => (
        <Select
          key={key}
          label={t('trial.questions.meaning', { column, value })}
          options={[
            ...meaningChoices(value, column).map((id) => ({ id, label: words.meanings[id] })),
            { id: notConsent, label: t('trial.questions.notConsent') },
          ]}
          value={meanings[column]?.[value] ?? null}
          onChange={(meaning) =>
            set({ meanings: { ...meanings, [column]: { ...meanings[column], [value]: meaning } } })
          }
        />
      ))}
      {idKind && (
        <Select
          label={words.idKind}
          help={t('trial.questions.idKindHelp')}
          options={[
            ...idKind.idKinds.map((id) => ({
              id,
              label: id === 'hospital' ? words.idKinds.hospital : t('trial.questions.sameIds', { idKind: id }),
            })),
            { id: 'own', label: words.idKinds.own },
          ]}
          value={given.idKind ?? null}
          onChange={(kind) => set({ idKind: kind })}
        />
      )}
      {all.some(({ kind }) => kind === 'period') && (
        <Checkbox
          isSelected={given.areDatesCovered === true}
          onChange={(areDatesCovered) => set({ areDatesCovered })}
          help={t('trial.questions.periodHelp')}
        >
          {t('trial.questions.period')}
        </Checkbox>
      )}
      {all.some(({ kind }) => kind === 'language') && (
        <Checkbox
          isSelected={given.keepIdentifiers === true}
          onChange={(keepIdentifiers) => set({ keepIdentifiers })}
          help={t('trial.questions.languageHelp')}
        >
          {t('trial.questions.language')}
        </Checkbox>
      )}
    </div>
  );
}
