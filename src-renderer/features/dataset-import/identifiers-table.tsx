// A table of the identifier classes that were found, each with its decision, followed by the classes that were not found.

import type { ReactElement } from 'react';
import type { ImportAnswer, ReadingFacts } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Select } from '../../components/select.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { Tag } from '../../components/tag.tsx';
import { Verdict } from '../../components/verdict.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useDecisionChoices, type Decision } from './decision-choices.ts';
import { Disclosure } from '../../components/disclosure.tsx';

type Row = ReadingFacts['identifiers'][number];

type IdentifiersTableProps = {
  readonly rows: readonly Row[];
  readonly decisions: ImportAnswer<'identifiers'>['decisions'];
  /** The classes that have been decided neither as a whole nor finding by finding. */
  readonly undecided: readonly string[];
  readonly onDecide: (name: string, decision: Decision) => void;
  readonly onReview: (row: Row) => void;
};

export function IdentifiersTable({
  rows,
  decisions,
  undecided,
  onDecide,
  onReview,
}: IdentifiersTableProps): ReactElement {
  const { t, say, format } = useTexts();
  const classOf = (row: Row): string => say(`governance.classes.${row.class}`);
  const found = rows.filter(({ findings }) => findings > 0);
  const missing = rows.filter(({ findings }) => findings === 0);
  const choices = useDecisionChoices();
  return (
    <Card label={t('importing.identifiers.table')} padding="none">
      {found.length === 0 ? null : (
        <SimpleTable
          label={t('importing.identifiers.table')}
          rows={found}
          rowKey={(row: Row) => row.class}
          columns={[
            {
              id: 'class',
              header: t('importing.identifiers.class'),
              isRowHeader: true,
              cell: (row) => <span className="med">{classOf(row)}</span>,
            },
            {
              id: 'times',
              header: t('importing.identifiers.times'),
              align: 'end',
              cell: ({ findings }) => <span className="num med">{format.count(findings)}</span>,
            },
            {
              id: 'texts',
              header: t('importing.identifiers.texts'),
              align: 'end',
              priority: 3,
              cell: ({ texts }) => format.count(texts),
            },
            {
              id: 'what',
              header: t('importing.identifiers.what'),
              cell: (row) => (
                <span className="use-select">
                  <Select
                    label={t('importing.identifiers.whatWith', { class: classOf(row) })}
                    isLabelHidden
                    size="sm"
                    placeholder={t(
                      undecided.includes(row.class) ? 'importing.identifiers.choose' : 'importing.identifiers.singly',
                    )}
                    value={decisions[row.class] ?? null}
                    onChange={(decision) => onDecide(row.class, decision)}
                    options={choices(row.class)}
                  />
                </span>
              ),
            },
            {
              id: 'state',
              header: t('importing.identifiers.state'),
              priority: 2,
              cell: (row) => <DecisionState decision={decisions[row.class]} isOpen={undecided.includes(row.class)} />,
            },
            {
              id: 'review',
              header: t('importing.identifiers.review'),
              isHeaderHidden: true,
              align: 'end',
              cell: (row) => (
                <Button
                  size="sm"
                  variant="quiet"
                  label={t('importing.review.of', { class: classOf(row) })}
                  onPress={() => onReview(row)}
                >
                  {t('importing.identifiers.review')}
                </Button>
              ),
            },
          ]}
        />
      )}
      {missing.length === 0 ? null : (
        <div className="not-found">
          <Disclosure
            title={t('importing.identifiers.notFound')}
            help={t('importing.identifiers.classes', { count: missing.length })}
          >
            <ul>
              {missing.map((row) => (
                <li key={row.class}>
                  <Tag verdict="unproved">{classOf(row)}</Tag>
                </li>
              ))}
            </ul>
          </Disclosure>
        </div>
      )}
    </Card>
  );
}

type DecisionStateProps = { readonly decision: Decision | undefined; readonly isOpen: boolean };

function DecisionState({ decision, isOpen }: DecisionStateProps): ReactElement {
  const { t } = useTexts();
  if (isOpen) return <Verdict kind="caution">{t('importing.identifiers.open')}</Verdict>;
  if (decision === 'keep') return <Verdict kind="caution">{t('importing.identifiers.kept')}</Verdict>;
  return <Verdict kind="proved">{t('importing.identifiers.handled')}</Verdict>;
}
