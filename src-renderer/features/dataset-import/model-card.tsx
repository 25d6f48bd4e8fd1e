// Lets the user choose a language model as a second identifier detector. It is shown only if this computer has a token classification
// model.

import type { ReactElement } from 'react';
import { api } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { Card } from '../../components/card.tsx';
import { Select } from '../../components/select.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type ModelCardProps = {
  readonly model: string | null;
  readonly onChange: (model: string | null) => void;
};

const none = '';

export function ModelCard({ model, onChange }: ModelCardProps): ReactElement | null {
  const { t } = useTexts();
  const models = useCallResult(api.imports.detectors).answer ?? [];
  if (models.length === 0) return null;
  return (
    <Card title={t('importing.model.title')} help={t('importing.model.help')}>
      <Select
        label={t('importing.model.choose')}
        value={model ?? none}
        onChange={(chosen) => onChange(chosen === none ? null : chosen)}
        options={[{ id: none, label: t('importing.model.none') }, ...models.map((name) => ({ id: name, label: name }))]}
      />
    </Card>
  );
}
