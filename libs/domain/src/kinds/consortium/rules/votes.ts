// Counts votes by the rules that applied when the meeting began. A motion passes if enough votes are present (the
// quorum) and enough of the votes cast are in favour (the majority). In an election, each candidate has an item of
// their own on the agenda, and must also beat the other candidates for the office (the rivals).
import { sum, sumBy } from 'es-toolkit';
import { addTo, orThrow, type EnterpriseId, type Instant, type PersonId } from '@jointly/kernel';
import type { Office, Rule } from '../../../book-owner/schemas';
import { ruleOn } from '../../../book-owner/statutes';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { ConsortiumEvent, RecordedConsortiumEvent, Result, Count } from '../events';
import type { Choice, Outcome } from '../events/enums';
import type { Consortium, Item, Meeting } from '../state/consortium';
import { evolveConsortium } from '../state/evolve';
import { requireMotionField } from '../state/motion-field';
import { fewestThatReach, requireStatutesRule, ruleValue } from '../state/statutes';
import { decisionEvents, officerDismissedEvent } from './decisions';
import { motionRefusal } from './motions';

/** Returns the statutes and the members' votes as they were when the meeting began. */
const requireOpening = ({ opened }: Meeting) => orThrow(opened, 'the opening of the meeting');

/**
 * The members who can vote on an item, with their numbers of votes. The member that an item is about, and the seller of
 * shares in a transfer, can't vote on it and don't count for the quorum.
 */
export function findElectorate({ signatures }: Consortium, meeting: Meeting, { motion: { enterpriseId } }: Item) {
  const seller = enterpriseId && signatures.get(enterpriseId)?.sellerId;
  return requireOpening(meeting).electorate.filter((votes, id) => votes > 0 && id !== enterpriseId && id !== seller);
}

/** Returns the proxies that count. If a member holds more than the statutes allow, its latest proxies are void. */
function validProxies(meeting: Meeting) {
  const maxProxies = ruleValue(requireStatutesRule(requireOpening(meeting).statutes, 'PROXIES'));
  const proxiesPerHolder = new Map<EnterpriseId, number>();
  return meeting.proxies.filter((holder) => {
    addTo(proxiesPerHolder, holder, 1);
    return getOrThrow(proxiesPerHolder, holder) <= maxProxies;
  });
}

/** The members who can vote on an item, the vote of each, and the proxy who votes for a member that has not voted. */
export function listBallotsOnItem(consortium: Consortium, meeting: Meeting, item: Item) {
  const proxies = validProxies(meeting);
  return [...findElectorate(consortium, meeting, item)].map(([enterpriseId, votes]) => ({
    enterpriseId,
    votes,
    choice: item.ballots.get(enterpriseId),
    proxyId: proxies.get(enterpriseId),
  }));
}

/**
 * Returns the tellers' count or, without one, adds up the members' ballots. A member that has not voted counts with the
 * choice of its proxy.
 */
function tally(consortium: Consortium, meeting: Meeting, item: Item): Count {
  if (item.report) return item.report;
  const ballots = listBallotsOnItem(consortium, meeting, item).map(({ choice, proxyId, votes }) => {
    const choiceOfProxy = proxyId === undefined ? undefined : item.ballots.get(proxyId);
    return { choice: choice ?? choiceOfProxy, votes };
  });
  const votesWith = (wanted: Choice): number => sumBy(ballots, ({ choice, votes }) => (choice === wanted ? votes : 0));
  return { votesFor: votesWith('FOR'), votesAgainst: votesWith('AGAINST'), abstained: votesWith('ABSTAIN') };
}

