// Shows how the patients' consent is read from a file, with its counts, and lets the steward confirm or change that. A changed reading is
// counted again before it can be confirmed.

import { type ReactElement, useState } from 'react';
import {
  type ConsentAnswer,
  type ConsentFindings,
  awaitsSteward,
  confirmationOf,
  consentReadingWords,
  draftOf,
  readingFacts,
  sayReadingDoubts,
  sayReadingResult,
} from '../../../src-main/contract/consent-reading.ts';
import { Button } from '../../components/button.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { ConsentEditor, type ConsentEditorProps } from './consent-editor.tsx';

type ConsentReadingProps = ConsentEditorProps & {
  readonly isBusy: boolean;
  /** Reads the file with a confirmed answer, or counts a draft. `onChange` only reports an edit. */
  readonly onSubmit: (answer: ConsentAnswer) => void;
  /** False if `answer` has been edited since `findings` were counted. */
  readonly isCounted: boolean;
};

export function ConsentReading({ isBusy, isCounted, onSubmit, ...editor }: ConsentReadingProps): ReactElement {
  const { dataset, answer, findings } = editor;
  const words = consentReadingWords[useTexts().language];
  const [isOpened, setOpened] = useState(false);
  const isEditing = isOpened || answer.consent?.isDraft === true;
  const current = isCounted ? findings : undefined;
  const draft = draftOf(answer, current);
  const confirm = (shown: ConsentFindings): void => {
    setOpened(false);
    onSubmit(confirmationOf(answer, shown));
  };
  return (
    <div className="stack loose">
      {isEditing && <ConsentEditor {...editor} answer={draft} />}
      {current && <Findings dataset={dataset} findings={current} />}
      <div className="row wrap">
        {current && awaitsSteward(current) && (
          <Button variant="primary" isPending={isBusy} onPress={() => confirm(current)}>
            {current.doubts.length > 0 ? words.confirmDoubts : words.confirm}
          </Button>
        )}
        {isEditing && !current && (
          <Button variant="primary" isPending={isBusy} onPress={() => onSubmit(draft)}>
            {words.recount}
          </Button>
        )}
        {!isEditing && <Button onPress={() => setOpened(true)}>{findings ? words.change : words.open}</Button>}
      </div>
    </div>
  );
}

function Findings({
  dataset,
  findings,
}: {
  readonly dataset: string;
  readonly findings: ConsentFindings;
}): ReactElement {
  const { language } = useTexts();
  return (
    <>
      <KeyValues items={readingFacts(findings, dataset, language)} />
      <p role="status">{sayReadingResult(findings, language).join(' ')}</p>
      {sayReadingDoubts(findings, language).map((doubt) => (
        <Note key={doubt} tone="caution" title={doubt} isAlert />
      ))}
    </>
  );
}
