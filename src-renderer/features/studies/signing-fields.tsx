// The fields that a data steward fills in to permit a dataset's use in a study. Values already known from the governance records are
// summarised in one line instead of being asked for.

import { useState, type ReactElement } from 'react';
import {
  approvalsToChoose,
  knownSigning,
  lawfulBases,
  needsTwoSignatures,
  studyOfTerms,
  type Joining,
  type Signing,
  needsApproval,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { momentOf, studiesOf } from '../governance/record-facts.ts';
import { StatedUseFields } from '../governance/stated-use-fields.tsx';

export type SigningProps = {
  readonly joining: Joining;
  readonly form: Signing;
  readonly onChange: (changed: Partial<Signing>) => void;
};

export function SigningFields(props: SigningProps): ReactElement {
  const { joining, form, onChange } = props;
  const { t, format } = useTexts();
  const [isOpen, setOpen] = useState(false);
  const known = knownSigning(joining);
  const study = studyOfTerms(joining);
  const approval = approvalsToChoose(joining).find(({ id }) => id === known.approval);
  const isKnown = known.lawfulBasis !== null && !isOpen;
  // Public data needs no approval, but a recorded one can still be chosen.
  const isPublic = !needsApproval(form.lawfulBasis);
  const offersApproval = !isPublic || approvalsToChoose(joining).length > 0;
  const text = (name: 'hospital' | 'name' | 'secondName', label: string): ReactElement => (
    <TextField label={label} value={form[name]} onChange={(value) => onChange({ [name]: value })} maxLength={300} />
  );
  return (
    <>
      {isKnown ? (
        <div className="row wrap">
          <p className="t2 sm">
            {approval === undefined
              ? null
              : t('studies.sign.under', {
                  number: approval.number,
                  until: format.dateOf(momentOf(approval.validUntil)),
                })}{' '}
            {t('studies.sign.asBefore', {
              hospital: known.hospital,
              basis: t(`governance.bases.${known.lawfulBasis}`),
            })}
          </p>
          <Button size="sm" variant="quiet" onPress={() => setOpen(true)}>
            {t('common.change')}
          </Button>
        </div>
      ) : (
        <div className="column-choices">
          {text('hospital', t('importing.permission.hospital'))}
          <Select
            label={t('importing.permission.basisTitle')}
            value={form.lawfulBasis}
            onChange={(lawfulBasis) => onChange({ lawfulBasis })}
            options={lawfulBases.map((id) => ({ id, label: t(`governance.bases.${id}`) }))}
          />
        </div>
      )}
      {offersApproval && !(isKnown && approval) && <ApprovalChoice {...props} />}
      {isPublic && study === null && (!offersApproval || form.approval === null) && (
        <TextField
          label={t('importing.permission.until')}
          type="date"
          value={form.validUntil}
          onChange={(validUntil) => onChange({ validUntil })}
        />
      )}
      {study === null ? (
        <StatedUseFields stated={joining.terms.uses} value={form.uses} onChange={(uses) => onChange({ uses })} />
      ) : null}
      <div className="column-choices">
        {text('name', t('common.yourNameToSign'))}
        {needsTwoSignatures(joining, study) ? text('secondName', t('common.secondStewardToSign')) : null}
      </div>
    </>
  );
}

function ApprovalChoice({ joining, form, onChange }: SigningProps): ReactElement {
  const { t, format } = useTexts();
  const studies = studiesOf(joining.records);
  const options = approvalsToChoose(joining).map(({ id, number, validUntil, studies: covered }) => ({
    id,
    title: t('importing.permission.approvalOption', { number, until: format.dateOf(momentOf(validUntil)) }),
    help: format.list(studies.flatMap((study) => (covered.includes(study.id) ? [study.title] : []))),
  }));
  const field = (name: 'committee' | 'number'): ReactElement => (
    <TextField
      label={t(`governance.approval.${name}`)}
      value={form[name]}
      onChange={(value) => onChange({ [name]: value })}
      maxLength={300}
    />
  );
  return (
    <>
      {options.length === 0 ? (
        <p className="med">{t('studies.sign.approval')}</p>
      ) : (
        <RadioGroup
          label={t('studies.sign.approval')}
          layout="list"
          value={form.approval}
          onChange={(approval) => onChange({ approval })}
          options={[...options, { id: 'new', title: t('studies.sign.another') }]}
        />
      )}
      {form.approval === 'new' ? (
        <div className="column-choices">
          {field('committee')}
          {field('number')}
          <TextField
            label={t('governance.approval.until')}
            type="date"
            value={form.validUntil}
            onChange={(validUntil) => onChange({ validUntil })}
          />
        </div>
      ) : null}
    </>
  );
}
