// The dialog that permits a study to use a registered dataset, after an import without a permission or when an approval has been renewed.

import { useState, type ReactElement } from 'react';
import { isSamePerson, type Consent, type DatasetCard, type PermissionForm } from '../../../src-main/contract/index.ts';
import { Checkbox } from '../../components/checkbox.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { dateProblem } from '../dataset-import/import-forms.ts';
import { PermissionFields } from '../dataset-import/permission-page.tsx';
import { RecordDialog } from '../governance/record-dialog.tsx';
import { dayOf, recordId } from '../governance/record-facts.ts';

export function GivePermission({
  card,
  onClose,
}: {
  readonly card: DatasetCard;
  readonly onClose: () => void;
}): ReactElement {
  const { t } = useTexts();
  const records = useApp((state) => state.governanceRecords) ?? [];
  const [form, setForm] = useState<PermissionForm>(() => ({
    when: 'now',
    hospital: records.findLast((record) => record.kind === 'consent')?.hospital ?? '',
    study: null,
    approval: null,
    lawfulBasis: null,
    validUntil: '',
    permittedUse: card.permittedUse.length > 0 ? card.permittedUse : [{ code: 'DUO:0000006', value: null }],
  }));
  const [isAgreed, setAgreed] = useState(false);
  const [name, setName] = useState('');
  const [secondName, setSecondName] = useState('');
  const needsSecond = card.identifiers.verdict.kind === 'override';
  const consent = ((): Consent | null => {
    const { study, approval, lawfulBasis, validUntil, hospital } = form;
    if (study === null || approval === null || lawfulBasis === null || validUntil === '') return null;
    if (dateProblem(form, records) !== null) return null;
    if (!isAgreed || hospital.trim() === '' || name.trim() === '') return null;
    if (needsSecond && (secondName.trim() === '' || isSamePerson(name, secondName))) return null;
    const atMs = Date.now();
    return {
      kind: 'consent',
      id: recordId(`${card.dataset}-v${card.version}-${study}`, records),
      hospital,
      dataset: card.dataset,
      version: card.version,
      study,
      approval,
      agreement: null,
      lawfulBasis,
      validFrom: dayOf(atMs),
      validUntil,
      permittedUse: [...form.permittedUse],
      statements: { noOtherIdentifiers: true, mayWithdraw: true },
      signatures: [
        { name, role: 'steward', atMs },
        ...(needsSecond ? [{ name: secondName, role: 'second-steward' as const, atMs }] : []),
      ],
      needsSecondSignature: needsSecond,
      withdrawnAtMs: null,
    };
  })();
  return (
    <RecordDialog
      size="lg"
      title={t('governance.give.title')}
      addLabel={t('governance.give.confirm')}
      record={() => consent}
      problem={
        consent !== null
          ? undefined
          : isAgreed || name.trim() === ''
            ? t('governance.incomplete')
            : t('importing.signOff.blockedStatements', { count: 1 })
      }
      onClose={onClose}
      onAdded={onClose}
    >
      <PermissionFields form={form} onChange={(changed) => setForm((known) => ({ ...known, ...changed }))} />
      <Checkbox isSelected={isAgreed} onChange={setAgreed}>
        {t('importing.signOff.mayWithdraw')}
      </Checkbox>
      <div className="field-pair">
        <TextField label={t('common.yourNameToSign')} value={name} onChange={setName} maxLength={300} />
        {needsSecond ? (
          <TextField
            label={t('common.secondStewardToSign')}
            value={secondName}
            onChange={setSecondName}
            maxLength={300}
          />
        ) : null}
      </div>
    </RecordDialog>
  );
}
