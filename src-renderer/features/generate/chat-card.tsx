// A chat with a trained model. The base model's response to each message appears beside the trained model's.

import { useState, type KeyboardEvent, type ReactElement } from 'react';
import { maxChatTurns, type TriedModel } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { TextArea } from '../../components/text-area.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useCaseProblem } from '../models/case-fields.tsx';
import { CheckedText } from '../models/checked-text.tsx';
import { FailureNote } from '../models/failure-text.tsx';
import { sides, useChat } from './use-chat.ts';
import './generate.css';

type ChatCardProps = { readonly tried: TriedModel; readonly blockedReason: string | undefined };

export function ChatCard({ tried, blockedReason }: ChatCardProps): ReactElement {
  const { t } = useTexts();
  const { turns, failure, isWriting, send, stop, clear } = useChat(tried);
  const [text, setText] = useState('');
  const label = t('generate.chat.message');
  const problem = useCaseProblem({ first: { label }, second: null }, { text, pair: '' });
  const reason = blockedReason ?? (turns.length > maxChatTurns ? t('generate.chat.tooLong') : problem);
  const submit = async (): Promise<void> => {
    if (reason !== undefined || isWriting) return;
    setText('');
    if (!(await send(text))) setText((since) => text + since);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing) return;
    event.preventDefault();
    void submit();
  };
  const restart = (
    <Button size="sm" onPress={clear}>
      {t('generate.chat.clear')}
    </Button>
  );
  return (
    <Card
      title={t('generate.chat.title')}
      help={t('generate.chat.help')}
      end={turns.length === 0 || isWriting ? undefined : restart}
    >
      <div className="stack loose">
        <div className="chat-log" role="log" aria-busy={isWriting}>
          {turns.map((turn, index) => (
            <div key={index} className="chat-turn">
              <div className="chat-message">
                <p>{turn.text}</p>
                {turn.read === turn.text ? null : (
                  <p className="xs t2">
                    {t('generate.chat.read')} {turn.read}
                  </p>
                )}
              </div>
              {sides.map((side) => {
                const { text: response, state, checked } = turn[side];
                return (
                  <article key={side} className={`chat-response ${side}`} aria-label={t(`generate.chat.${side}`)}>
                    <h3 className="xs t2">{t(`generate.chat.${side}`)}</h3>
                    <CheckedText
                      text={response === '' && state === 'done' ? t('models.trying.nothingWritten') : response}
                      checked={checked}
                    />
                    {state === 'done' ? null : <span className="xs t2">{t(`generate.chat.${state}`)}</span>}
                  </article>
                );
              })}
            </div>
          ))}
        </div>
        {failure === null ? null : failure.code === 'data-invalid' ? (
          <Note tone="danger" isAlert>
            {t('generate.chat.tooLong')}
          </Note>
        ) : (
          <FailureNote failure={failure} />
        )}
        <div className="chat-input">
          <div onKeyDownCapture={onKey}>
            <TextArea label={label} rows={2} value={text} onChange={setText} />
          </div>
          {isWriting ? (
            <Button icon="stop" onPress={stop}>
              {t('generate.chat.stop')}
            </Button>
          ) : (
            <Button
              variant="primary"
              blockedReason={reason}
              reasonPlacement={text === '' ? 'hidden' : 'beside'}
              onPress={() => void submit()}
            >
              {t('generate.chat.send')}
            </Button>
          )}
        </div>
      </div>
    </Card>
  );
}
