// The one form between choosing a file and labelling it. It asks what the user is looking for, shows the suggested columns, and starts an
// ordinary import with these answers.

import { useState, type ReactElement } from 'react';
import { answerProblem, typedLabels } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Form } from '../../components/form.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { OwnSource } from '../test-run/test-run-store.ts';
import { useProblemMessages } from './problem-messages.ts';
import { useStartForm } from './use-start-form.tsx';
import './import.css';

export function QuickStartForm(source: Pick<OwnSource, 'view' | 'ticket' | 'reading' | 'readingChoice'>): ReactElement {
  const { t } = useTexts();
  const problemWords = useProblemMessages();
  const form = useStartForm(source, t('labelling.start'));
  const [description, setDescription] = useState('');
  const [labelLine, setLabelLine] = useState<string>(t('labelling.source.usual'));
  const labels = typedLabels(labelLine);
  const wrongLabels = answerProblem('classification', false, { question: '', labels, proposes: true });
  const errors = {
    description: description.trim() === '' ? t('trial.quick.noDescription') : undefined,
    labels:
      wrongLabels === null
        ? undefined
        : problemWords({ step: 'fields', code: wrongLabels[0], args: wrongLabels[1] ?? {}, isBlocking: true }),
  };
  const shown: Partial<typeof errors> = form.isAsked ? errors : {};
  const ownAnswers = () => (Object.values(errors).some(Boolean) ? null : { description, labels });
  return (
    <Card label={t('labelling.start')}>
      <Form className="stack loose" onSubmit={() => void form.start(ownAnswers)}>
        <TextField
          label={t('trial.quick.description')}
          help={t('trial.quick.descriptionHelp')}
          autoFocus
          value={description}
          maxLength={300}
          onChange={setDescription}
          error={shown.description}
        />
        <div className="field-pair">
          <TextField
            label={t('labelling.source.labels')}
            value={labelLine}
            maxLength={2000}
            onChange={setLabelLine}
            error={shown.labels}
          />
          {form.nameField}
        </div>
        {source.readingChoice}
        {form.columnFields}
        {form.foot}
      </Form>
    </Card>
  );
}