/** Counts the votes on an item, and adds how many votes its quorum and its majority require. */
function countWithRequirements(consortium: Consortium, meeting: Meeting, item: Item): Omit<Result, 'outcome'> {
  const { statutes } = requireOpening(meeting);
  const { subject } = item.motion;
  const { votesFor, votesAgainst, abstained } = tally(consortium, meeting, item);
  const electorate = sum([...findElectorate(consortium, meeting, item).values()]);
  const votesCast = votesFor + votesAgainst;
  const quorum = requireStatutesRule(statutes, meeting.secondCallOf ? 'SECOND_QUORUM' : 'QUORUM', subject);
  const atLeastOneVote = 1;
  return {
    electorate,
    present: votesCast + abstained,
    votesFor,
    votesAgainst,
    abstained,
    quorum: requiredVotes(quorum, electorate, atLeastOneVote),
    majority: requiredMajority(meeting, item, votesCast),
  };
}

/** Returns the votes in favour that a motion needs: always more than half, even if the statutes ask for less. */
function requiredMajority(meeting: Meeting, { motion }: Item, votesCast: number): Result['majority'] {
  const rule = requireStatutesRule(requireOpening(meeting).statutes, 'MAJORITY', motion.subject);
  const moreThanHalf = Math.floor(votesCast / 2) + 1;
  return requiredVotes(rule, votesCast, moreThanHalf);
}

/** What is shown of a vote while it goes on: who is present, and how many votes it takes if nobody abstains. */
export function calculateTurnout(consortium: Consortium, meeting: Meeting, item: Item) {
  const { electorate, present, quorum } = countWithRequirements(consortium, meeting, item);
  return { electorate, present, quorum, majority: requiredMajority(meeting, item, present) };
}

/** The number of votes that reaches the rule's fraction of `whole`. It is never lower than `least`. */
const requiredVotes = (rule: Rule, whole: number, least: number): Result['quorum'] => ({
  value: rule.value,
  clause: rule.clause,
  votes: Math.max(least, fewestThatReach(whole, rule)),
});

function decideResult(consortium: Consortium, meeting: Meeting, item: Item, now: Instant): Result {
  const count = countWithRequirements(consortium, meeting, item);
  if (count.present < count.quorum.votes) return { outcome: 'NO_QUORUM', ...count };
  if (count.votesFor < count.majority.votes) return { outcome: 'REJECTED', ...count };
  // Nobody reads this refusal, so any time zone will do.
  const when = { now, timeZone: 'UTC' };
  const isImpossible =
    hasOtherOffice(consortium, meeting, item) || motionRefusal(consortium, item.motion, when) !== undefined;
  if (isImpossible) return { outcome: 'MOOT', ...count };
  return { outcome: outcomeAgainstRivals(consortium, meeting, item, count.votesFor), ...count };
}

/**
 * Whether this meeting has just elected the person to another office that has a single holder. Nobody can have two
 * offices, so a second election would leave that office empty.
 */
function wasElectedToOtherOffice({ items }: Meeting, { motion: election }: Item): boolean {
  if (election.subject !== 'ELECT') return false;
  return items.some(({ motion: { personId, office }, result }) => {
    const isOtherSingleOffice = office !== undefined && office !== election.office && office !== 'BOARD';
    return result?.outcome === 'PASSED' && personId === election.personId && isOtherSingleOffice;
  });
}

/** Whether a candidate for the board holds another office, for which this meeting elects no successor. */
function keepsOffice(consortium: Consortium, meeting: Meeting, { motion: { office, personId } }: Item): boolean {
  if (office !== 'BOARD' || personId === undefined) return false;
  const heldOffice = consortium.officers.get(personId)?.office;
  if (heldOffice === undefined || heldOffice === 'BOARD') return false;
  const hasSuccessor = meeting.items.some((item) => {
    const isSuccessorElection = item.motion.office === heldOffice && item.motion.personId !== personId;
    if (!isSuccessorElection || item.result) return false;
    // Tellers' counts are confirmed in any order, so the successor's count may still come.
    return meeting.byTellers || isElectable(countWithRequirements(consortium, meeting, item));
  });
  return !hasSuccessor;
}

const hasOtherOffice = (consortium: Consortium, meeting: Meeting, item: Item): boolean =>
  wasElectedToOtherOffice(meeting, item) || keepsOffice(consortium, meeting, item);

