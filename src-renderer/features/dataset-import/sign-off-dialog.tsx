// Asks a data steward for the review and the signature that the quick start postponed.

import { useState, type ReactElement } from 'react';
import { idColumns, type DatasetCard, type FailureRecord, type ReadSample } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Note } from '../../components/note.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useRecordIdSummary } from './record-id-summary.ts';
import { SampleDialog } from './sample-dialog.tsx';
import { SourceRefused } from './source-choosing.tsx';

type SignOffDialogProps = {
  readonly card: DatasetCard;
  /** Called with the dataset's newest card. */
  readonly onSigned: (card: DatasetCard) => void;
  readonly onClose: () => void;
};

export function SignOffDialog({ card, onSigned, onClose }: SignOffDialogProps): ReactElement {
  const { t, say, format } = useTexts();
  const { dataset } = card;
  const [sample, setSample] = useState<ReadSample>({ of: '', read: 0, left: [] });
  const [isReviewing, setReviewing] = useState(false);
  const [isDeclared, setDeclared] = useState(false);
  const [name, setName] = useState('');
  const [isPending, setPending] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const { read, left } = sample;
  const found = card.identifiers.classes
    .filter(({ findings }) => findings > 0)
    .map((kind) => `${say(`governance.classes.${kind.class}`)} (${format.count(kind.findings)})`);
  const idSummary = useRecordIdSummary(idColumns(card.columns, card.recordId), card.identifiers.recordIds);
  const sign = async (): Promise<void> => {
    setPending(true);
    setFailure(null);
    try {
      onSigned(await api.imports.signOff({ dataset, name, noOtherIdentifiers: true, sample: { read, left } }));
    } catch (error) {
      setFailure(failureOf(error));
      setPending(false);
    }
  };
  const blockedReason = isDeclared
    ? name.trim() === ''
      ? t('importing.signOff.blockedName')
      : undefined
    : t('importing.signOff.blockedStatements', { count: 1 });
  return (
    <Dialog
      title={t('trial.signOff.title', { title: card.title })}
      onClose={onClose}
      actions={
        <>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button variant="primary" isPending={isPending} onPress={() => void sign()} blockedReason={blockedReason}>
            {t('trial.signOff.sign')}
          </Button>
        </>
      }
    >
      <div className="stack loose">
        <SourceRefused failure={failure} />
        <p>{found.length === 0 ? t('trial.signOff.none') : t('trial.signOff.found', { list: format.list(found) })}</p>
        {card.recordId !== undefined && (
          <p>
            {t('labels.columns.id')} {idSummary}
          </p>
        )}
        <div className="row wrap">
          <Button icon="eye" onPress={() => setReviewing(true)}>
            {t(read === 0 ? 'importing.sample.open' : 'importing.sample.more')}
          </Button>
          <span className="t2 sm">{t('trial.signOff.read', { read: format.count(read) })}</span>
        </div>
        {left.length === 0 ? null : <Note tone="info">{t('trial.signOff.marked', { count: left.length })}</Note>}
        <Checkbox isSelected={isDeclared} onChange={setDeclared}>
          {t('importing.signOff.noOther')}
        </Checkbox>
        <TextField label={t('common.yourNameToSign')} value={name} maxLength={300} onChange={setName} />
      </div>
      {isReviewing ? (
        <SampleDialog
          load={async (request) => await api.imports.storedSample({ dataset, ...request })}
          known={sample}
          onClose={(reviewed) => {
            setReviewing(false);
            setSample(reviewed);
          }}
        />
      ) : null}
    </Dialog>
  );
}
