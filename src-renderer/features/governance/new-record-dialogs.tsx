// The dialogs that add a study or an ethics approval to this hospital's governance records. A record is stored as entered and never
// changed.

import { useState, type ReactElement } from 'react';
import type { Approval, StudyEntry } from '../../../src-main/contract/index.ts';
import { researchKinds } from '../../../src-main/contract/index.ts';
import { Checkbox } from '../../components/checkbox.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useForgetTyped, useTypedText } from '../../app/typed-text.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { RecordDialog } from './record-dialog.tsx';
import { dayOf, isOrdered, recordId } from './record-facts.ts';

type DialogProps<Record_> = { readonly onClose: () => void; readonly onAdded: (record: Record_) => void };

export function NewStudyDialog({ onClose, onAdded }: DialogProps<StudyEntry>): ReactElement {
  const { t } = useTexts();
  const records = useApp((state) => state.governanceRecords) ?? [];
  const [title, setTitle] = useTypedText('study.title');
  const [sponsor, setSponsor] = useTypedText('study.sponsor');
  const [purpose, setPurpose] = useTypedText('study.purpose');
  const [research, setResearch] = useState<StudyEntry['uses']['research'][number]>('health');
  const [disease, setDisease] = useTypedText('study.disease');
  const [isCommercial, setCommercial] = useState(false);
  const [startsOn, setStartsOn] = useTypedText('study.startsOn', dayOf(Date.now()));
  const [endsOn, setEndsOn] = useTypedText('study.endsOn');
  const [onWithdrawal, setOnWithdrawal] = useState<StudyEntry['onWithdrawal']>('continue');
  const forget = useForgetTyped();
  const isWhole =
    [title, sponsor, purpose, startsOn, endsOn].every((text) => text.trim() !== '') &&
    (research !== 'disease' || disease.trim() !== '');
  const study = (): StudyEntry => ({
    kind: 'study',
    id: recordId(title, records),
    title: title.trim(),
    sponsor: sponsor.trim(),
    purpose: purpose.trim(),
    uses: {
      research: [research],
      disease: research === 'disease' ? disease.trim() : null,
      isCommercial,
      isForProfit: isCommercial,
      country: null,
      institution: null,
    },
    startsOn,
    endsOn,
    termsHash: null,
    onWithdrawal,
  });
  return (
    <RecordDialog
      title={t('governance.study.title')}
      help={t('governance.study.help')}
      addLabel={t('governance.study.add')}
      record={study}
      problem={
        !isWhole ? t('governance.incomplete') : isOrdered(startsOn, endsOn) ? undefined : t('governance.endsBefore')
      }
      onClose={onClose}
      onAdded={() => {
        forget('study.');
        onAdded(study());
      }}
    >
      <TextField label={t('governance.study.name')} value={title} onChange={setTitle} isRequired maxLength={300} />
      <TextField
        label={t('governance.study.sponsor')}
        value={sponsor}
        onChange={setSponsor}
        isRequired
        maxLength={300}
      />
      <TextField
        label={t('governance.study.purpose')}
        value={purpose}
        onChange={setPurpose}
        isRequired
        maxLength={4000}
      />
      <div className="field-pair">
        <Select
          label={t('governance.study.research')}
          value={research}
          onChange={setResearch}
          options={researchKinds.map((id) => ({ id, label: t(`governance.research.${id}`) }))}
        />
        {research === 'disease' ? (
          <TextField label={t('governance.study.disease')} value={disease} onChange={setDisease} isRequired />
        ) : null}
      </div>
      <div className="field-pair">
        <TextField label={t('governance.study.startsOn')} type="date" value={startsOn} onChange={setStartsOn} />
        <TextField label={t('governance.study.endsOn')} type="date" value={endsOn} onChange={setEndsOn} isRequired />
      </div>
      <Select
        label={t('governance.study.onWithdrawal')}
        value={onWithdrawal}
        onChange={setOnWithdrawal}
        options={(['continue', 'stop'] as const).map((id) => ({ id, label: t(`governance.study.${id}`) }))}
      />
      <Checkbox isSelected={isCommercial} onChange={setCommercial}>
        {t('governance.study.isCommercial')}
      </Checkbox>
    </RecordDialog>
  );
}

type NewApprovalDialogProps = DialogProps<Approval> & { readonly study: StudyEntry };

export function NewApprovalDialog({ study, onClose, onAdded }: NewApprovalDialogProps): ReactElement {
  const { t } = useTexts();
  const records = useApp((state) => state.governanceRecords) ?? [];
  const [committee, setCommittee] = useTypedText('approval.committee');
  const [number, setNumber] = useTypedText('approval.number');
  const [validFrom, setValidFrom] = useTypedText('approval.validFrom', dayOf(Date.now()));
  const [validUntil, setValidUntil] = useTypedText('approval.validUntil');
  const forget = useForgetTyped();
  const isWhole = [committee, number, validFrom, validUntil].every((text) => text.trim() !== '');
  const approval = (): Approval => ({
    kind: 'approval',
    id: recordId(number, records),
    number: number.trim(),
    committee: committee.trim(),
    validFrom,
    validUntil,
    studies: [study.id],
    document: null,
  });
  return (
    <RecordDialog
      title={t('governance.approval.title')}
      help={t('governance.approval.help')}
      addLabel={t('governance.approval.add')}
      record={approval}
      problem={
        !isWhole
          ? t('governance.incomplete')
          : isOrdered(validFrom, validUntil)
            ? undefined
            : t('governance.endsBefore')
      }
      onClose={onClose}
      onAdded={() => {
        forget('approval.');
        onAdded(approval());
      }}
    >
      <TextField
        label={t('governance.approval.committee')}
        value={committee}
        onChange={setCommittee}
        isRequired
        maxLength={300}
      />
      <TextField
        label={t('governance.approval.number')}
        value={number}
        onChange={setNumber}
        isRequired
        maxLength={300}
      />
      <div className="field-pair">
        <TextField label={t('governance.approval.from')} type="date" value={validFrom} onChange={setValidFrom} />
        <TextField
          label={t('governance.approval.until')}
          type="date"
          value={validUntil}
          onChange={setValidUntil}
          isRequired
        />
      </div>
    </RecordDialog>
  );
}
