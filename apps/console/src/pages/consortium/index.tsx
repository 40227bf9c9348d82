// The page of a consortium's meeting. The page of the consortium itself is in `consortium.tsx`.
import { Badge, LinkButton, MenuLink, Row } from '../../components';
import type { Page } from '../../page';
import { ProposalsToDecide } from '../../parts/approvals/decisions';
import { ShareRequest } from '../../parts/notifications/share';
import { withHeader } from '../../parts/page-content';
import { mayEditTexts } from '../../parts/texts/editable';
import { useVisit, type MemberVisit } from '../../visit';
import { AgendaItem } from './agenda-item';
import { BallotPaper } from './ballot';
import { addItems, AgendaRules, loadChoices, mayCallMeetings, mayChangeAgenda } from './change-agenda';
import { hasOpenQuestion } from './edit-question';
import { newVote } from './new-vote';
import { meetingDocument, type Meeting, type MeetingWithConsortium } from './query';
import { FreeSeats, Steps } from './steps';
import { Proxies } from './proxies';
import { showItemOnWall } from './wall';

/** `/meetings/<id>`: the items of a meeting, and the member's own votes. */
export const meeting: Page = async (visit, id, subpage, action) => {
  if (id === undefined) return undefined;
  const { t, linkTo, firm } = visit;
  const { node, proposals } = await visit.query(meetingDocument, { id, firm: firm?.id ?? null });
  if (node?.__typename !== 'Meeting' || !node.consortium) return undefined;
  const shownMeeting: MeetingWithConsortium = { ...node, consortium: node.consortium };
  if (subpage !== undefined) return showSubpage(visit, shownMeeting, subpage, action);

  const { items, isSecondCall, isCancelled } = shownMeeting;
  const canChangeAgenda = mayChangeAgenda(shownMeeting);
  // `choices` has the members, suppliers and joint actions that a motion can name.
  const choices = canChangeAgenda ? await loadChoices(visit, shownMeeting) : undefined;
  const mayEdit = items.some((item) => hasOpenQuestion(shownMeeting, item)) && (await mayEditTexts(visit, id));
  const isAgendaFinal = !canChangeAgenda && mayCallMeetings(shownMeeting) && !isCancelled;
  const countsToConfirm = items.flatMap(
    ({ reportId }) => proposals?.find((proposal) => proposal.id === `proposal_${reportId}`) ?? [],
  );
  return withHeader(
    buildHeader(visit, id, shownMeeting),
    <>
      <ProposalsToDecide all={countsToConfirm} />
      <Steps meeting={shownMeeting} />
      <FreeSeats meeting={shownMeeting} />
      {firm && <Proxies meeting={shownMeeting} firm={firm} />}
      {mayStillEndEarly(shownMeeting) && <small>{t('meeting.canEndEarly')}</small>}
      {isAgendaFinal && <small>{t('meeting.final')}</small>}
      <BallotPaper meeting={shownMeeting}>
        {items.map((item, index) => (
          <AgendaItem meeting={shownMeeting} item={item} place={index + 1} mayEdit={mayEdit} choices={choices} />
        ))}
      </BallotPaper>
      {canChangeAgenda && !isSecondCall && (
        <Row>
          <LinkButton href={linkTo('meetings', id, 'add')}>{t('meeting.change.add')}</LinkButton>
        </Row>
      )}
      {canChangeAgenda && <AgendaRules meeting={shownMeeting} />}
    </>,
  );
};

/** Shares the invitation, and then the call to vote. */
function ShareMeeting({ meeting: { title, startsAt, endsAt, isCancelled, items } }: { readonly meeting: Meeting }) {
  const { now } = useVisit().format;
  if (isCancelled || endsAt <= now || items.every(({ result }) => result)) return null;
  if (now < startsAt) return <ShareRequest command="giveProxy" title={title} dueAt={startsAt} />;
  return <ShareRequest command="castBallot" title={title} dueAt={endsAt} />;
}

const mayStillEndEarly = ({ canEndEarly, byTellers, items }: Meeting): boolean =>
  Boolean(canEndEarly) && !byTellers && items.some(({ result }) => !result);

/** `…/add` adds items to the agenda, `…/3` shows item 3 on a large screen, and `…/3/again` calls a new vote on it. */
function showSubpage(visit: MemberVisit, shownMeeting: Meeting, subpage: string, action: string | undefined) {
  if (subpage === 'add') return addItems(visit, shownMeeting);
  const itemNumber = Number(subpage);
  const item = shownMeeting.items[itemNumber - 1];
  if (!item) return undefined;
  return action === 'again'
    ? newVote(visit, shownMeeting, item)
    : showItemOnWall(visit, shownMeeting, item, itemNumber);
}

function buildHeader(
  { t, format, linkTo }: MemberVisit,
  id: string,
  shownMeeting: MeetingWithConsortium,
): Parameters<typeof withHeader>[0] {
  const { title, startsAt, endsAt, items, consortium, isSecondCall, isCancelled, minutes } = shownMeeting;
  // The large screen in the room starts with the first undecided item. If all are decided, it starts with item 1.
  const undecidedIndex = items.findIndex(({ result }) => !result);
  const firstItemNumber = undecidedIndex === -1 ? 1 : undecidedIndex + 1;
  return {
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
        {mayCallMeetings(shownMeeting) && <ShareMeeting meeting={shownMeeting} />}
        <MenuLink href={linkTo('meetings', id, `${firstItemNumber}`)} label={t('meeting.showOnWall')} />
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
  };
}
