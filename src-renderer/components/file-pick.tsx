// A file picker with a button and a drop zone; dropping is never the only way. With `onBrowse`, the button opens the main process's dialog,
// and the renderer never holds the file chosen there.

import type { ReactElement, ReactNode } from 'react';
import { DropZone } from 'react-aria-components/DropZone';
import { FileTrigger } from 'react-aria-components/FileTrigger';
import { Text } from 'react-aria-components/Text';
import { useTexts } from '../i18n/use-texts.ts';
import { Button } from './button.tsx';
import { Icon } from './icon.tsx';
import { present } from './present.ts';
import { VerdictShape } from './verdict-shape.tsx';
import '../styles/field.css';

type FilePickProps = {
  readonly label: string;
  readonly onPick: (files: readonly File[]) => void;
  /** Opens the system's dialog instead of the browser's. */
  readonly onBrowse?: (() => void) | undefined;
  /** The accepted file extensions or media types. */
  readonly accept?: readonly string[];
  readonly help?: ReactNode;
  readonly error?: string | undefined;
  /** The name, never the path, of the file already chosen. */
  readonly chosen?: string | undefined;
  readonly buttonLabel?: string;
};

export function FilePick(props: FilePickProps): ReactElement {
  const { label, onPick, onBrowse, accept, help, error, chosen, buttonLabel } = props;
  const { t } = useTexts();
  const words = buttonLabel ?? t('common.chooseFile');
  return (
    <div className="field">
      <span className="label">{label}</span>
      <DropZone
        className="file-pick"
        aria-label={label}
        getDropOperation={() => 'copy'}
        onDrop={(event) => {
          void Promise.all(
            event.items.flatMap((item) => (item.kind === 'file' ? [item.getFile()] : [])).slice(0, 1),
          ).then((files) => {
            if (files.length > 0) onPick(files);
          });
        }}
      >
        {({ isDropTarget }) => (
          <>
            <Icon name="upload" size={20} />
            {chosen === undefined ? null : <span className="chosen">{chosen}</span>}
            {onBrowse === undefined ? (
              <FileTrigger
                onSelect={(files) => {
                  if (files !== null && files.length > 0) onPick([...files]);
                }}
                {...present({ acceptedFileTypes: accept })}
              >
                <Button>{words}</Button>
              </FileTrigger>
            ) : (
              <Button onPress={onBrowse}>{words}</Button>
            )}
            <Text slot="label" className="t2 sm">
              {isDropTarget ? t('components.file.dropNow') : t('components.file.drop')}
            </Text>
          </>
        )}
      </DropZone>
      {help === undefined ? null : <span className="hint">{help}</span>}
      {error === undefined ? null : (
        <span className="error" role="alert">
          <VerdictShape kind="failed" size={13} isDecorative />
          <span>{error}</span>
        </span>
      )}
    </div>
  );
}