/** The other candidates for an office at a meeting, without those who have another office. */
function findRivals(consortium: Consortium, meeting: Meeting, { motion: election }: Item): Item[] {
  if (election.subject !== 'ELECT') return [];
  return [...meeting.items.values()].filter((item) => {
    const isRival = item.motion.office === election.office && item.motion.personId !== election.personId;
    return isRival && !hasOtherOffice(consortium, meeting, item);
  });
}

/** Decides a motion that has its majority. In an election, the free seats go to the candidates with the most votes. */
function outcomeAgainstRivals(consortium: Consortium, meeting: Meeting, item: Item, votesFor: number): Outcome {
  if (item.motion.subject !== 'ELECT') return 'PASSED';
  const hasMoreVotes = (rival: Count) => rival.votesFor > votesFor;
  const hasAtLeastAsManyVotes = (rival: Count) => rival.votesFor >= votesFor;
  if (rivalsFillAllSeats(consortium, meeting, item, hasMoreVotes)) return 'OUTVOTED';
  if (rivalsFillAllSeats(consortium, meeting, item, hasAtLeastAsManyVotes)) return 'TIED';
  return 'PASSED';
}

/** Whether all free seats go to other candidates that have enough votes and for which `isAhead` is true. */
function rivalsFillAllSeats(
  consortium: Consortium,
  meeting: Meeting,
  item: Item,
  isAhead: (rival: Count) => boolean,
): boolean {
  const rivals = findRivals(consortium, meeting, item);
  const candidates = new Set([item, ...rivals].map(({ motion }) => motion.personId));
  const rivalCounts = rivals.map((rival) => rival.result ?? countWithRequirements(consortium, meeting, rival));
  const rivalsAhead = rivalCounts.filter(isElectable).filter(isAhead);
  const office = requireMotionField(item.motion, 'office');
  return rivalsAhead.length >= freeSeats(consortium, office, candidates);
}

/** Dismisses a member of the board who was not elected again, if rivals have enough votes to fill all seats. */
function boardDismissalEvents(consortium: Consortium, meeting: Meeting, item: Item): ConsortiumEvent[] {
  const { office, personId } = item.motion;
  if (office !== 'BOARD' || personId === undefined) return [];
  const isOnBoard = consortium.officers.get(personId)?.office === 'BOARD';
  const everyRivalIsAhead = () => true;
  const losesSeat = isOnBoard && rivalsFillAllSeats(consortium, meeting, item, everyRivalIsAhead);
  return losesSeat ? [officerDismissedEvent(consortium, personId)] : [];
}

const isElectable = ({ present, quorum, votesFor, majority }: Omit<Result, 'outcome'>): boolean =>
  present >= quorum.votes && votesFor >= majority.votes;

/** Counts the seats that an election can fill: the vacant seats, and the seats that the candidates hold themselves. */
export function freeSeats(
  consortium: Consortium,
  office: Office,
  candidates: ReadonlySet<PersonId | undefined>,
): number {
  // Each other office has one holder, whom the next election replaces.
  if (office !== 'BOARD') return 1;
  const seats = ruleOn(consortium, 'BOARD_SEATS');
  const seatsTaken = consortium.officers.count((officer, id) => officer.office === office && !candidates.has(id));
  return seats ? ruleValue(seats) - seatsTaken : Infinity;
}

/** The events at the end of a vote: the result and, if the motion passed, its effects. */
export function voteEndedEvents(
  consortium: Consortium,
  meetingId: string,
  itemId: string,
  now: Instant,
): ConsortiumEvent[] {
  const { consortiumId, meetings } = consortium;
  const meeting = getOrThrow(meetings, meetingId);
  const item = getOrThrow(meeting.items, itemId);
  const { motion, report } = item;
  const result = decideResult(consortium, meeting, item, now);
  // With a `reportId`, `VotesCounted` also confirms the tellers' count. `ReportConfirmed` may have done so already.
  const confirmedReport = report && !report.isConfirmed && { reportId: report.reportId };
  const ids = { consortiumId, meetingId, itemId, ...confirmedReport };
  const votesCounted: ConsortiumEvent = { type: 'VotesCounted', data: { ...ids, ...result } };
  if (result.outcome === 'PASSED')
    return [votesCounted, ...decisionEvents(consortium, { decisionId: itemId, by: 'MEETING', motion }, now)];
  if (result.outcome === 'TIED') return [votesCounted];
  return [votesCounted, ...boardDismissalEvents(consortium, meeting, item)];
}

