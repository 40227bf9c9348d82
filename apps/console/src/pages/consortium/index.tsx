import { PageHeader } from '../../frame';
import type { Page } from '../../page';
import { useVisit, type Firm, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../decisions';
import { questionOf } from './motion';
import { SignedList, Why } from './outcome';
import { meetingDocument, waitsForOthers, type Item, type Meeting } from './query';
import { FreeSeats, Steps } from './steps';
import { Ballot, Proxies } from './vote';
import { onWall } from './wall';

/**
 * `/meetings/…`: the items of a meeting, and the member's own votes. With the number of an item, that item on a large
 * screen.
 */
export const meeting: Page = async (visit, id, place) => {
  if (id === undefined) return undefined;
  const { t, format, linkTo, firm } = visit;
  const { node: found, proposals } = await visit.query(meetingDocument, { id, firm: firm?.id ?? null });
  if (found?.__typename !== 'Meeting' || !found.consortium) return undefined;
  const { title, startsAt, endsAt, items, consortium, isSecondCall, isCancelled, minutes } = found;
  if (place !== undefined) return items[Number(place) - 1] && onWall(visit, found, Number(place));
  // The large screen starts with the first item that is not decided, or with the first of all.
  const current = Math.max(
    0,
    items.findIndex(({ result }) => !result),
  );
  return {
    title,
    body: (
      <>
        <PageHeader back={[linkTo('consortia', consortium.id), consortium.title]} title={title}>
          <p class="small">
            {t('meeting.times', {
              day: format.day(startsAt),
              from: format.time(startsAt),
              until: format.end(endsAt, startsAt),
            })}
            {isSecondCall && `. ${t('meeting.secondCall')}`}
            {isCancelled && `, ${t('meeting.cancelled')}`}
          </p>
        </PageHeader>
        <Steps visit={visit} meeting={found} />
        <FreeSeats visit={visit} meeting={found} />
        {items.map((item, index) => (
          <AgendaItem meeting={found} item={item} firm={firm} place={index + 1} proposals={proposals} />
        ))}
        {firm && (
          <section>
            <Proxies meeting={found} firm={firm} />
          </section>
        )}
        {minutes?.path && (
          <p>
            <a href={minutes.path}>{t('meeting.signedMinutes')}</a>
          </p>
        )}
        <section>
          <div class="line">
            <a class="button" href={linkTo('meetings', id, `${current + 1}`)}>
              {t('meeting.showOnWall')}
            </a>
            <a class="button" href={linkTo('print', 'minutes', id)}>
              {t('meeting.minutes')}
            </a>
          </div>
        </section>
      </>
    ),
  };
};

interface OnAgendaProps {
  readonly meeting: Meeting;
  readonly item: Item;
  /** The member that the viewer votes for. Absent for officers. */
  readonly firm: Firm | undefined;
  readonly place: number;
  readonly proposals: Parameters<typeof proposalsAbout>[1];
}

function AgendaItem({ meeting, item, firm, place, proposals }: OnAgendaProps) {
  const visit = useVisit();
  const { t, format } = visit;
  // `standing` is the presence while voting is open; before and after that, it is null.
  const { standing, result, ballots } = item;
  const notVoted = ballots.filter(({ choice, proxy }) => !choice && !proxy);
  return (
    <section>
      <p class="small">{t('meeting.itemNumber', { place, all: meeting.items.length })}</p>
      <h2 id={item.id}>{questionOf(visit, item)}</h2>
      {result && (
        <>
          <p>
            <b>{t(`meeting.outcomes.${result.outcome}`)}</b>
          </p>
          <Why result={result} />
          <SignedList of={item} />
        </>
      )}
      {standing && standing.present > 0 && (
        <p>
          {format.number(standing.present)} {t('meeting.result.present', { all: format.number(standing.electorate) })},{' '}
          {t('meeting.result.quorum', { votes: format.number(standing.quorum.votes), clause: standing.quorum.clause })}.
        </p>
      )}
      {waitsForOthers(item) && <p>{t('meeting.countAwaitingOthers')}</p>}
      {firm && <Ballot meeting={meeting} item={item} firm={firm} />}
      {/* The tellers' count waits for a second person. */}
      {item.reportId && (
        <>
          <p>{t('meeting.countAwaitingApproval')}</p>
          <ProposalsToDecide
            visit={visit as MemberVisit}
            all={proposalsAbout(meeting.consortium!.id, proposals).filter(
              ({ id }) => id === `proposal_${item.reportId!}`,
            )}
          />
        </>
      )}
      {/* Officers see who has not voted. If tellers count the votes in the room, nobody votes here. */}
      {standing && !meeting.byTellers && !firm && notVoted.length > 0 && (
        <details>
          <summary>{t('meeting.notVotedCount', { count: notVoted.length })}</summary>
          <ul class="rows">
            {notVoted.map(({ enterprise }) => (
              <li>
                <a href={`../members/${enterprise?.id ?? ''}`}>{enterprise?.name ?? t('common.erasedName')}</a>
              </li>
            ))}
          </ul>
        </details>
      )}
    </section>
  );
}
