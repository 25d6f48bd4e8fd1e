// Shows a generated response with its unsupported words marked, the reason for each, and the source of each statement.

import type { ReactElement } from 'react';
import { markedStatements, partsOf, writtenMessages, type CheckedResponse } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import './models.css';

type CheckedTextProps = {
  readonly text: string;
  /** Undefined if the response was not checked. */
  readonly checked: CheckedResponse | undefined;
};

export function CheckedText({ text, checked }: CheckedTextProps): ReactElement {
  const { t, language } = useTexts();
  const { reasons } = writtenMessages[language];
  const unsupported = checked?.unsupported ?? [];
  const statements = checked ? markedStatements(checked) : [];
  return (
    <div className="checked-text">
      <p>
        {partsOf({ written: text, unsupported }).map((part, index) =>
          part.kind === undefined ? part.text : <mark key={index}>{part.text}</mark>,
        )}
      </p>
      {unsupported.length === 0 ? null : (
        <ul className="xs" aria-label={t('results.written.marked')}>
          {unsupported.map(({ kind, start, end }) => (
            <li key={start}>
              <b>{text.slice(start, end)}</b>: {reasons[kind]}
            </li>
          ))}
        </ul>
      )}
      {statements.length === 0 ? null : (
        <details className="xs t2">
          <summary>{t('results.written.sources')}</summary>
          <dl>
            {statements.map(({ start, end, source, marks }) => (
              <div key={start}>
                <dt>{marks.length === 0 ? text.slice(start, end) : <mark>{text.slice(start, end)}</mark>}</dt>
                <dd>{source === null ? t('results.written.noSource') : <q>{source}</q>}</dd>
              </div>
            ))}
          </dl>
          {t('results.written.unmarked')}
        </details>
      )}
    </div>
  );
}
