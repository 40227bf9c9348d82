import { Card, Columns, Figure, LinkButton, PageHeader } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { describeMotion } from './motion';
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
  const count = result ?? standing;
  const whyNoCount = isCancelled
    ? t('meeting.cancelled')
    : waitsForOthers(item)
      ? t('meeting.countAwaitingOthers')
      : t('meeting.voteBegins', { day: format.day(startsAt), time: format.time(startsAt) });
  return {
    title,
    isForWall: true,
    body: (
      <>
        <PageHeader
          back={[linkTo('meetings', id), `${title}, ${format.day(startsAt)}`]}
          title={describeMotion(visit, item)}
          note={t('meeting.itemNumber', { place, all: items.length })}
          actions={
            place < items.length && (
              <LinkButton href={linkTo('meetings', id, `${place + 1}`)}>{t('meeting.nextItem')}</LinkButton>
            )
          }
        />
        <Card>
          {count && <Figure value={result ? t(`meeting.outcomes.${result.outcome}`) : t('meeting.voteOpen')} />}
          {result && <Why result={result} />}
          {!count && <p>{whyNoCount}</p>}
        </Card>
        <Columns>
          {count?.present ? <Presence of={count} /> : null}
          {result && result.outcome !== 'NO_QUORUM' && <Votes result={result} />}
        </Columns>
        {result && <SignedList of={item} />}
      </>
    ),
  };
}
