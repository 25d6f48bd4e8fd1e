// Lets the user define the form of a structured extraction with a schema. The columns that are its fields become the label columns.

import { useEffect, useRef, useState, type ReactElement } from 'react';
import { hasFields } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { SchemaPick } from '../forms/schema-pick.tsx';
import type { PageProps } from './page-props.ts';
import { withSchema } from './schema-answer.ts';

type SchemaCardProps = Pick<PageProps, 'view' | 'forms' | 'change' | 'whileSaving'>;

export function SchemaCard({ view, forms, change, whileSaving }: SchemaCardProps): ReactElement | null {
  const { t } = useTexts();
  const [error, setError] = useState<string>();
  const newest = useRef(forms.fields);
  useEffect(() => {
    newest.current = forms.fields;
  }, [forms.fields]);
  if (!hasFields(forms.task.task)) return null;
  const { schema, ...fields } = forms.fields;
  const save = async (given: typeof forms.fields): Promise<readonly string[]> =>
    (await api.imports.answer({ id: view.id, answers: { fields: given } })).schemaColumns ?? [];
  const take = async (picked: NonNullable<typeof schema>): Promise<void> => {
    try {
      const atPick = fields.columns;
      change({ fields: await withSchema({ schema: picked, atPick, newest: () => newest.current, save }) });
      setError(undefined);
    } catch (refusal) {
      setError(`${t('forms.schemaRefused')} ${failureOf(refusal).detail}`);
    }
  };
  return (
    <Card label={t('forms.schema')}>
      <div className="stack">
        <SchemaPick
          help={`${t('forms.schemaHelp')} ${t('forms.schemaOptional')}`}
          chosen={typeof schema === 'object' ? schema.name : undefined}
          error={error}
          onPick={(picked) => void whileSaving(take(picked))}
        />
        {schema !== undefined && !Object.values(fields.columns).includes('answer') && (
          <Note>{t('forms.noColumns')}</Note>
        )}
        {schema !== undefined && (
          <div className="row">
            <Button size="sm" onPress={() => change({ fields })}>
              {t('forms.removeSchema')}
            </Button>
          </div>
        )}
      </div>
    </Card>
  );
}
