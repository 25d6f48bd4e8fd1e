// The study office's card for creating each hospital's pad book, and for handing the server's sides to the operator.

import { useState, type ReactElement } from 'react';
import { decodeTerms, hospitalNameIn, type OfficeRecord, type Saved } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Note } from '../../components/note.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { Tag } from '../../components/tag.tsx';
import { api } from '../../app/api.ts';
import { detailOf, failureOf } from '../../app/failures.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { useApp } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type Book = Awaited<ReturnType<typeof api.office.pads>>[number];

export function OfficePads({ record }: { readonly record: OfficeRecord }): ReactElement {
  const { t, format } = useTexts();
  const { id, study, files, serving } = record;
  const sizes = study?.padSizes ?? [];
  const isBrowser = useApp(({ info }) => info?.shell === 'browser');
  const [asked, setAsked] = useState<Book | null>(null);
  const [megabytes, setMegabytes] = useState(sizes[0] ? sizes[0].bytes / 1e6 : null);
  const [isOwn, setOwn] = useState(false);
  const [isPending, setPending] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const books =
    useCallResult(async () => await api.office.pads({ id }), [id, files.length, isPending].join(), true).answer ?? [];
  const ask = (book: Book | null): void => {
    setAsked(book);
    setOwn(false);
    setProblem(null);
  };
  const save = async (saving: Promise<Saved | null>): Promise<void> => {
    setPending(true);
    try {
      showSavedToast(await saving, 'common.savedTo', 10_000);
      ask(null);
    } catch (error) {
      setProblem(detailOf(failureOf(error)));
    }
    setPending(false);
  };
  const failed = problem !== null && (
    <Note tone="danger" title={t('office.pads.failed')} isAlert>
      {problem}
    </Note>
  );
  const nameOf = ({ hospital }: Book): string => hospitalNameIn(record, hospital);
  const sizeHelp =
    study && decodeTerms(study.terms).mode === 'split'
      ? t('office.pads.addStates')
      : sizes
          .map(({ rows, bytes }) =>
            t('office.pads.lasts', { size: format.count(bytes / 1e6), rows: format.count(rows) }),
          )
          .join(' ');
  return (
    <Card
      title={t('office.pads.title')}
      help={t('office.pads.help')}
      padding="none"
      end={
        serving === null &&
        books.some(({ state }) => state === 'here') && (
          <Button size="sm" isPending={isPending} onPress={() => void save(api.office.movePads({ id }))}>
            {t('office.pads.move')}
          </Button>
        )
      }
      foot={
        serving === null || isBrowser ? (
          <p>
            {isBrowser && t('office.pads.browser')} {serving === null && t('office.pads.operator')}
          </p>
        ) : undefined
      }
    >
      <SimpleTable
        label={t('office.pads.title')}
        rows={books}
        rowKey={({ hospital }) => hospital}
        columns={[
          { id: 'for', header: t('office.files.for'), isRowHeader: true, isWrapping: true, cell: nameOf },
          {
            id: 'state',
            header: t('common.state'),
            cell: ({ state }) => (
              <Tag tone={state === 'none' ? 'caution' : 'neutral'}>{t(`office.pads.states.${state}`)}</Tag>
            ),
          },
          {
            id: 'act',
            header: t('common.actions'),
            isHeaderHidden: true,
            align: 'end',
            cell: (book) => (
              <Button size="sm" onPress={() => ask(book)}>
                {t(book.state === 'none' ? 'office.pads.create' : 'office.pads.replace')}
              </Button>
            ),
          },
        ]}
      />
      {asked === null ? (
        failed
      ) : (
        <Dialog
          title={t('office.pads.for', { hospital: nameOf(asked) })}
          onClose={() => ask(null)}
          actions={
            <Button
              variant="primary"
              isPending={isPending}
              blockedReason={megabytes === null ? t('office.pads.noSize') : undefined}
              onPress={() =>
                void (megabytes && save(api.office.makePad({ id, hospital: asked.hospital, megabytes, isOwn })))
              }
            >
              {t('office.pads.make')}
            </Button>
          }
        >
          <div className="stack loose">
            {asked.state !== 'none' && <Note tone="caution">{t('office.pads.replaces')}</Note>}
            <NumberField
              label={t('office.pads.size')}
              help={`${sizeHelp} ${t('office.pads.onDisk')}`}
              min={1}
              max={1e6}
              step={1}
              value={megabytes}
              onChange={setMegabytes}
            />
            <Checkbox isSelected={isOwn} onChange={setOwn} help={isBrowser ? undefined : t('office.pads.ownHelp')}>
              {t('office.pads.own')}
            </Checkbox>
            {failed}
          </div>
        </Dialog>
      )}
    </Card>
  );
}
