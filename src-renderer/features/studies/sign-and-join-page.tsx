// The last page of an import that was begun from an invitation. One signature covers the import, the permission and the study's terms.

import { type ReactElement, useState } from 'react';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { ImportFrame } from '../dataset-import/import-frame.tsx';
import { ImportSummary, SignButton } from '../dataset-import/sign-off-page.tsx';
import { KeyCheck, useIsKeyKnown } from './agree-card.tsx';
import type { PageProps } from '../dataset-import/page-props.ts';
import { SigningFields } from './signing-fields.tsx';
import {
  type StudyView,
  hospitalNameIn,
  knownSigning,
  needsSecondSignature,
  outlineOfCard,
  signed,
} from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { changeDraft, datasetSource, useDraft } from './joining-draft.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function SignAndJoinPage({ study, ...props }: PageProps & { readonly study: StudyView }): ReactElement {
  const { view, forms, save, frame } = props;
  const { id, terms, termsHash } = study;
  const { t } = useTexts();
  const { signing: typed, isKeyCompared } = useDraft(id);
  const isKeyKnown = useIsKeyKnown(study);
  const [isDeclared, setDeclared] = useState(false);
  const needsSecond = needsSecondSignature(view);
  const { dataset } = forms.task;
  const joining = {
    terms,
    termsHash,
    card: outlineOfCard(dataset, needsSecond),
    records: useApp((state) => state.governanceRecords) ?? [],
    atMs: Date.now(),
  };
  const form = { ...knownSigning(joining, hospitalNameIn(terms, study.hospital)), ...typed };
  const blockedReason = ((): string | undefined => {
    const records = signed(joining, form);
    if (typeof records === 'string') return t(`studies.sign.needs.${records}`);
    const count = [isDeclared, isKeyKnown || isKeyCompared].filter((isTicked) => !isTicked).length;
    return count > 0 ? t('importing.signOff.blockedStatements', { count }) : undefined;
  })();
  const sign = async (): Promise<void> => {
    const signOff = {
      name: form.name,
      secondName: needsSecond ? form.secondName : null,
      statements: { noOtherIdentifiers: true, mayWithdraw: true },
    };
    if ((await save({ 'sign-off': signOff })) === undefined) return;
    const source = datasetSource(dataset);
    changeDraft(id, { signing: form, source: null, signedSource: source, publicSource: source });
    await attempt(api.imports.sign({ id: view.id }));
  };
  return (
    <ImportFrame
      {...frame}
      page="sign-off"
      title={t('importing.signOff.title')}
      next={
        <SignButton
          {...props}
          label={t(forms.fields.toLabel ? 'importing.signOff.sign' : 'joining.signAndJoin')}
          blockedReason={blockedReason}
          sign={sign}
        />
      }
    >
      <ImportSummary {...props} isJoining />
      <Card title={t('data.card.permitted')}>
        <div className="stack loose">
          <SigningFields
            joining={joining}
            form={form}
            onChange={(changed) => changeDraft(id, { signing: { ...typed, ...changed } })}
          />
          <KeyCheck study={study} />
          <Checkbox isSelected={isDeclared} onChange={setDeclared}>
            {t('importing.signOff.noOther')} {terms.isSimulated && t('joining.isPublic')}{' '}
            {t('joining.permits', { title: terms.title })}
          </Checkbox>
        </div>
      </Card>
    </ImportFrame>
  );
}
