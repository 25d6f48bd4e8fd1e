// The table of base models on this computer, and the confirmation dialog for removing one.

import { useState, type ReactElement } from 'react';
import type { ModelRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { Tag } from '../../components/tag.tsx';
import { api } from '../../app/api.ts';
import { appStore } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { undoable } from '../frame/undoable.ts';
import { HashValue } from './hash-value.tsx';
import { familyOf, licenceOf } from './model-facts.ts';

const modelKey = ({ name }: ModelRecord): string => name;

export function ModelsTable({ models }: { readonly models: readonly ModelRecord[] }): ReactElement {
  const { t, format } = useTexts();
  const [asked, setAsked] = useState<ModelRecord | null>(null);
  const licence = (model: ModelRecord): string => licenceOf(model) ?? t('models.licenceUnknown');
  const origin = ({ isEmbedded, origin: from }: ModelRecord): string =>
    isEmbedded ? t('models.originBuiltIn') : (from ?? t('models.originUnknown'));
  const filter = {
    label: t('models.base.filter'),
    text: (model: ModelRecord) => [model.name, familyOf(model.modelType), origin(model)].join(' '),
  };
  return (
    <>
      <DataTable
        label={t('models.base.title')}
        rows={models}
        rowKey={modelKey}
        empty={<p className="table-empty">{t('models.base.empty')}</p>}
        filter={models.length > 5 ? filter : undefined}
        columns={[
          {
            id: 'name',
            header: t('common.name'),
            isRowHeader: true,
            sortBy: modelKey,
            cell: ({ name, isEmbedded }) => (
              <span className="name-with-tag">
                <span className="med">{name}</span>
                {isEmbedded ? <Tag>{t('models.base.builtIn')}</Tag> : null}
              </span>
            ),
          },
          {
            id: 'family',
            header: t('models.columns.family'),
            priority: 2,
            sortBy: ({ modelType }) => familyOf(modelType),
            cell: ({ modelType }) => familyOf(modelType),
          },
          {
            id: 'parameters',
            header: t('models.columns.parameters'),
            align: 'end',
            priority: 3,
            sortBy: ({ parameters }) => parameters,
            cell: ({ parameters }) => format.count(parameters),
          },
          {
            id: 'weights',
            header: t('models.columns.weights'),
            priority: 4,
            sortBy: ({ weights }) => weights,
            cell: ({ weights }) => weights,
          },
          {
            id: 'size',
            header: t('common.size'),
            align: 'end',
            sortBy: ({ sizeBytes }) => sizeBytes,
            cell: ({ sizeBytes }) => (
              <span className="num" title={format.fullBytes(sizeBytes)}>
                {format.bytes(sizeBytes)}
              </span>
            ),
          },
          {
            id: 'licence',
            header: t('common.licence'),
            priority: 4,
            cell: (model) => <span className={licenceOf(model) === null ? 't3' : ''}>{licence(model)}</span>,
          },
          {
            id: 'origin',
            header: t('common.from'),
            priority: 3,
            isWrapping: true,
            sortBy: origin,
            cell: origin,
          },
          {
            id: 'hash',
            header: t('common.sha256'),
            priority: 5,
            cell: ({ name, sha256 }) => <HashValue value={sha256} name={name} />,
          },
          {
            id: 'actions',
            header: t('common.actions'),
            isHeaderHidden: true,
            align: 'end',
            cell: (model) => (
              <Button
                size="sm"
                variant="quiet"
                label={t('models.removeLabel', { name: model.name })}
                blockedReason={model.isEmbedded ? t('models.removeBuiltIn') : undefined}
                reasonPlacement="hidden"
                onPress={() => setAsked(model)}
              >
                {t('common.remove')}
              </Button>
            ),
          },
        ]}
      />
      {asked === null ? null : <RemoveDialog model={asked} onClose={() => setAsked(null)} />}
    </>
  );
}

function RemoveDialog({ model, onClose }: { readonly model: ModelRecord; readonly onClose: () => void }): ReactElement {
  const { t, format } = useTexts();
  const { name, sizeBytes } = model;
  const remove = (): void => {
    onClose();
    const { models } = appStore.getState();
    appStore.setState({ models: models?.filter((one) => one.name !== name) ?? null });
    undoable({ message: t('common.removing', { name }), act: async () => await api.models.remove({ name }) });
  };
  return (
    <ConfirmDialog
      isDanger
      title={t('models.removeDialog.title')}
      confirmLabel={t('models.removeDialog.confirm')}
      onConfirm={remove}
      onCancel={onClose}
    >
      {t('models.removeDialog.text', { name, size: format.bytes(sizeBytes) })}
    </ConfirmDialog>
  );
}
