// Shows each pad book as a card with the bytes left in each direction, the smaller first, and what to do if the book cannot be used.

import type { ReactElement } from 'react';
import type { PadBookRecord, PadUse } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Meter } from '../../components/meter.tsx';
import { Note } from '../../components/note.tsx';
import { Tag } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { padName, padNotes, padTags, padWays, roundsOf, withoutUnitOf, type PadLoss } from './pad-facts.ts';

type PadBooksProps = {
  readonly books: readonly PadBookRecord[];
  /** The pad bytes that each round or step currently consumes, or null if that is unknown. */
  readonly padUse: PadUse | null;
  readonly lossOf: (book: PadBookRecord) => PadLoss | null;
  readonly onForget: (book: PadBookRecord) => void;
  /** Adds a pad book. Null if the shell has no folder dialog. */
  readonly onAdd: (() => void) | null;
};

export function PadBooks({ books, ...rest }: PadBooksProps): ReactElement {
  return (
    <>
      {books.map((book) => (
        <PadCard key={book.id} book={book} {...rest} />
      ))}
    </>
  );
}

type PadCardProps = Omit<PadBooksProps, 'books'> & { readonly book: PadBookRecord };

function PadCard({ book, padUse, lossOf, onForget, onAdd }: PadCardProps): ReactElement {
  const { t, format } = useTexts();
  const name = padName(book);
  const loss = lossOf(book);
  return (
    <Card
      title={t('trust.pad.name', { name })}
      tag={<Tag tone={padTags[book.state]}>{t(`trust.pad.states.${book.state}`)}</Tag>}
      end={
        book.canForget ? (
          <Button size="sm" variant="quiet" label={t('trust.pad.forgetLabel', { name })} onPress={() => onForget(book)}>
            {t('trust.pad.forget')}
          </Button>
        ) : undefined
      }
    >
      <div className="stack loose">
        <Ways book={book} padUse={padUse} />
        <StateNote book={book} padUse={padUse} onAdd={onAdd} />
        {loss === null ? null : (
          <Note tone={loss.code === 'pad-restored' ? 'caution' : 'info'}>
            {t(`trust.pad.losses.${loss.code}`, { time: format.dateTime(loss.atMs) })}
          </Note>
        )}
        <KeyValues
          items={[
            { term: t('trust.pad.folder'), value: book.name },
            { term: t('trust.pad.side'), value: t(`trust.pad.sides.${book.side}`) },
            { term: t('trust.pad.made'), value: format.dateOf(new Date(book.createdAt)) },
            { term: t('trust.pad.source'), value: book.source ?? t('trust.pad.systemSource') },
            ...(book.canForget ? [] : [{ term: t('trust.pad.listed'), value: t('trust.pad.listedValue') }]),
          ]}
        />
      </div>
    </Card>
  );
}

type FiguresProps = Pick<PadCardProps, 'book' | 'padUse'>;

function Ways({ book, padUse }: FiguresProps): ReactElement | null {
  const { t, format } = useTexts();
  const lasting = useLasting();
  const ways = padWays(book);
  if (ways.length === 0) return null;
  const total = format.bytes(book.halfBytes);
  return (
    <div className="split even">
      {ways.map(({ way, leftBytes, tone }, index) => {
        const left = withoutUnitOf(format.bytes(leftBytes), total);
        // Each round uses pad bytes in both directions, so the smaller remainder determines how many rounds are left.
        const lasts = index === 0 && padUse !== null ? lasting(leftBytes, padUse) : null;
        return (
          <div key={way} className="stack tight">
            <p className={index === 0 ? 'med num' : 't2 num'}>
              {lasts === null
                ? t(`trust.pad.left.${way}`, { left, total })
                : t(`trust.pad.left.${way}Lasting`, { lasts, left, total })}
            </p>
            <Meter
              label={t(`trust.pad.meters.${way}`)}
              value={leftBytes}
              max={book.halfBytes}
              valueText={t('trust.pad.meters.value', { left, total })}
              tone={tone}
              isLabelHidden
            />
          </div>
        );
      })}
    </div>
  );
}

function StateNote({ book, padUse, onAdd }: FiguresProps & Pick<PadBooksProps, 'onAdd'>): ReactElement | null {
  const { t } = useTexts();
  const lowWords = useLowWords();
  const { state } = book;
  if (state === 'ready') return null;
  return (
    <Note
      tone={padNotes[state]}
      action={
        state === 'empty' && onAdd !== null ? (
          <Button size="sm" onPress={onAdd}>
            {t('trust.pad.add')}
          </Button>
        ) : undefined
      }
    >
      {state === 'low'
        ? lowWords(book, padUse)
        : t(`trust.pad.notes.${state}`, { name: padName(book), folder: book.name })}
    </Note>
  );
}

function useLasting(): (leftBytes: number, use: PadUse) => string {
  const { t, format } = useTexts();
  return (leftBytes, { bytes, each }) => {
    const count = roundsOf(leftBytes, bytes);
    return t(`trust.pad.lasts.${each}`, { count, number: format.count(count) });
  };
}

function useLowWords(): (book: PadBookRecord, padUse: PadUse | null) => string {
  const { t, format } = useTexts();
  const lasting = useLasting();
  return (book, padUse) => {
    const [first] = padWays(book);
    if (first === undefined) return '';
    const left = format.bytes(first.leftBytes);
    if (padUse === null) return t(`trust.pad.low.${first.way}`, { left });
    return t(`trust.pad.low.${first.way}Lasting`, { lasts: lasting(first.leftBytes, padUse), left });
  };
}
