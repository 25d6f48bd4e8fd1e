// Lets the user choose a JSON Schema or a REDCap data dictionary. It holds no records, so the window reads it.

import { useState, type ReactElement } from 'react';
import { maxSchemaCharacters, type SchemaFile } from '../../../src-main/contract/index.ts';
import { FilePick } from '../../components/file-pick.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type SchemaPickProps = {
  readonly help: string;
  /** The name of the file that is in use. */
  readonly chosen: string | undefined;
  readonly error: string | undefined;
  readonly onPick: (schema: SchemaFile) => void;
};

/** Excel saves an edited data dictionary in the Windows code page. */
function decoded(bytes: ArrayBuffer): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

export function SchemaPick({ help, chosen, error, onPick }: SchemaPickProps): ReactElement {
  const { t, format } = useTexts();
  const [isTooLarge, setTooLarge] = useState(false);
  const take = async (file: File): Promise<void> => {
    const fits = file.size <= maxSchemaCharacters;
    setTooLarge(!fits);
    if (fits) onPick({ name: file.name, text: decoded(await file.arrayBuffer()) });
  };
  return (
    <FilePick
      label={t('forms.schema')}
      help={help}
      accept={['.json', '.csv']}
      chosen={chosen}
      error={isTooLarge ? t('forms.schemaTooLarge', { size: format.bytes(maxSchemaCharacters) }) : error}
      onPick={([file]) => {
        if (file !== undefined) void take(file);
      }}
    />
  );
}
