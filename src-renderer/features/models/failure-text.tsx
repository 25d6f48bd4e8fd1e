// The body of an inline error on a page that still works: what to do, the code with a link to help, and the failure's own message.
// The surrounding note supplies the title.

import type { ReactElement } from 'react';
import type { FailureRecord } from '../../../src-main/contract/index.ts';
import { Link } from '../../components/link.tsx';
import { Note } from '../../components/note.tsx';
import { describeFailure } from '../../app/failures.ts';
import { formatPlace } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import './models.css';

type FailureTextProps = {
  readonly failure: FailureRecord;
  /** Whether to show the generic advice for the error code. Turn it off if the note's title is more specific. */
  readonly hasWords?: boolean;
};

export function FailureText({ failure, hasWords = true }: FailureTextProps): ReactElement {
  const { t } = useTexts();
  const { todo, code, detail, isEnglish } = describeFailure(t, failure);
  return (
    <>
      {hasWords ? todo : null}{' '}
      <Link href={formatPlace({ kind: 'help', topic: 'errors', code })}>
        {t('components.error.aboutCode', { code })}
      </Link>
      {detail === '' ? null : (
        <p className="job-detail">
          <span className="med">{t('common.whatTheProgramSaid')}</span>{' '}
          <span lang={isEnglish ? 'en' : undefined}>{detail}</span>
        </p>
      )}
    </>
  );
}

/** An error note for a request that failed, such as a prediction. */
export function FailureNote({ failure }: Pick<FailureTextProps, 'failure'>): ReactElement {
  const { t } = useTexts();
  return (
    <Note tone="danger" title={describeFailure(t, failure).title} isAlert>
      <FailureText failure={failure} />
    </Note>
  );
}
