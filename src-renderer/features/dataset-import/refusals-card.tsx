// Tells the steward that the file records patients who have refused. The import continues once they are withdrawn or removed, or once the
// steward states that the column means something else.

import type { ReactElement } from 'react';
import { isRefusal } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Note } from '../../components/note.tsx';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import type { PageProps } from './page-props.ts';
import { useProblemMessages } from './problem-messages.ts';

type CardProps = Pick<PageProps, 'view' | 'forms' | 'change' | 'next'>;

export function RefusalsCard({ view, forms: { fields }, change, next }: CardProps): ReactElement | null {
  const { t } = useTexts();
  const words = useProblemMessages();
  const { notConsent = [] } = fields;
  const problems = view.problems.filter(isRefusal);
  const columns = new Set([...problems.map(({ args }) => String(args['column'])), ...notConsent]);
  if (columns.size === 0) return null;
  const setIgnored = (column: string, isIgnored: boolean): void =>
    change({
      fields: {
        ...fields,
        notConsent: isIgnored ? [...notConsent, column] : notConsent.filter((one) => one !== column),
      },
    });
  return (
    <Card title={t('withdrawal.refusals.title')}>
      <div className="stack loose">
        {problems.map((problem) => (
          <Note key={problem.args['column']} tone="danger" isAlert>
            {words(problem)}
          </Note>
        ))}
        {problems.length === 0 ? null : (
          <div className="row wrap">
            <Button onPress={() => go({ kind: 'withdraw', dataset: null })}>{t('withdrawal.open')}</Button>
            <Button onPress={() => void next()}>{t('withdrawal.refusals.again')}</Button>
          </div>
        )}
        {[...columns].map((column) => (
          <Checkbox
            key={column}
            isSelected={notConsent.includes(column)}
            onChange={(isIgnored) => setIgnored(column, isIgnored)}
            help={t('withdrawal.refusals.ignoreHelp')}
          >
            {t('withdrawal.refusals.ignore', { column })}
          </Checkbox>
        ))}
      </div>
    </Card>
  );
}
