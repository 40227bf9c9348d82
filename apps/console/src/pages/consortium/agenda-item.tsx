// One item on the page of a meeting: its question, the state of its vote, and what the viewer can do about it.
import { orThrow } from '@jointly/kernel';
import { withQuery } from '../../address/with-query';
import { Badge, Card, Notice, Row, RowMenu } from '../../components';
import { isAboveZero, subtract } from '../../parts/money/amounts';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { useBooksTitle, Books } from './books';
import type { MeetingCallData } from './call.query';
import { MendItem } from './change-agenda';
import { EditQuestion, hasOpenQuestion } from './edit-question';
import { describeMotion } from './motion';
import { AfterCount, NewVoteLink } from './new-vote';
import { SignedList, CountAndClause } from './outcome';
import { waitsForOthers, type Item, type MeetingWithConsortium } from './query';
import { Ballot } from './ballot';

interface ItemProps {
  readonly meeting: MeetingWithConsortium;
  readonly item: Item;
}

interface AgendaItemProps extends ItemProps {
  /** The number of the item on the agenda, counted from 1. */
  readonly place: number;
  /** Whether the viewer may edit the wording of questions. */
  readonly mayEdit: boolean;
  /** The members, suppliers and joint actions to choose from. They are set only if the viewer can change the agenda. */
  readonly choices: MeetingCallData | undefined;
}

export function AgendaItem(props: AgendaItemProps) {
  const { meeting, item, place } = props;
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  // `standing` has the attendance and the quorum while voting is open, and is null at other times. `reportId` is set
  // while a count by tellers, who count the votes in the room, waits for a second person's confirmation.
  const { standing, result, ballots, reportId } = item;
  const hasVotingBegun = Boolean(result ?? standing) || ballots.length > 0;
  const isUpcoming = !hasVotingBegun && !meeting.isCancelled;
  return (
    <Card
      title={<span id={item.id}>{describeMotion(visit, item)}</span>}
      note={t('meeting.itemNumber', { place, all: meeting.items.length })}
      action={
        <Row>
          {renderStatusBadge(visit, item)}
          <ItemMenu {...props} />
        </Row>
      }
    >
      {isUpcoming && (
        <small>
          {t('meeting.voteBegins', { day: format.day(meeting.startsAt), time: format.time(meeting.startsAt) })}
        </small>
      )}
      {result && (
        <>
          <CountAndClause result={result} />
          <SignedList of={item} />
          <AfterCount meeting={meeting} item={item} />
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
      <BackgroundLink meeting={meeting} item={item} />
      {!result && <Accounts meeting={meeting} item={item} />}
      {waitsForOthers(item) && <p>{t('meeting.countAwaitingOthers')}</p>}
      {firm && <Ballot meeting={meeting} item={item} firm={firm} />}
      {reportId && <Notice tone="wait">{t('meeting.countAwaitingApproval')}</Notice>}
      {/* If tellers count the votes in the room, nobody votes here. */}
      {standing && !meeting.byTellers && <MissingVotes ballots={ballots} />}
    </Card>
  );
}

const ItemMenu = ({ meeting, item, place, mayEdit, choices }: AgendaItemProps) => (
  <RowMenu about={describeMotion(useMemberVisit(), item)}>
    {mayEdit && hasOpenQuestion(meeting, item) && <EditQuestion meeting={meeting} item={item} />}
    {choices && <MendItem meeting={meeting} item={item} choices={choices} />}
    <NewVoteLink meeting={meeting} item={item} place={place} />
  </RowMenu>
);

function renderStatusBadge({ t }: MemberVisit, { result, standing }: Item) {
  if (result) {
    const tone = result.outcome === 'PASSED' ? 'good' : undefined;
    return <Badge tone={tone}>{t(`meeting.outcomes.${result.outcome}`)}</Badge>;
  }
  return standing && <Badge tone="wait">{t('meeting.voteOpen')}</Badge>;
}

/** Links to what voters need to know: the record of a member who asks for a guarantee, or the excess spending. */
function BackgroundLink({ meeting, item: { motion } }: ItemProps) {
  const { t, linkTo } = useMemberVisit();
  if (motion.subject === 'GUARANTEE' && motion.enterprise)
    return <a href={linkTo('records', motion.enterprise.id)}>{t('record.lender.open')}</a>;
  if (motion.subject !== 'APPROVE_EXCESS') return null;
  // A folded table is open if the address names one of its pages.
  const withOpenTable = withQuery(linkTo('consortia', meeting.consortium.id), { 'excesses.page': '1' });
  return <a href={`${withOpenTable}#excesses`}>{t('consortium.excess.see')}</a>;
}

/** Shows the books to those who vote on the accounts or on a payout, and warns if the motion names a higher amount. */
function Accounts({ meeting, item: { motion } }: ItemProps) {
  const { t } = useMemberVisit();
  const { books } = meeting.consortium;
  if (!books || (motion.subject !== 'APPROVE_ACCOUNTS' && motion.subject !== 'PAY_OUT')) return null;
  const amountInBooks = motion.subject === 'PAY_OUT' ? books.surplus : books.netAssets;
  const amountInMotion = orThrow(motion.amount, 'the amount of the motion');
  const exceedsBooks = isAboveZero(subtract(amountInMotion, amountInBooks));
  return (
    <>
      <b>{useBooksTitle(books)}</b>
      <Books of={books} />
      {exceedsBooks && <Notice tone="bad">{t('meeting.aboveBooks')}</Notice>}
    </>
  );
}

/** Lists the members that have not voted, neither themselves nor through their proxy. */
function MissingVotes({ ballots }: Pick<Item, 'ballots'>) {
  const { t, format } = useMemberVisit();
  const voterIds = ballots.filter(({ hasVoted }) => hasVoted).map(({ enterprise }) => enterprise?.id);
  const uncastBallots = ballots.filter(({ hasVoted, proxy }) => {
    const hasProxyVoted = proxy && voterIds.includes(proxy.id);
    return !hasVoted && !hasProxyVoted;
  });
  if (uncastBallots.length === 0) return null;
  return (
    <details>
      <summary>{t('meeting.notVotedCount', { count: uncastBallots.length })}</summary>
      <p>{format.list(uncastBallots.map(({ enterprise }) => format.name(enterprise)))}</p>
    </details>
  );
}
