// Previews a file's first rows with the current read options, so that a wrong encoding or shifted columns are noticed early. Identifiers
// are redacted, and nothing is stored.

import type { ReactElement } from 'react';
import type { ImportView } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { Skeleton } from '../../components/skeleton.tsx';
import { api } from '../../app/api.ts';
import { detailOf } from '../../app/failures.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';

/** The maximum number of columns shown. More would only clutter the preview. */
const maxColumns = 12;

export function FirstRowsCard({
  id,
  source,
}: {
  readonly id: string;
  readonly source: ImportView['answers']['source'];
}): ReactElement | null {
  const { t, format } = useTexts();
  // The previous rows stay on screen until the new ones have loaded.
  const { answer: found, failure } = useCallResult(
    async () => await api.imports.firstRows({ id }),
    `${id} ${JSON.stringify(source)}`,
    true,
  );
  if (found?.rows.length === 0 && failure === null) return null;
  return (
    <Card title={t('importing.source.firstRows')}>
      <div className="stack loose">
        {failure === null ? null : <Note tone="danger">{detailOf(failure)}</Note>}
        {found === null && failure === null ? <Skeleton lines={3} /> : null}
        {(found?.rows ?? []).map((cells, index) => (
          <section key={String(index)} className="preview-row">
            <h3>{t('importing.preview.row', { number: format.count(index + 1) })}</h3>
            <KeyValues
              items={(found?.columns ?? [])
                .slice(0, maxColumns)
                .map((term, column) => ({ term, value: cells[column] ?? '' }))}
            />
          </section>
        ))}
      </div>
    </Card>
  );
}
