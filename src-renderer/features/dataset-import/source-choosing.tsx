// Shared components for choosing a source file or folder: the trigger button, the progress bar and the error message.

import type { ReactElement, ReactNode } from 'react';
import { FileTrigger } from 'react-aria-components/FileTrigger';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { describeFailure } from '../../app/failures.ts';
import { useApp } from '../../app/use-app.ts';
import type { SourceChoice, SourceKind } from '../../app/use-source-choice.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type SourceTriggerProps = {
  readonly choice: SourceChoice;
  readonly kind: SourceKind;
  /** Renders the button. `onPress` is passed only if the system's dialog is used. */
  readonly children: (props: { readonly onPress?: () => void }) => ReactNode;
};

/** Makes the child button open a file or folder picker. */
export function SourceTrigger({ choice, kind, children }: SourceTriggerProps): ReactElement {
  const hasDialog = useApp(({ info }) => info?.shell === 'electron');
  if (hasDialog) return <>{children({ onPress: () => choice.browse(kind) })}</>;
  return (
    <FileTrigger
      {...(kind === 'folder' ? { acceptDirectory: true } : {})}
      onSelect={(files) => (files === null ? undefined : choice.take([...files], kind))}
    >
      {children({})}
    </FileTrigger>
  );
}

export function SourceProgress({ choice }: { readonly choice: SourceChoice }): ReactElement | null {
  const { t, format } = useTexts();
  const { doing, stop } = choice;
  if (doing === null || doing.fileName === '') return null;
  const { progress, fileName } = doing;
  const share = progress === null ? undefined : progress.doneBytes / Math.max(1, progress.totalBytes);
  return (
    <ProgressLine
      label={t(progress === null || share === 1 ? 'importing.working.inspecting' : 'importing.source.uploading', {
        file: fileName,
      })}
      value={share === 1 ? undefined : share}
      count={progress === null ? undefined : format.bytes(progress.doneBytes)}
      onCancel={stop}
    />
  );
}

/** Shows why a source was rejected, including the file reader's own message. */
export function SourceRefused({ failure }: Pick<SourceChoice, 'failure'>): ReactElement | null {
  const { t } = useTexts();
  if (failure === null) return null;
  const { title, code, detail } = describeFailure(t, failure);
  return (
    <Note tone="danger" title={title} isAlert>
      {detail} <span className="mono t2">{code}</span>
    </Note>
  );
}
