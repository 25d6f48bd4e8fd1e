// Draws a round's timeline: lanes, bars, ticks and the "now" marker. Screen readers see it as one focusable image.

import type { ReactElement } from 'react';
import { useTexts } from '../../i18n/use-texts.ts';
import { classNames } from '../class-names.ts';
import { placeRest, placeSegments, timelineScale } from './timeline-scale.ts';
import type { TimelineData, TimelineRow, TimelineScale } from './timeline-scale.ts';

type TimelineLanesProps = { readonly data: TimelineData; readonly summary: string };

/** A bar narrower than this fraction of the lane has no room for text. */
const wordShare = 0.1;

const percent = (share: number): string => `${(share * 100).toFixed(3)}%`;

export function TimelineLanes({ data, summary }: TimelineLanesProps): ReactElement {
  const { t, format } = useTexts();
  const scale = timelineScale(data);
  const { nowMs, startedAtMs, rows } = data;
  const now = scale.share(nowMs);
  return (
    <div className="timeline" role="img" aria-label={summary} tabIndex={0}>
      <div className="lanes">
        <div className="scale">
          {scale.ticks.map(({ ms, share }) => (
            <i key={ms} style={{ insetInlineStart: percent(share) }} />
          ))}
        </div>
        {rows.map((row) => (
          <Lane key={row.id} row={row} data={data} scale={scale} />
        ))}
        <div className="marks">
          <i style={{ insetInlineStart: percent(now) }} />
        </div>
      </div>
      <div className="ticks">
        {scale.ticks.map(({ ms, share, isLabelled }) =>
          isLabelled ? (
            <span key={ms} style={{ insetInlineStart: percent(share) }}>
              {format.duration(ms)}
            </span>
          ) : null,
        )}
        <span className="now" style={{ insetInlineStart: percent(now) }}>
          {t('components.timeline.now', { time: format.duration(nowMs - startedAtMs) })}
        </span>
      </div>
    </div>
  );
}

function Lane(props: {
  readonly row: TimelineRow;
  readonly data: TimelineData;
  readonly scale: TimelineScale;
}): ReactElement {
  const { row, data, scale } = props;
  const { t, format } = useTexts();
  const rest = placeRest(data, scale, row);
  return (
    <div className="lane">
      <span className="name">{row.label}</span>
      <div className="bars">
        {placeSegments(data, scale, row).map(({ kind, from, size, durationMs }, index) => {
          const hasWords = kind === 'train' && size >= wordShare;
          return (
            <div
              key={`${kind} ${index}`}
              className={classNames('bar', kind, !hasWords && 'short')}
              style={{ insetInlineStart: percent(from), width: `calc(${percent(size)} - 1px)` }}
            >
              {hasWords ? (
                <span>
                  {t('components.timeline.segment', {
                    kind: t(`components.timeline.${kind}`),
                    time: format.duration(durationMs),
                  })}
                </span>
              ) : null}
            </div>
          );
        })}
        {rest === null ? null : (
          <div className="bar left" style={{ insetInlineStart: percent(rest.from), width: percent(rest.size) }}>
            <span>{t('components.timeline.stepsLeft', { count: row.stepsLeft ?? 0 })}</span>
          </div>
        )}
      </div>
    </div>
  );
}
