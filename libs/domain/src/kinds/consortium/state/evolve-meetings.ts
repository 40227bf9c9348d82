// The folds of a consortium's meetings and votes.
import { Map, OrderedMap } from 'immutable';
import { ifSet, orThrow, type EnterpriseId, type EventOf } from '@jointly/kernel';
import type { FoldTable } from '../../../framework/fold-table';
import { updateOrThrow, getOrThrow } from '../../../framework/get-or-throw';
import type { TextEdited } from '../../../party-states/entry/events';
import type { Consortium, ConsortiumState, Item, ListedItem, Meeting } from './consortium';
import { withExcessesOnAgenda } from './excesses';

type MeetingEvent = EventOf<typeof import('../events/meeting')>;

const toAgenda = (items: readonly ListedItem[]): Meeting['items'] =>
  OrderedMap(items.map(({ itemId, motion }): [string, Item] => [itemId, { motion, ballots: Map() }]));

export const meetingFolds: FoldTable<ConsortiumState, MeetingEvent> = {
  MeetingCalled: (consortium, { data }) => {
    const { meetingId, title, startsAt, endsAt, byTellers = false, canEndEarly, secondCallOf, items } = data;
    const proxies = OrderedMap<EnterpriseId, EnterpriseId>();
    const meeting = {
      title,
      startsAt,
      endsAt,
      byTellers,
      ...ifSet({ canEndEarly, secondCallOf }),
      proxies,
      items: toAgenda(items),
    };
    // Excesses are expenses above the officers' limit. Those that wait go to this meeting if it is to approve them.
    return { ...withExcessesOnAgenda(consortium, data), meetings: consortium.meetings.set(meetingId, meeting) };
  },
  MeetingCancelled: (consortium, { data }) => ({
    ...consortium,
    meetings: consortium.meetings.delete(data.meetingId),
  }),
  MeetingMoved: (consortium, { data: { meetingId, title, startsAt, endsAt } }) =>
    withMeeting(consortium, meetingId, { title, startsAt, endsAt }),
  AgendaChanged: (consortium, { data: { meetingId, items, endsProxies } }) =>
    withMeeting(consortium, meetingId, {
      items: toAgenda(items),
      ...(endsProxies && { proxies: OrderedMap<EnterpriseId, EnterpriseId>() }),
    }),
  MeetingOpened: (consortium, { data: { meetingId, electorate } }) => {
    const { law, rules } = consortium;
    const votes = Map(electorate.map(({ enterpriseId, votes }) => [enterpriseId, votes]));
    return withMeeting(consortium, meetingId, { opened: { statutes: { law, rules }, electorate: votes } });
  },
  ProxyGiven: (consortium, { data: { meetingId, enterpriseId, holderId } }) => {
    const otherProxies = getOrThrow(consortium.meetings, meetingId).proxies.delete(enterpriseId);
    return withMeeting(consortium, meetingId, {
      proxies: holderId ? otherProxies.set(enterpriseId, holderId) : otherProxies,
    });
  },
  BallotCast: (consortium, { data: { enterpriseId, choice, ...ids } }) =>
    withItem(consortium, ids, ({ ballots }) => ({ ballots: ballots.set(enterpriseId, choice) })),
  VotingEnded: (consortium, { data: { meetingId, endsAt } }) => withMeeting(consortium, meetingId, { endsAt }),
  VotesReported: (consortium, { data, metadata: { actor: by } }) => {
    const { reportId, votesFor, votesAgainst, abstained } = data;
    return withItem(consortium, data, () => ({ report: { reportId, by, votesFor, votesAgainst, abstained } }));
  },
  ReportRejected: (consortium, { data }) => withItem(consortium, data, () => ({ report: undefined })),
  ReportConfirmed: (consortium, { data }) =>
    withItem(consortium, data, ({ report }) => ({
      report: { ...orThrow(report, 'the tellers’ report'), isConfirmed: true },
    })),
  VotesCounted: (
    consortium,
    { data: { consortiumId: _consortium, reportId: _report, meetingId, itemId, ...result } },
  ) => withItem(consortium, { meetingId, itemId }, () => ({ result })),
};

/** Folds an edit of a meeting's title, or of a question on its agenda. */
export function withEditedMeeting(consortium: Consortium, { data }: EventOf<typeof TextEdited>): Consortium {
  const { partId: meetingId = '', itemId, text } = data;
  if (itemId === undefined) return withMeeting(consortium, meetingId, { title: text });
  return withItem(consortium, { meetingId, itemId }, ({ motion }) => ({ motion: { ...motion, text } }));
}

const withMeeting = (consortium: Consortium, id: string, change: Partial<Meeting>): Consortium => ({
  ...consortium,
  meetings: updateOrThrow(consortium.meetings, id, change),
});

interface ItemIds {
  readonly meetingId: string;
  readonly itemId: string;
}

const withItem = (
  consortium: Consortium,
  { meetingId, itemId }: ItemIds,
  change: (item: Item) => Partial<Item>,
): Consortium => {
  const { items } = getOrThrow(consortium.meetings, meetingId);
  return withMeeting(consortium, meetingId, { items: updateOrThrow(items, itemId, change(getOrThrow(items, itemId))) });
};
