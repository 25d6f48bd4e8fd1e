// Renders the blocks of a report in the editor. The authors' fields are editable, and the generated results are not.

import { useState, type ReactElement } from 'react';
import { maxPaperTextLength, type BlockOf, type PaperBlock } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { TextArea } from '../../components/text-area.tsx';
import { toasts } from '../../components/toast.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { isTooLong, type TextSaver } from './text-saver.ts';

function Field({ block, saver }: { readonly block: BlockOf<'field'>; readonly saver: TextSaver }): ReactElement {
  const { t, format } = useTexts();
  const { field, label, hint, generated } = block;
  const [typed, setTyped] = useState(saver.pending.has(field) ? (saver.pending.get(field) ?? null) : block.typed);
  const change = (text: string | null): void => {
    setTyped(text);
    saver.edit({ field, text });
  };
  const restore = (): void => {
    change(null);
    toasts.show({ message: t('paper.restored'), action: { label: t('paper.undo'), onPress: () => change(typed) } });
  };
  return (
    <div className="paper-field">
      <TextArea
        label={label}
        rows={2}
        value={typed ?? generated}
        onChange={change}
        {...(hint !== '' && { help: t('paper.hint', { items: hint }) })}
        {...(isTooLong(typed) && { error: t('paper.tooLong', { most: format.count(maxPaperTextLength) }) })}
      />
      {typed === null || generated === '' ? null : (
        <Button size="sm" variant="quiet" label={t('paper.restoreIn', { field: label })} onPress={restore}>
          {t('paper.restore')}
        </Button>
      )}
    </div>
  );
}

const nameOf = ({ label, number }: BlockOf<'table' | 'figure'>): string => `${label} ${number}.`;

function Caption({ block }: { readonly block: BlockOf<'table' | 'figure'> }): ReactElement {
  return (
    <figcaption>
      <strong>{nameOf(block)}</strong> {block.caption}
    </figcaption>
  );
}

function Table({ block }: { readonly block: BlockOf<'table'> }): ReactElement {
  const { head, rows, note, textColumns } = block;
  return (
    <figure>
      <Caption block={block} />
      <SimpleTable
        label={nameOf(block)}
        density="compact"
        rows={[...rows.keys()]}
        rowKey={String}
        columns={head.map((header, at) => ({
          id: String(at),
          header,
          ...(at === 0 ? { isRowHeader: true } : at < textColumns ? { isWrapping: true } : { align: 'end' }),
          cell: (row: number) => rows[row]?.[at],
        }))}
      />
      {note === '' ? null : <p className="t2 sm">{note}</p>}
    </figure>
  );
}

export function Block({ block, saver }: { readonly block: PaperBlock; readonly saver: TextSaver }): ReactElement {
  if (block.kind === 'field') return <Field block={block} saver={saver} />;
  if (block.kind === 'table') return <Table block={block} />;
  if (block.kind !== 'figure')
    return block.kind === 'notice' ? <Note tone="caution">{block.text}</Note> : <p>{block.text}</p>;
  return (
    <figure>
      <img src={`data:image/svg+xml,${encodeURIComponent(block.svg)}`} alt={nameOf(block)} />
      <Caption block={block} />
    </figure>
  );
}
