import { maySend } from '../../api/mutations';
import { Hidden, Input, Notice, Row } from '../../components';
import { NextSteps } from '../../parts/tasks/next-steps';
import { MeetingTimes } from './call';
import { describeMotion } from './motion';
import type { MeetingWithConsortium } from './query';
import { useMemberVisit } from '../../visit';

interface StepsProps {
  readonly meeting: MeetingWithConsortium;
}

/**
 * The next steps for people who run a meeting. They enter the tellers' count of each item, and attach the signed
 * minutes. If an item had no quorum, they call the meeting a second time.
 */
export function Steps({ meeting }: StepsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { id, consortium, items, byTellers, minutes, isCancelled, isCalledAgain } = meeting;
  // An item has a `standing` while voting is open, and a `reportId` while the tellers' count waits for a second person.
  const uncountedItem = byTellers ? items.find(({ standing, reportId }) => standing && !reportId) : undefined;
  const hasBegun = items.some(({ standing, result }) => standing ?? result);
  const isDecided = items.every(({ result }) => result);
  const hasItemWithoutQuorum = items.some(({ result }) => result?.outcome === 'NO_QUORUM');
  const isTimeFor = {
    reportVotes: uncountedItem !== undefined,
    countVotes: meeting.isReadyToCount,
    recordMinutes: isDecided,
    callMeeting: isDecided && !isCalledAgain && hasItemWithoutQuorum,
    moveMeeting: !hasBegun && !isCancelled,
    cancelMeeting: !hasBegun && !isCancelled,
  };
  const keepPossible = (...steps: (keyof typeof isTimeFor)[]) =>
    steps.filter((step) => isTimeFor[step] && maySend(consortium, step));
  // Once the signed minutes are attached, no step is due. They can be replaced, and a second call remains possible.
  const hasMinutes = Boolean(minutes);
  const dueSteps = hasMinutes ? [] : keepPossible('reportVotes', 'countVotes', 'recordMinutes', 'callMeeting');
  const otherSteps = hasMinutes
    ? keepPossible('callMeeting', 'recordMinutes')
    : keepPossible('moveMeeting', 'cancelMeeting');
  const fields = {
    reportVotes: uncountedItem && (
      <>
        <b>{describeMotion(visit, uncountedItem)}</b>
        <Row>
          {(['votesFor', 'votesAgainst', 'abstained'] as const).map((name) => (
            <Input name={name} label={t(`meeting.counts.${name}`)} inputMode="numeric" size={4} />
          ))}
        </Row>
        <Input name="evidence" label={t('meeting.signedList')} />
      </>
    ),
    recordMinutes: <Input name="evidence" label={t('meeting.signedMinutes')} />,
    callMeeting: (
      <>
        <Hidden values={{ then: visit.linkTo('consortia', consortium.id) }} />
        <MeetingTimes of={consortium} />
      </>
    ),
    moveMeeting: (
      <>
        <Input name="title" label={t('meeting.call.name')} value={meeting.title} required />
        <Row>
          <Input name="startsAt" label={t('meeting.call.begins')} value={meeting.startsAt} />
          <Input name="endsAt" label={t('meeting.call.ends')} value={meeting.endsAt} />
        </Row>
      </>
    ),
    countVotes: null,
    cancelMeeting: null,
  };
  return (
    <NextSteps
      steps={dueSteps}
      also={otherSteps}
      textOf={(step, name) => t.optional(`meeting.again.${step}.${name}`)}
      // Every form sends all of these values. Each mutation uses only those that its input has.
      values={{ consortiumId: consortium.id, meetingId: id, secondCallOf: id, itemId: uncountedItem?.id ?? '' }}
      fieldsOf={(step) => fields[step]}
    />
  );
}

/**
 * Says that the board has free seats although this meeting elected it, and offers to call the next meeting. For
 * example, somebody was elected to the board, and became chair when the votes for the chair were counted later.
 */
export function FreeSeats({ meeting: { items, consortium } }: StepsProps) {
  const { t, linkTo } = useMemberVisit();
  const { id, rules, law, officers } = consortium;
  const hasElectedBoard = items.some(({ motion }) => motion.office === 'BOARD') && items.every(({ result }) => result);
  // `rules` are the statutes. The law applies where they have no rule.
  const seatsRule = [...rules, ...law].find(({ rule }) => rule === 'BOARD_SEATS');
  const boardMembers = officers.filter(({ office }) => office === 'BOARD');
  const freeSeats = Number(seatsRule?.value ?? 0) - boardMembers.length;
  if (!hasElectedBoard || freeSeats <= 0) return null;
  return (
    <Notice>
      {t('meeting.freeSeats', { count: freeSeats })}{' '}
      {maySend(consortium, 'callMeeting') && <a href={linkTo('consortia', id, 'call')}>{t('meeting.call.title')}</a>}
    </Notice>
  );
}
