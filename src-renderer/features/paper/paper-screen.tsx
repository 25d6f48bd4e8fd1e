// The editor of the report for a journal. It shows the same document that the exports contain.

import { Fragment, useState, useSyncExternalStore, type ReactElement } from 'react';
import {
  paperFormats,
  type PaperBlock,
  type PaperFormat,
  type PaperSubject,
} from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { describeFailure, failureOf } from '../../app/failures.ts';
import { formatPlace } from '../../app/places.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { useApp } from '../../app/use-app.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { Unread } from '../frame/unread.tsx';
import { Block } from './paper-blocks.tsx';
import './paper.css';
import { ReportMenu } from './report-button.tsx';
import type { TextSaver } from './text-saver.ts';
import { usePaper } from './use-paper.ts';

type SaverProps = { readonly saver: TextSaver };

function Exports({ subject, saver }: SaverProps & { readonly subject: PaperSubject }): ReactElement {
  const { t, language } = useTexts();
  const isBlocked = useSyncExternalStore(saver.subscribe, () => saver.state().kind === 'unsaved');
  const [working, setWorking] = useState<PaperFormat | null>(null);
  const save = async (format: PaperFormat): Promise<void> => {
    setWorking(format);
    if (await saver.flush())
      showSavedToast(await attempt(api.papers.export({ subject, language, format })), 'runs.exported.report');
    setWorking(null);
  };
  return (
    <>
      {paperFormats.map((format) => (
        <Button
          key={format}
          icon="download"
          variant={format === 'word' ? 'primary' : 'secondary'}
          isPending={working === format}
          blockedReason={isBlocked ? t('paper.blocked') : undefined}
          reasonPlacement="hidden"
          onPress={() => void save(format)}
        >
          {t(`paper.export.${format}`)}
        </Button>
      ))}
    </>
  );
}

/** Stays in view while the page scrolls, so that a failure to save is seen from any field. */
function SaveStatus({ saver }: SaverProps): ReactElement {
  const { t } = useTexts();
  const { kind, error } = useSyncExternalStore(saver.subscribe, saver.state);
  const why = error === undefined ? null : describeFailure(t, failureOf(error));
  return (
    <div className="paper-status">
      {kind === 'unsaved' ? (
        <Note tone="danger" title={t('paper.states.unsaved')} isAlert>
          {why && t('paper.retrying', { title: why.title, todo: why.todo })}
        </Note>
      ) : (
        <p className="t2 sm">{t(`paper.states.${kind}`)}</p>
      )}
    </div>
  );
}

export function PaperScreen({ subject }: { readonly subject: PaperSubject }): ReactElement {
  const { t } = useTexts();
  const { paper, failure, saver, retry } = usePaper(subject);
  const { of, id } = subject;
  const expires = useApp(({ runs }) => of === 'run' && runs?.some((run) => run.id === id && run.trial !== null));
  const back = formatPlace(of === 'run' ? { kind: of, id } : { kind: 'study', id, tab: null });
  const blocksOf = (blocks: readonly PaperBlock[]): ReactElement[] =>
    blocks.map((block, at) => <Block key={at} block={block} saver={saver} />);
  return (
    <div className="page paper">
      <PageHeader
        title={t('paper.title')}
        breadcrumb={[{ label: t(`paper.back.${of}`), href: back }]}
        help={t(expires === true ? 'paper.expires' : 'paper.help')}
        actions={
          <>
            <ReportMenu subject={subject} label={t('paper.others')} />
            {paper && <Exports subject={subject} saver={saver} />}
          </>
        }
      />
      {paper === null ? (
        <Unread failure={failure} shapes={['table']} onRetry={retry} />
      ) : (
        <>
          <SaveStatus saver={saver} />
          <Card>
            <div className="stack">{blocksOf(paper.front)}</div>
          </Card>
          {paper.sections.map(({ heading, parts }, section) => (
            <Card key={section} title={heading}>
              <div className="stack">
                {parts.map((part, at) => (
                  <Fragment key={at}>
                    {/* A field's label is its heading. */}
                    {part.heading === null || part.blocks[0]?.kind === 'field' ? null : <h3>{part.heading}</h3>}
                    {blocksOf(part.blocks)}
                  </Fragment>
                ))}
              </div>
            </Card>
          ))}
        </>
      )}
    </div>
  );
}
