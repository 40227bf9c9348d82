// A counted vote is final, so a wrong count is mended by a new vote on the same motion.
import { Card, Form, MenuLink } from '../../components';
import type { PageContent } from '../../frame';
import { withHeader } from '../../parts/page-content';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { MeetingTimes } from './call';
import { loadChoices, mayCallMeetings } from './change-agenda';
import { FilledMotion } from './filled-motion';
import { describeMotion } from './motion';
import type { Item, Meeting } from './query';

/**
 * Whether the motion can be put to a new vote. A motion that passed has been carried out, so a second "yes" would carry
 * it out twice and a "no" would not undo it. A resolution is the exception, because it is only a text.
 */
function canBeVotedAgain({ motion: { subject }, result }: Item): boolean {
  if (!result || subject === 'APPROVE_EXCESS') return false;
  if (result.outcome === 'PASSED') return subject === 'RESOLUTION';
  return ['REJECTED', 'OUTVOTED', 'TIED'].includes(result.outcome);
}

interface NewVoteLinkProps {
  readonly meeting: Meeting;
  readonly item: Item;
  /** The number of the item on the agenda, counted from 1. */
  readonly place: number;
}

/** The entry of an item's menu that puts its motion to a new vote. */
export function NewVoteLink({ meeting, item, place }: NewVoteLinkProps) {
  const { t, linkTo } = useMemberVisit();
  if (!mayCallMeetings(meeting) || !canBeVotedAgain(item)) return null;
  return <MenuLink href={linkTo('meetings', meeting.id, `${place}`, 'again')} label={t('meeting.newVote.title')} />;
}

/** Tells people who may call meetings how to mend a count that has taken effect. */
export function AfterCount({ meeting, item }: Omit<NewVoteLinkProps, 'place'>) {
  const { t, linkTo } = useMemberVisit();
  if (!mayCallMeetings(meeting) || !meeting.consortium || canBeVotedAgain(item)) return null;
  // Only a count by tellers in the room can be wrong. If it let the motion pass, another motion has to undo that.
  const hasPassedByTellersCount = item.result?.outcome === 'PASSED' && meeting.byTellers;
  if (!hasPassedByTellersCount) return null;
  return (
    <small>
      {t('meeting.newVote.carriedOut')}{' '}
      <a href={linkTo('consortia', meeting.consortium.id, 'call')}>{t('meeting.call.title')}</a>
    </small>
  );
}

/** `/meetings/…/3/again`: calls a meeting with this motion. An election is repeated with all its candidates. */
export async function newVote(visit: MemberVisit, meeting: Meeting, item: Item): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const { consortium } = meeting;
  if (!consortium || !mayCallMeetings(meeting) || !canBeVotedAgain(item)) return undefined;
  const choices = await loadChoices(visit, meeting);
  const { office } = item.motion;
  const isElection = Boolean(office);
  const items = isElection ? meeting.items.filter(({ motion }) => motion.office === office) : [item];
  const back = linkTo('meetings', meeting.id);
  return withHeader(
    { back: [back, meeting.title], title: t('meeting.newVote.title'), note: t('meeting.newVote.help'), isNarrow: true },
    <Form
      mutation="callMeeting"
      values={{ consortiumId: consortium.id }}
      then={linkTo('meetings', '{id}')}
      cancel={back}
      submit={t('meeting.call.submit')}
    >
      {items.map((repeatedItem, place) => (
        <Card title={describeMotion(visit, repeatedItem)}>
          <FilledMotion motion={repeatedItem.motion} row={`agenda.${place}.`} of={choices} />
        </Card>
      ))}
      <Card>
        <MeetingTimes of={consortium} byTellers={Boolean(meeting.byTellers)} />
      </Card>
    </Form>,
  );
}
