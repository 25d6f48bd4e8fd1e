// Lets the user choose a JSON Schema or a REDCap data dictionary. It holds no records, so the window reads its bytes.

import { useState, type ReactElement } from 'react';
import { FileTrigger } from 'react-aria-components/FileTrigger';
import { maxSchemaCharacters, type SchemaFile } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { FilePick } from '../../components/file-pick.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type SchemaPickProps = {
  readonly help: string;
  /** The name of the file that is in use. */
  readonly chosen: string | undefined;
  readonly error: string | undefined;
  readonly onPick: (schema: SchemaFile) => void;
};

export const base64Of = (bytes: ArrayBuffer): string =>
  btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCodePoint(byte)).join(''));

const accepted = ['.json', '.csv', '.tsv', '.txt', '.xlsx', '.ods'];

type SchemaButtonProps = Pick<SchemaPickProps, 'onPick'> & { readonly onRefuse: (reason: string | undefined) => void };

function useSchemaReader({ onPick, onRefuse }: SchemaButtonProps): (file: File | undefined) => Promise<void> {
  const { t, format } = useTexts();
  return async (file) => {
    if (file === undefined) return;
    const fits = file.size <= maxSchemaCharacters;
    onRefuse(fits ? undefined : t('forms.schemaTooLarge', { size: format.bytes(maxSchemaCharacters) }));
    if (fits) onPick({ name: file.name, base64: base64Of(await file.arrayBuffer()) });
  };
}

export function SchemaButton(props: SchemaButtonProps): ReactElement {
  const { t } = useTexts();
  const read = useSchemaReader(props);
  return (
    <FileTrigger acceptedFileTypes={accepted} onSelect={(files) => void read(files?.[0])}>
      <Button icon="upload">{t('forms.load')}</Button>
    </FileTrigger>
  );
}

export function SchemaPick({ help, chosen, error, onPick }: SchemaPickProps): ReactElement {
  const { t } = useTexts();
  const [refusal, onRefuse] = useState<string>();
  const read = useSchemaReader({ onPick, onRefuse });
  return (
    <FilePick
      label={t('forms.schema')}
      help={help}
      accept={accepted}
      chosen={chosen}
      error={refusal ?? error}
      onPick={([file]) => void read(file)}
    />
  );
}
