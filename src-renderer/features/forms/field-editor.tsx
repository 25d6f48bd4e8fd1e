// Lets the user define the fields of a form, and their order.

import type { ReactElement, ReactNode } from 'react';
import { Button } from '../../components/button.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { fieldKinds, hasUnit, newField, type FieldDraft, type fieldProblems } from './field-drafts.ts';
import './forms.css';

type FieldEditorProps = {
  readonly drafts: readonly FieldDraft[];
  readonly problems: ReturnType<typeof fieldProblems>;
  readonly onChange: (drafts: readonly FieldDraft[]) => void;
  /** The controls beside the button that adds a field. */
  readonly children?: ReactNode;
};

export function FieldEditor({ drafts, problems, onChange, children }: FieldEditorProps): ReactElement {
  const { t, format } = useTexts();
  const rowOf = (draft: FieldDraft, at: number): ReactElement => {
    const [problem, number, rest] = [problems[at], format.count(at + 1), drafts.toSpliced(at, 1)];
    const wrong = problem === 'unit' || problem === 'options' ? problem : 'title';
    const input = (key: Exclude<keyof FieldDraft, 'kind'>, maxLength: number): ReactElement => (
      <TextField
        label={t(`forms.editor.${key}`)}
        value={draft[key]}
        maxLength={maxLength}
        autoFocus={key === 'title' && at > 0 && draft === newField}
        error={problem && wrong === key ? t(`forms.editor.problems.${problem}`) : undefined}
        onChange={(value) => onChange(drafts.with(at, { ...draft, [key]: value }))}
      />
    );
    const moves = (['up', 'down', 'remove'] as const).filter(
      (id) => (id !== 'up' || at > 0) && (id !== 'down' || at < rest.length),
    );
    const move = (id: string): void => {
      if (id === 'remove') onChange(rest.length > 0 ? rest : [newField]);
      else onChange(rest.toSpliced(id === 'up' ? at - 1 : at + 1, 0, draft));
    };
    return (
      <div key={at} className="field-row" role="group" aria-label={t('forms.editor.field', { number })}>
        {input('title', 200)}
        <Select
          label={t('forms.editor.kind')}
          value={draft.kind}
          onChange={(kind) => onChange(drafts.with(at, { ...draft, kind }))}
          options={fieldKinds.map((id) => ({ id, label: t(`forms.editor.kinds.${id}`) }))}
        />
        {hasUnit(draft) && input('unit', 40)}
        {draft.kind === 'category' && input('options', 10_000)}
        {input('description', 2000)}
        <MenuButton
          label={t('forms.editor.actions', { number })}
          icon="more"
          items={moves.map((id) => ({ id, label: t(`forms.editor.${id}`) }))}
          onAction={move}
        />
      </div>
    );
  };
  return (
    <div className="stack field-editor">
      {drafts.map(rowOf)}
      <div className="row wrap">
        <Button icon="plus" onPress={() => onChange([...drafts, newField])}>
          {t('forms.editor.add')}
        </Button>
        {children}
      </div>
    </div>
  );
}
