// Lists each distinct value of a consent column, and each kind of FHIR Consent, with its count and the choice of its meaning.

import type { ReactElement } from 'react';
import {
  type ConsentAnswer,
  type ConsentValue,
  consentReadingWords,
  fhirRefusals,
  meaningChoices,
  meaningsOf,
  sourceTitle,
  withMeanings,
  withoutSource,
} from '../../../src-main/contract/consent-reading.ts';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/select.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import './import.css';

type ConsentValuesProps = {
  /** A column's name, or `fhirRefusals.consent`. */
  readonly source: string;
  readonly values: readonly ConsentValue[];
  readonly answer: ConsentAnswer;
  readonly onChange: (answer: ConsentAnswer) => void;
};

export function ConsentValues({ source, values, answer, onChange }: ConsentValuesProps): ReactElement {
  const { language, format } = useTexts();
  const words = consentReadingWords[language];
  const { consent = {} } = answer;
  const isFhir = source === fhirRefusals.consent;
  const title = sourceTitle(source, { reading: consent, values }, language);
  const meanings = new Map(Object.entries(meaningsOf(consent, source)));
  return (
    <section className="stack" aria-label={title}>
      <div className="row wrap between">
        <strong>{title}</strong>
        <Button size="sm" onPress={() => onChange(withoutSource(answer, source))}>
          {isFhir ? words.ignoreResources : words.ignore}
        </Button>
      </div>
      {values.length > 0 && (
        <SimpleTable
          label={title}
          density="compact"
          rows={values}
          rowKey={({ value }) => value}
          columns={[
            {
              id: 'value',
              header: isFhir ? words.headers.kind : words.headers.value,
              isRowHeader: true,
              isWrapping: true,
              cell: ({ value }) => value || words.empty,
            },
            { id: 'count', header: words.headers.count, align: 'end', cell: ({ rows }) => format.count(rows) },
            {
              id: 'meaning',
              header: words.headers.meaning,
              cell: ({ value, group }) => (
                <span className="use-select">
                  <Select
                    label={words.meaningOf({ value: value || words.empty })}
                    isLabelHidden
                    size="sm"
                    placeholder={words.unanswered}
                    options={meaningChoices(value, source, group).map((id) => ({ id, label: words.meanings[id] }))}
                    value={meanings.get(value) ?? null}
                    onChange={(meaning) => onChange(withMeanings(answer, source, { [value]: meaning }))}
                  />
                </span>
              ),
            },
          ]}
        />
      )}
    </section>
  );
}
