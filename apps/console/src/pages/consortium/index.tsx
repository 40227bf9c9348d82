import { Badge, Card, LinkButton, Notice, Row } from '../../components';
import type { Page } from '../../page';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { mayEditTexts } from '../../parts/texts/editable';
import { Books } from './books';
import type { MeetingCallData } from './call.query';
import { addItems, AgendaRules, loadChoices, mayCallMeetings, mayChangeAgenda, MendItem } from './change-agenda';
import { EditQuestion, hasOpenQuestion } from './edit-question';
import { describeMotion } from './motion';
import { AfterCount, newVote } from './new-vote';
import { SignedList, Why } from './outcome';
import { meetingDocument, waitsForOthers, type Item, type Meeting } from './query';
import { FreeSeats, Steps } from './steps';
import { Ballot, Proxies } from './vote';
import { onWall } from './wall';
import { isAboveZero, subtract } from '../../parts/money/amounts';
import { withHeader } from '../../parts/page-content';

/**
 * `/meetings/…`: the items of a meeting, and the member's own votes. With the number of an item, that item on a large
 * screen.
 */
export const meeting: Page = async (visit, id, place, part) => {
  if (id === undefined) return undefined;
  const { t, format, linkTo, firm } = visit;
  const { node: found, proposals } = await visit.query(meetingDocument, { id, firm: firm?.id ?? null });
  if (found?.__typename !== 'Meeting' || !found.consortium) return undefined;
  const { title, startsAt, endsAt, items, consortium, isSecondCall, isCancelled, minutes } = found;
  if (place !== undefined) return partOfMeeting(visit, found, place, part);
  const choices = mayChangeAgenda(found) ? await loadChoices(visit, found) : undefined;
  const mayEdit = items.some((item) => hasOpenQuestion(found, item)) && (await mayEditTexts(visit, id));
  // The large screen starts with the first item that is not decided, or with the first of all.
  const current = Math.max(
    0,
    items.findIndex(({ result }) => !result),
  );
  return withHeader(
    {
      back: [linkTo('consortia', consortium.id), consortium.title],
      title,
      note: t('meeting.times', {
        day: format.day(startsAt),
        from: format.time(startsAt),
        until: format.end(endsAt, startsAt),
      }),
      badge: (isCancelled || isSecondCall) && (
        <Badge>{t(isCancelled ? 'meeting.cancelled' : 'meeting.secondCall')}</Badge>
      ),
      actions: (
        <>
          <LinkButton href={linkTo('meetings', id, `${current + 1}`)}>{t('meeting.showOnWall')}</LinkButton>
          <LinkButton href={linkTo('print', 'minutes', id)} icon="print">
            {t('meeting.minutes')}
          </LinkButton>
          {minutes?.path && (
            <LinkButton href={minutes.path} icon="paper">
              {t('meeting.signedMinutes')}
            </LinkButton>
          )}
        </>
      ),
      isNarrow: true,
    },
    <>
      <Steps meeting={found} />
      <FreeSeats meeting={found} />
      {items.map((item, index) => (
        <AgendaItem
          meeting={found}
          item={item}
          place={index + 1}
          proposals={proposals}
          mayEdit={mayEdit}
          choices={choices}
        />
      ))}
      {choices && !isSecondCall && (
        <Row>
          <LinkButton href={linkTo('meetings', id, 'add')}>{t('meeting.change.add')}</LinkButton>
        </Row>
      )}
      {choices && <AgendaRules meeting={found} />}
      {!choices && mayCallMeetings(found) && !isCancelled && <small>{t('meeting.final')}</small>}
      {firm && <Proxies meeting={found} firm={firm} />}
    </>,
  );
};

function partOfMeeting(visit: MemberVisit, found: Meeting, place: string, part: string | undefined) {
  if (place === 'add') return addItems(visit, found);
  const item = found.items[Number(place) - 1];
  return item && (part === 'again' ? newVote(visit, found, item) : onWall(visit, found, Number(place)));
}

interface OnAgendaProps {
  readonly meeting: Meeting;
  readonly item: Item;
  readonly place: number;
  readonly mayEdit: boolean;
  /** Set if the viewer can change the agenda. */
  readonly choices: MeetingCallData | undefined;
  readonly proposals: Parameters<typeof proposalsAbout>[1];
}

