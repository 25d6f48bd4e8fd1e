// A bordered panel, the basic building block of every page. With a title, it is a labelled region.

import { useId, type ReactElement, type ReactNode } from 'react';
import '../styles/card.css';
import { classNames } from './class-names.ts';

export type CardProps = {
  readonly children: ReactNode;
  readonly title?: ReactNode;
  readonly tag?: ReactNode;
  /** Muted text shown after the title. */
  readonly help?: ReactNode;
  /** Content at the end of the header, such as a toggle or a link. */
  readonly end?: ReactNode;
  /** Footer content, shown below a divider. */
  readonly foot?: ReactNode;
  /** Use `none` for tables and strips that extend to the card's edges. */
  readonly padding?: 'normal' | 'none';
  /** The region's accessible name if there is no title. */
  readonly label?: string;
  readonly className?: string;
};

export function Card(props: CardProps): ReactElement {
  const { children, title, tag, help, end, foot, padding = 'normal' } = props;
  const titleId = useId();
  const name = title === undefined ? { 'aria-label': props.label } : { 'aria-labelledby': titleId };
  return (
    <section className={classNames('card', props.className)} {...name}>
      {title === undefined ? null : (
        <header>
          <h2 id={titleId}>{title}</h2>
          {tag}
          {help === undefined ? null : <span className="help">{help}</span>}
          {end === undefined ? null : <span className="end">{end}</span>}
        </header>
      )}
      <div className={classNames('body', padding === 'none' && 'none')}>{children}</div>
      {foot === undefined ? null : <footer>{foot}</footer>}
    </section>
  );
}
