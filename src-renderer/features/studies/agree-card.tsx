// The form for agreeing to a study's terms, identified by their hash, and choosing the rows to use. No box is ticked by default, and
// the button explains why it is blocked.

import { useEffect, useState, type ReactElement } from 'react';
import {
  confirmationCode,
  countsAlone,
  decodeTerms,
  noisyStudy,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { Note } from '../../components/note.tsx';
import { toasts } from '../../components/toast.tsx';
import { attempt } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { EpsilonChoice } from '../privacy/epsilon-choice.tsx';
import { OwnEpsilonNote } from './contributor-notes.tsx';
import { CostCard } from './cost-card.tsx';
import { changeDraft, useDraft } from './joining-draft.ts';
import { PadPick } from './pad-pick.tsx';
import { RowsFields, useRows } from './rows-fields.tsx';

export function AgreeCard({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const { terms, termsHash, invitedUntil, id } = study;
  const rows = useRows(study);
  const { padBook, epsilon, isKeyCompared, showsOwn, weights, source, signedSource } = useDraft(id);
  const isSigned = source === signedSource;
  const isKeyKnown = useIsKeyKnown(study);
  const [mayAgree, setMayAgree] = useState(false);
  const [isPending, setPending] = useState(false);
  const hasExpired = Date.parse(invitedUntil) < Date.now();
  const isCountedAlone = countsAlone(terms, study.validates ? 'validation' : 'results', study.hospital);
  const hasModel = useHasModel(terms.model);
  const blockedReason =
    rows.problem ??
    (terms.channel === 'pad' && padBook === null
      ? t('studies.agree.blockedPad')
      : !(isKeyCompared || isKeyKnown) || !(mayAgree || isSigned)
        ? isKeyKnown
          ? t('importing.signOff.blockedStatements', { count: 1 })
          : t('studies.agree.blockedChecks')
        : undefined);
  const agree = async (): Promise<void> => {
    setPending(true);
    const agreed = await attempt(
      rows.agree({
        id,
        termsHash,
        weights,
        padBook,
        ...(epsilon === null ? {} : { epsilon }),
        ...(showsOwn && { showsOwn }),
      }),
    );
    setPending(false);
    if (agreed === undefined) return;
    const count = format.count(agreed.agreement?.[study.validates ? 'testRows' : 'trainRows'] ?? 0);
    toasts.show({ message: t(study.validates ? 'counts.agreed' : 'studies.agree.done', { rows: count }) });
    go({ kind: 'study', id, tab: 'progress' });
  };
  // "Sign and join" continues here once its dataset is stored. If something is still missing, the user completes this form instead.
  useEffect(() => {
    if (!isSigned) return;
    setMayAgree(true);
    changeDraft(id, { signedSource: undefined });
    if (blockedReason === undefined) void agree();
    else toasts.show({ message: blockedReason, tone: 'caution' });
  }, [isSigned]);
  if (study.isForbidden)
    return (
      <Note tone="danger" title={t('studies.forbidden.title')}>
        {t('studies.forbidden.text')}
      </Note>
    );
  if (hasExpired)
    return (
      <Note tone="caution">
        {t('studies.agree.blockedExpired', { time: format.dateTime(Date.parse(invitedUntil)) })}
      </Note>
    );
  if (!hasModel)
    return (
      <Note
        tone="caution"
        action={<Button onPress={() => go({ kind: 'add-model' })}>{t('app.places.add-model')}</Button>}
      >
        {t('studies.agree.noModel', { model: terms.model.name, hash: format.hash(terms.model.sha256) })}
      </Note>
    );
  const form = (
    <Card title={t(study.validates ? 'studies.agree.titleValidator' : 'studies.agree.title')}>
      <div className="stack loose">
        <RowsFields study={study} rows={rows} />
        {terms.channel === 'pad' ? (
          <PadPick study={study} value={padBook} onChange={(value) => changeDraft(id, { padBook: value })} />
        ) : null}
        {terms.recipe.federation.mode === 'rounds' && !study.validates ? (
          <Disclosure title={t('studies.agree.moreNoise')}>
            <EpsilonChoice
              value={epsilon}
              onChange={(value) => changeDraft(id, { epsilon: value })}
              asked={decodeTerms(terms).privacy?.epsilon ?? null}
              people={null}
              trained={noisyStudy(terms)}
            />
          </Disclosure>
        ) : null}
        {epsilon === null ? null : <OwnEpsilonNote terms={terms} />}
        {terms.counts?.results === 'by-hospital' && !isCountedAlone ? (
          <Checkbox isSelected={showsOwn} onChange={(value) => changeDraft(id, { showsOwn: value })}>
            {t('counts.showsOwn')}
          </Checkbox>
        ) : null}
        {rows.source !== null && (
          <>
            <KeyCheck study={study} />
            <Checkbox isSelected={mayAgree} onChange={setMayAgree}>
              {t('studies.agree.mayAgree')}
            </Checkbox>
            <div className="row wrap">
              <Button
                variant="primary"
                isPending={isPending}
                onPress={() => void agree()}
                blockedReason={blockedReason}
              >
                {t(study.validates ? 'studies.agree.buttonValidator' : 'studies.agree.button')}
              </Button>
              <span className="t2 sm">
                {t('studies.agree.hash')} <span className="mono">{format.hash(termsHash)}</span>
              </span>
            </div>
          </>
        )}
      </div>
    </Card>
  );
  const { train = 0, validation = 0, test = 0 } = rows.chosen?.rowsLeft ?? {};
  const ownRows = study.validates ? train + validation + test : train;
  return (
    <>
      <CostCard
        terms={terms}
        validates={study.validates}
        own={ownRows > 0 ? { rows: ownRows } : undefined}
        weights={weights}
        onWeights={(value) => changeDraft(id, { weights: value })}
      />
      {form}
    </>
  );
}

/**
 * Returns true if the study's model is on this computer. A model given by path is assumed to be, and is looked for when the study starts.
 */
function useHasModel({ name, sha256 }: StudyView['terms']['model']): boolean {
  const models = useApp((state) => state.models);
  return models === null || /[\\/]/.test(name) || models.some((one) => one.name === name && one.sha256 === sha256);
}

/** The key needs no confirmation if it is this computer's own, or if the user confirmed it for these terms or for an earlier real study. */
export const useIsKeyKnown = (study: StudyView): boolean =>
  useApp(
    ({ offices, studies }) =>
      offices?.some((one) => one.study?.officeKey === study.officeKey) === true ||
      studies?.some(
        (one) =>
          one.officeKey === study.officeKey &&
          one.agreement !== null &&
          (one.termsHash === study.termsHash || !one.terms.isSimulated),
      ) === true,
  );

export function KeyCheck({ study }: { readonly study: StudyView }): ReactElement | null {
  const { t } = useTexts();
  const { isKeyCompared } = useDraft(study.id);
  return useIsKeyKnown(study) ? null : (
    <Checkbox
      isSelected={isKeyCompared}
      onChange={(value) => changeDraft(study.id, { isKeyCompared: value })}
      help={<span className="key-code mono">{confirmationCode(study.officeKey)}</span>}
    >
      {t('studies.agree.keyCompared')}
    </Checkbox>
  );
}
