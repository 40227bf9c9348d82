import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { questionOf } from './motion';
import { Presence, SignedList, Votes, Why } from './outcome';
import { waitsForOthers, type Meeting } from './query';

/**
 * One item for everybody in the room, readable from the last row. The result is at the top, since people in front hide
 * the bottom of the screen.
 */
export function onWall(
  visit: MemberVisit,
  { id, title, startsAt, items, isCancelled }: Meeting,
  place: number,
): PageContent {
  const { t, format, linkTo } = visit;
  const item = items[place - 1]!;
  // `standing` is the turnout while the vote is open.
  const { standing, result } = item;
  return {
    title,
    isForWall: true,
    body: (
      <>
        <header>
          <p class="ends small">
            <span>
              {title}, {format.day(startsAt)}
            </span>
            <span>{t('meeting.itemNumber', { place, all: items.length })}</span>
          </p>
          <h1>{questionOf(visit, item)}</h1>
        </header>
        <section class="result">
          <p class="big">
            <b>{result ? t(`meeting.outcomes.${result.outcome}`) : standing && t('meeting.voteOpen')}</b>
          </p>
          {result ? (
            <Why result={result} />
          ) : (
            !standing && (
              <p>
                {isCancelled
                  ? t('meeting.cancelled')
                  : waitsForOthers(item)
                    ? t('meeting.countAwaitingOthers')
                    : t('meeting.voteBegins', { day: format.day(startsAt), time: format.time(startsAt) })}
              </p>
            )
          )}
        </section>
        <div class="two">
          {(result ?? standing)?.present ? <Presence of={(result ?? standing)!} /> : null}
          {result && result.outcome !== 'NO_QUORUM' && <Votes result={result} />}
        </div>
        <p class="ends small">
          <a href={linkTo('meetings', id)}>‹ {t('meeting.title')}</a>
          {result && result.abstained > 0 && (
            <span>
              {format.number(result.abstained)} {t('meeting.counts.abstained')}
            </span>
          )}
          {result && <SignedList of={item} />}
          {place < items.length && <a href={linkTo('meetings', id, `${place + 1}`)}>{t('meeting.nextItem')} ›</a>}
        </p>
      </>
    ),
  };
}
