// Asks in which format to export a trained model: as the adapter itself, or converted for another program. A model that learned
// from withdrawn data needs a second confirmation.

import type { ReactElement } from 'react';
import { useEffect, useRef, useState } from 'react';
import { type ExportChoice, type FailureRecord, specOf } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { api } from '../../app/api.ts';
import { showFailure } from '../../app/attempt.ts';
import { detailOf, failureOf } from '../../app/failures.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export type Exportable = { readonly from: 'runs' | 'studies'; readonly id: string };

const choices = {
  adapter: {},
  gguf: { as: { format: 'gguf', precision: 'f16' } },
  smallGguf: { as: { format: 'gguf', precision: 'q8_0' } },
  ggufLora: { as: { format: 'gguf-lora' } },
  safetensors: { as: { format: 'safetensors' } },
  onnx: { as: { format: 'onnx' } },
  classifier: { as: { format: 'safetensors' } },
} as const satisfies Record<string, { as?: ExportChoice }>;
type Choice = keyof typeof choices;

/** The choices besides the adapter, by what a task's model can be exported as. */
const wholeModels: Readonly<Record<'classifier' | 'generator', readonly Choice[]>> = {
  generator: ['gguf', 'smallGguf', 'ggufLora', 'safetensors'],
  classifier: ['onnx', 'classifier'],
};

function choicesFor(task: Parameters<typeof specOf>[0]): readonly Choice[] {
  const { exportsAs } = specOf(task);
  return ['adapter', ...(exportsAs === null ? [] : wholeModels[exportsAs])];
}

export function ExportFormatDialog({ from, id, onClose }: Exportable & { readonly onClose: () => void }): ReactElement {
  const { t, format } = useTexts();
  const task = useApp(({ runs, studies }) =>
    from === 'runs'
      ? runs?.find((run) => run.id === id)?.task
      : studies?.find((study) => study.id === id)?.terms.recipe.task,
  );
  const [choice, setChoice] = useState<Choice>('adapter');
  const [isPending, setPending] = useState(false);
  const [withdrawal, setWithdrawal] = useState<FailureRecord | null>(null);
  // The user may close the dialog while the export runs. A refusal is then shown as a toast.
  const isShown = useRef(true);
  useEffect(() => {
    isShown.current = true;
    return () => {
      isShown.current = false;
    };
  }, []);
  const exportModel = async (): Promise<void> => {
    const saved = await api[from].exportAdapter({ id, ...choices[choice], allowsWithdrawn: withdrawal !== null });
    onClose();
    if (!saved || from === 'studies' || choice !== 'adapter') return showSavedToast(saved, 'common.savedTo');
    const { checkedAccuracy: accuracy } = saved;
    if (accuracy === null) showSavedToast(saved, 'runs.exported.adapterPlain');
    else showSavedToast(saved, 'runs.exported.adapter', 0, format.percent(accuracy));
  };
  const save = async (): Promise<void> => {
    setPending(true);
    try {
      await exportModel();
    } catch (error) {
      const failure = failureOf(error);
      if (failure.code === 'model-withdrawn' && isShown.current) return setWithdrawal(failure);
      showFailure(error);
      onClose();
    } finally {
      setPending(false);
    }
  };
  if (withdrawal !== null)
    return (
      <ConfirmDialog
        title={t('exporting.withdrawn.title')}
        confirmLabel={t('exporting.withdrawn.confirm')}
        isDanger
        isPending={isPending}
        onConfirm={() => void save()}
        onCancel={onClose}
      >
        <p>{detailOf(withdrawal)}</p>
        <p>{t('exporting.withdrawn.logged')}</p>
      </ConfirmDialog>
    );
  return (
    <Dialog
      title={t('exporting.title')}
      onClose={onClose}
      actions={
        <>
          <Button onPress={onClose}>{t(isPending ? 'common.close' : 'common.cancel')}</Button>
          <Button variant="primary" isPending={isPending} onPress={() => void save()}>
            {t('runs.which.export')}
          </Button>
        </>
      }
    >
      <RadioGroup
        label={t('exporting.label')}
        isLabelHidden
        layout="list"
        value={choice}
        onChange={setChoice}
        options={choicesFor(task ?? 'classification').map((own) => ({
          id: own,
          title: t(`exporting.${own}.title`),
          help: t(`exporting.${own}.help`),
        }))}
        help={t('exporting.caution')}
      />
    </Dialog>
  );
}