/**
 * Returns the outcome that confirming the tellers' count of an item would have. It is 'ENOUGH_VOTES' if the item has
 * its majority but still depends on other items, as a candidate depends on the counts of the rivals.
 */
export function outcomeOfCount(consortium: Consortium, meeting: Meeting, item: Item, now: Instant) {
  const { outcome } = item.result ?? decideResult(consortium, meeting, item, now);
  if (item.result || outcome === 'NO_QUORUM' || outcome === 'REJECTED') return outcome;
  const group = findDecisionGroup(item);
  const relatedItems = meeting.items.filter(
    (candidate) => group && findDecisionGroup(candidate) === group && candidate !== item,
  );
  const isElection = item.motion.office !== undefined;
  const isSettled = isElection ? relatedItems.every(isCounted) : relatedItems.isEmpty();
  return isSettled ? outcome : 'ENOUGH_VOTES';
}

/** Whether an item's count is final. Its result may still wait for the counts of other candidates. */
export const isCounted = ({ report, result }: Item): boolean => result !== undefined || report?.isConfirmed === true;

/**
 * Names the group of items that this item is decided with, if it has one. All candidates for an office are one group,
 * because their votes are compared. The accounts and a payout are one group, because a payout depends on the accounts.
 */
function findDecisionGroup({ motion: { office, subject } }: Item): Office | 'ACCOUNTS_AND_PAYOUT' | undefined {
  if (office) return office;
  return subject === 'APPROVE_ACCOUNTS' || subject === 'PAY_OUT' ? 'ACCOUNTS_AND_PAYOUT' : undefined;
}

/**
 * The events when another person confirms the tellers' count of an item. The items of a group are decided together, in
 * the order of the agenda, once the last of their counts is confirmed.
 */
export function countConfirmedEvents(
  consortium: Consortium,
  confirmed: RecordedConsortiumEvent<'ReportConfirmed'>['data'],
  now: Instant,
): ConsortiumEvent[] {
  const { meetingId, itemId } = confirmed;
  const { items } = getOrThrow(consortium.meetings, meetingId);
  const group = findDecisionGroup(getOrThrow(items, itemId));
  const relatedItems = items.filter((item, id) => group && findDecisionGroup(item) === group && id !== itemId);
  if (!relatedItems.every(isCounted)) return [{ type: 'ReportConfirmed', data: confirmed }];
  const undecidedItems = items.filter(({ result }, id) => id === itemId || (relatedItems.has(id) && !result));
  return countInOrder(consortium, meetingId, undecidedItems.keys(), now);
}

/** The events that decide these items of a meeting, one after another. */
export function countInOrder(
  consortium: Consortium,
  meetingId: string,
  itemIds: Iterable<string>,
  now: Instant,
): ConsortiumEvent[] {
  let latestState = consortium;
  const events: ConsortiumEvent[] = [];
  for (const id of itemIds) {
    // Ballots are not counted once the consortium has ended. A tellers' count still needs its confirmation.
    const hasEnded = latestState.status === 'DISSOLVED' || latestState.status === 'ABANDONED';
    if (hasEnded && !getOrThrow(consortium.meetings, meetingId).byTellers) break;
    for (const event of voteEndedEvents(latestState, meetingId, id, now)) {
      events.push(event);
      // The next item is decided on the new state. The event has no metadata yet, and its fold needs none.
      latestState = evolveConsortium(latestState, event as RecordedConsortiumEvent);
    }
  }
  return events;
}
