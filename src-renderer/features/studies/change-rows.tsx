// Lets the user choose other rows or a pad book for a study that was already agreed to, with the same fields as when agreeing. What the model learned
// from the old rows remains.

import { useState, type ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { toasts } from '../../components/toast.tsx';
import { attempt } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { PadPick } from './pad-pick.tsx';
import { RowsFields, useRows } from './rows-fields.tsx';

export function ChangeRows({ study }: { readonly study: StudyView }): ReactElement | null {
  const { t } = useTexts();
  const [isOpen, setOpen] = useState(false);
  if (study.state === 'finished' || study.state === 'left') return null;
  if (!isOpen)
    return (
      <div className="row wrap">
        <Button onPress={() => setOpen(true)}>
          {t(study.terms.channel === 'pad' ? 'joining.changePad' : 'studies.change.open')}
        </Button>
      </div>
    );
  return <Fields study={study} onClose={() => setOpen(false)} />;
}

function Fields({ study, onClose }: { readonly study: StudyView; readonly onClose: () => void }): ReactElement {
  const { t, format } = useTexts();
  const rows = useRows(study);
  const [isPending, setPending] = useState(false);
  const [mayAgree, setMayAgree] = useState(false);
  const problem =
    rows.problem ??
    (rows.signing === null || mayAgree ? undefined : t('importing.signOff.blockedStatements', { count: 1 }));
  const { id, termsHash, agreement } = study;
  const [padBook, setPadBook] = useState(agreement?.padBook ?? null);
  const change = async (): Promise<void> => {
    setPending(true);
    const changed = await attempt(
      rows.agree({
        id,
        termsHash,
        padBook,
        ...(agreement?.epsilon == null ? {} : { epsilon: agreement.epsilon }),
      }),
    );
    setPending(false);
    if (changed === undefined) return;
    const count = format.count(changed.agreement?.[study.validates ? 'testRows' : 'trainRows'] ?? 0);
    toasts.show({ message: t(study.validates ? 'counts.agreed' : 'studies.agree.done', { rows: count }) });
    onClose();
  };
  return (
    <div className="stack loose">
      <RowsFields study={study} rows={rows} />
      {study.terms.channel === 'pad' && <PadPick study={study} value={padBook} onChange={setPadBook} />}
      {rows.signing === null ? null : (
        <Checkbox isSelected={mayAgree} onChange={setMayAgree}>
          {t('studies.agree.mayAgree')}
        </Checkbox>
      )}
      <p className="t2 sm">{t(study.validates ? 'studies.change.textValidator' : 'studies.change.text')}</p>
      <div className="row wrap">
        <Button variant="primary" isPending={isPending} onPress={() => void change()} blockedReason={problem}>
          {t('studies.change.button')}
        </Button>
        <Button onPress={onClose}>{t('common.cancel')}</Button>
      </div>
    </div>
  );
}
