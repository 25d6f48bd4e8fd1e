// Lets the data steward review the findings of one identifier class one at a time, in context and optionally by keyboard alone. A decision
// here overrides the one for the class. The dialog closes after two minutes of inactivity and keeps none of the text.

import { useEffect, useLayoutEffect, useState, type ReactElement } from 'react';
import type { FailureRecord, FindingsPage, ImportAnswer } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Note } from '../../components/note.tsx';
import { SegmentedControl } from '../../components/segmented-control.tsx';
import { Skeleton } from '../../components/skeleton.tsx';
import { api } from '../../app/api.ts';
import { detailOf, failureOf } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import type { Choice, Decision } from './decision-choices.ts';

type Finding = FindingsPage['findings'][number];

type ReviewDialogProps = {
  readonly id: string;
  /** The identifier class of the findings. `title` is its translated name. */
  readonly kind: string;
  readonly title: string;
  readonly count: number;
  readonly choices: readonly Choice[];
  readonly decided: ImportAnswer<'identifiers'>['findings'];
  /** Records the decision for one finding. Null means that the decision for its class applies. */
  readonly onDecide: (finding: string, decision: Decision | null) => void;
  readonly onClose: () => void;
};

const openMs = 120_000;
const pageSize = 50;
const keys: Readonly<Record<string, Decision>> = { m: 'mask', d: 'drop', k: 'keep' };

export function ReviewDialog(props: ReviewDialogProps): ReactElement {
  const { title, count, choices, decided, onDecide, onClose } = props;
  const { t, format } = useTexts();
  const { findings, isWhole, failure, place, move } = useFindings(props);
  const finding = findings[place];
  const ofOne = (choice: Choice): Choice =>
    choice.id === 'drop' ? { ...choice, label: t('importing.review.drop') } : choice;
  // A layout effect attaches the key handler before painting, so a finding can be decided as soon as it is visible.
  useLayoutEffect(() => {
    const timer = window.setTimeout(onClose, openMs);
    const onKey = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.altKey || event.metaKey) return;
      const decision = keys[event.key.toLowerCase()];
      if (event.key === 'ArrowDown') move(1);
      else if (event.key === 'ArrowUp') move(-1);
      else if (decision !== undefined && finding !== undefined) {
        onDecide(finding.id, decision);
        move(1);
      } else return;
      event.preventDefault();
      event.stopPropagation();
    };
    // The listener uses the capture phase, because the focused element would stop key events from bubbling.
    window.addEventListener('keydown', onKey, true);
    return () => {
      window.clearTimeout(timer);
      window.removeEventListener('keydown', onKey, true);
    };
  });
  return (
    <Dialog
      size="lg"
      title={title}
      onClose={onClose}
      actions={
        <>
          <Button
            onPress={() => move(-1)}
            blockedReason={place === 0 ? t('importing.review.first') : undefined}
            reasonPlacement="hidden"
          >
            {t('importing.review.previous')}
          </Button>
          <Button
            onPress={() => move(1)}
            blockedReason={isWhole && place >= findings.length - 1 ? t('importing.review.last') : undefined}
            reasonPlacement="hidden"
          >
            {t('importing.review.next')}
          </Button>
          <Button variant="primary" onPress={onClose}>
            {t('importing.review.done')}
          </Button>
        </>
      }
    >
      <div className="stack loose">
        <p className="t2 sm">{t('importing.review.help')}</p>
        {failure === null ? null : <Note tone="danger">{detailOf(failure)}</Note>}
        {finding === undefined ? (
          failure !== null ? null : isWhole ? (
            <p>{t('importing.review.none')}</p>
          ) : (
            <Skeleton lines={3} />
          )
        ) : (
          <>
            <Words
              finding={finding}
              place={t('importing.review.place', { number: format.count(place + 1), all: format.count(count) })}
            />
            <SegmentedControl
              label={t('importing.review.decision')}
              value={decided[finding.id] ?? 'class'}
              onChange={(decision) => onDecide(finding.id, decision === 'class' ? null : decision)}
              options={[{ id: 'class' as const, label: t('importing.review.asKind') }, ...choices.map(ofOne)]}
            />
          </>
        )}
        <p className="t2 xs">{t('importing.review.keys')}</p>
      </div>
    </Dialog>
  );
}

/** Loads the findings in pages, fetching the next page when the user reaches the last one loaded. */
function useFindings({ id, kind }: ReviewDialogProps) {
  const [findings, setFindings] = useState<readonly Finding[]>([]);
  const [isWhole, setWhole] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const [place, setPlace] = useState(0);
  const isWanted = !isWhole && failure === null && place >= findings.length - 1;
  const last = findings.at(-1)?.id ?? null;
  useEffect(() => {
    if (!isWanted) return undefined;
    let isShown = true;
    api.imports.findings({ id, class: kind, after: last, most: pageSize }).then(
      (page) => {
        if (!isShown) return;
        setFindings((known) => [...known, ...page.findings]);
        setWhole(!page.hasMore);
      },
      (error: unknown) => (isShown ? setFailure(failureOf(error)) : undefined),
    );
    return () => {
      isShown = false;
    };
  }, [id, kind, last, isWanted]);
  const move = (by: 1 | -1): void =>
    setPlace((known) => Math.max(0, Math.min(known + by, Math.max(findings.length - 1, 0))));
  return { findings, isWhole, failure, place, move };
}

function Words({ finding, place }: { readonly finding: Finding; readonly place: string }): ReactElement {
  return (
    <section className="finding" aria-live="polite" aria-atomic>
      <h3 className="t2 sm">{place}</h3>
      <p>
        {finding.before}
        <mark>{finding.found}</mark>
        {finding.after}
      </p>
    </section>
  );
}
