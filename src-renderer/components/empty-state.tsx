// Shown in place of an empty list. It explains what will appear there and how to get started.

import type { ReactElement, ReactNode } from 'react';
import '../styles/card.css';
import { Icon, type IconName } from './icon.tsx';

type EmptyStateProps = {
  readonly title: string;
  readonly icon?: IconName;
  readonly children?: ReactNode;
  readonly actions?: ReactNode;
};

export function EmptyState({ title, icon = 'arch', children, actions }: EmptyStateProps): ReactElement {
  return (
    <div className="empty-state">
      <span className="arch">
        <Icon name={icon} size={20} />
      </span>
      <h2>{title}</h2>
      {children === undefined ? null : <div className="text">{children}</div>}
      {actions === undefined ? null : <div className="actions">{actions}</div>}
    </div>
  );
}
