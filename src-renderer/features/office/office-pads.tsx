// The study office's card for creating the folders with each hospital's pad book, and for seeing who needs another.

import { useState, type ReactElement } from 'react';
import { hospitalNameIn, type OfficeRecord, type Saved } from '../../../src-main/contract/index.ts';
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
  const { id, study, files, serving, view } = record;
  const sizes = study?.padSizes ?? [];
  const isBrowser = useApp(({ info }) => info?.shell === 'browser');
  const [asked, setAsked] = useState<readonly Book[] | null>(null);
  const [megabytes, setMegabytes] = useState(sizes[0] ? sizes[0].bytes / 1e6 : null);
  const [isOwn, setOwn] = useState(false);
  const [isPending, setPending] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const books =
    useCallResult(async () => await api.office.pads({ id }), [id, files.length, isPending].join(), true).answer ?? [];
  const ask = (some: readonly Book[] | null): void => {
    setAsked(some);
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
  const without = books.filter(({ state }) => state === 'none');
  const stateOf = ({ hospital, state }: Book): ReactElement => {
    const shortage = state === 'none' ? undefined : view?.hospitals.find((one) => one.hospital === hospital)?.pad;
    return (
      <Tag tone={state === 'none' || shortage ? 'caution' : 'neutral'}>
        {shortage
          ? t(`office.pads.shortages.${shortage.kind}`, {
              left: format.count(Math.floor(shortage.leftBytes / 1e6)),
              size: format.count(shortage.neededBytes / 1e6),
            })
          : t(`office.pads.states.${state}`)}
      </Tag>
    );
  };
  const sizeHelp =
    study && study.terms.recipe.federation.mode === 'split'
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
        <span className="row wrap">
          {serving === null && books.some(({ state }) => state === 'here') && (
            <Button size="sm" isPending={isPending} onPress={() => void save(api.office.movePads({ id }))}>
              {t('office.pads.move')}
            </Button>
          )}
          {without.length > 0 && (
            <Button size="sm" variant="primary" onPress={() => ask(without)}>
              {t('office.pads.createAll')}
            </Button>
          )}
        </span>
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
          { id: 'state', header: t('common.state'), cell: stateOf },
          {
            id: 'act',
            header: t('common.actions'),
            isHeaderHidden: true,
            align: 'end',
            cell: (book) => (
              <Button size="sm" onPress={() => ask([book])}>
                {t(book.state === 'none' ? 'office.pads.create' : 'office.pads.another')}
              </Button>
            ),
          },
        ]}
      />
      {asked === null ? (
        failed
      ) : (
        <Dialog
          title={t('office.pads.for', { hospital: asked.map(nameOf).join(', ') })}
          onClose={() => ask(null)}
          actions={
            <Button
              variant="primary"
              isPending={isPending}
              blockedReason={megabytes === null ? t('office.pads.noSize') : undefined}
              onPress={() =>
                void (
                  megabytes &&
                  save(api.office.makePads({ id, hospitals: asked.map(({ hospital }) => hospital), megabytes, isOwn }))
                )
              }
            >
              {t('office.pads.make')}
            </Button>
          }
        >
          <div className="stack loose">
            {asked.some(({ state }) => state !== 'none') && <Note tone="info">{t('office.pads.continues')}</Note>}
            <NumberField
              label={t('office.pads.size')}
              help={`${sizeHelp} ${t('office.pads.onDisk')}`}
              min={2}
              max={1e6}
              step={1}
              value={megabytes}
              onChange={setMegabytes}
            />
            {asked.length === 1 && (
              <Checkbox isSelected={isOwn} onChange={setOwn} help={isBrowser ? undefined : t('office.pads.ownHelp')}>
                {t('office.pads.own')}
              </Checkbox>
            )}
            {failed}
          </div>
        </Dialog>
      )}
    </Card>
  );
}
