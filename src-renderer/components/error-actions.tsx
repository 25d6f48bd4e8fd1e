// The "What you can do" list of an error panel: up to three actions, each labelled with who can take it.

import type { ReactElement } from 'react';
import '../styles/checks.css';
import { Button } from './button.tsx';
import type { IconName } from './icon.tsx';

export type ErrorAction = {
  readonly id: string;
  /** Who can take the action, such as "IT officer" or "Anyone". */
  readonly who: string;
  readonly title: string;
  readonly text?: string;
  readonly button?: {
    readonly label: string;
    readonly onPress: () => void;
    readonly icon?: IconName;
    readonly isPrimary?: boolean;
    readonly blockedReason?: string | undefined;
  };
};

export function ErrorActions({ actions }: { readonly actions: readonly ErrorAction[] }): ReactElement {
  return (
    <ul className="error-actions">
      {actions.map(({ id, who, title, text, button }) => (
        <li key={id}>
          <span className="tag who">{who}</span>
          <div className="grow">
            <b>{title}</b>
            {text === undefined ? null : <p className="t2">{text}</p>}
          </div>
          {button === undefined ? null : (
            <Button
              size="sm"
              variant={button.isPrimary === true ? 'primary' : 'secondary'}
              onPress={button.onPress}
              blockedReason={button.blockedReason}
              reasonPlacement="below"
              icon={button.icon}
            >
              {button.label}
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}