function AgendaItem({ meeting, item, place, proposals, mayEdit, choices }: OnAgendaProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo, firm } = visit;
  // `standing` is the presence while voting is open; before and after that, it is null.
  const { standing, result, ballots } = item;
  const voters = ballots.filter(({ hasVoted }) => hasVoted).map(({ enterprise }) => enterprise?.id);
  const notVoted = ballots.filter(({ hasVoted, proxy }) => !hasVoted && !(proxy && voters.includes(proxy.id)));
  return (
    <Card
      title={<span id={item.id}>{describeMotion(visit, item)}</span>}
      note={t('meeting.itemNumber', { place, all: meeting.items.length })}
      action={
        result ? (
          <Badge tone={result.outcome === 'PASSED' ? 'good' : undefined}>
            {t(`meeting.outcomes.${result.outcome}`)}
          </Badge>
        ) : (
          standing && <Badge tone="wait">{t('meeting.voteOpen')}</Badge>
        )
      }
    >
      {!result && !standing && ballots.length === 0 && !meeting.isCancelled && (
        <small>
          {t('meeting.voteBegins', { day: format.day(meeting.startsAt), time: format.time(meeting.startsAt) })}
        </small>
      )}
      {result && (
        <>
          <Why result={result} />
          <SignedList of={item} />
          <AfterCount meeting={meeting} item={item} place={place} />
        </>
      )}
      {standing && standing.present > 0 && (
        <p>
          {t('meeting.result.standing', {
            present: standing.present,
            electorate: standing.electorate,
            ...standing.quorum,
          })}
        </p>
      )}
      {item.motion.subject === 'GUARANTEE' && item.motion.enterprise && (
        <a href={linkTo('records', item.motion.enterprise.id)}>{t('record.lender.open')}</a>
      )}
      {item.motion.subject === 'APPROVE_EXCESS' && meeting.consortium && (
        <a href={`${linkTo('consortia', meeting.consortium.id)}#excesses`}>{t('consortium.excess.see')}</a>
      )}
      {!result && <Accounts meeting={meeting} item={item} />}
      {waitsForOthers(item) && <p>{t('meeting.countAwaitingOthers')}</p>}
      {firm && <Ballot meeting={meeting} item={item} firm={firm} />}
      {mayEdit && hasOpenQuestion(meeting, item) && <EditQuestion meeting={meeting} item={item} />}
      {choices && <MendItem meeting={meeting} item={item} choices={choices} />}
      {/* The tellers' count waits for a second person. */}
      {item.reportId && (
        <>
          <Notice tone="wait">{t('meeting.countAwaitingApproval')}</Notice>
          <ProposalsToDecide
            all={proposalsAbout(meeting.consortium!.id, proposals).filter(
              ({ id }) => id === `proposal_${item.reportId!}`,
            )}
          />
        </>
      )}
      {/* If tellers count the votes in the room, nobody votes here. */}
      {standing && !meeting.byTellers && notVoted.length > 0 && (
        <details>
          <summary>{t('meeting.notVotedCount', { count: notVoted.length })}</summary>
          <p>{format.list(notVoted.map(({ enterprise }) => format.name(enterprise)))}</p>
        </details>
      )}
    </Card>
  );
}

/** Those who vote on the accounts or on a payout see the books, and are warned of net assets above them. */
function Accounts({ meeting, item: { motion } }: Pick<OnAgendaProps, 'meeting' | 'item'>) {
  const { t } = useMemberVisit();
  const { books } = meeting.consortium!;
  if (!books || (motion.subject !== 'APPROVE_ACCOUNTS' && motion.subject !== 'PAY_OUT')) return null;
  return (
    <>
      <b>{t('consortium.books.title')}</b>
      <Books of={books} />
      {isAboveZero(subtract(motion.amount!, motion.subject === 'PAY_OUT' ? books.surplus : books.netAssets)) && (
        <Notice tone="bad">{t('meeting.aboveBooks')}</Notice>
      )}
    </>
  );
}
