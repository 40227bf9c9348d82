import { Card, Columns, Figure, LinkButton, PageHeader } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { describeMotion } from './motion';
import { Presence, SignedList, Votes, CountAndClause } from './outcome';
import { waitsForOthers, type Item, type Meeting } from './query';

/**
 * The page that shows one item of a meeting on a large screen, readable from the last row of the room. The result is at
 * the top, since people in front hide the bottom of the screen.
 */
export function showItemOnWall(visit: MemberVisit, meeting: Meeting, item: Item, itemNumber: number): PageContent {
  const { t, format, linkTo } = visit;
  const { id, title, startsAt, items } = meeting;
  // `standing` is the turnout while the vote is open.
  const { standing, result } = item;
  const count = result ?? standing;
  return {
    title,
    isForWall: true,
    body: (
      <>
        <PageHeader
          back={[linkTo('meetings', id), `${title}, ${format.day(startsAt)}`]}
          title={describeMotion(visit, item)}
          note={t('meeting.itemNumber', { place: itemNumber, all: items.length })}
          actions={
            itemNumber < items.length && (
              <LinkButton href={linkTo('meetings', id, `${itemNumber + 1}`)}>{t('meeting.nextItem')}</LinkButton>
            )
          }
        />
        <Card>
          {count && <Figure value={result ? t(`meeting.outcomes.${result.outcome}`) : t('meeting.voteOpen')} />}
          {result && <CountAndClause result={result} />}
          {!count && <p>{explainMissingCount(visit, meeting, item)}</p>}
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

function explainMissingCount({ t, format }: MemberVisit, { isCancelled, startsAt }: Meeting, item: Item): string {
  if (isCancelled) return t('meeting.cancelled');
  if (waitsForOthers(item)) return t('meeting.countAwaitingOthers');
  return t('meeting.voteBegins', { day: format.day(startsAt), time: format.time(startsAt) });
}
