// Meetings of a consortium's members: calling and cancelling them, and their minutes. If too few members come to decide
// an item, the meeting can be called a second time. Such a "second call" has a quorum of its own.
import { accept, ifSet, defineIdKind, optional, described, recordAs } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import { noSuch } from '../../../framework/refusals';
import { isNotClusterAgent, type AssociationLookups } from '../../../authority';
import { evidenceSchema } from '../../../parts/evidence';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { withAssociation } from '../../../framework/lookups';
import { idSchema, nonEmptyListSchema } from '../../../framework/schemas';
import { calledFields, motionSchema, NetAssetsNoted, type Motion } from '../events';
import { refusal } from '../refusals';
import { itemRefusal, numberAgendaItems, seatsRefusal, withNetAssets } from '../rules/agenda';
import { shareCapital } from '../state/share-value';
import { excessMotions } from '../state/excesses';
import type { Consortium } from '../state/consortium';
import { hasNotBegun, isTimely, type Times } from './meeting-rules';
import { lookUpNamed, namesExistingThings, type NamedLookups } from './named';
import { isFounded, consortiumCommand, isOfficerOrCoordinator, type ConsortiumRule } from './consortium-command';

export const newMeetingId = defineIdKind('meeting');

interface MeetingCall extends Times {
  readonly agenda?: readonly Motion[];
  readonly secondCallOf?: string;
}

/** Fills in the net assets from the books wherever a motion to approve the accounts names no amount. */
const completeMotions = (consortium: Consortium, agenda: readonly Motion[] = []): Motion[] =>
  agenda.map((motion) => withNetAssets(consortium, motion));

/** Returns the given motions or, for a second call, the motions that lacked a quorum at the first meeting. */
const buildAgenda = (consortium: Consortium, { agenda, secondCallOf }: MeetingCall): readonly Motion[] => {
  const firstMeeting = secondCallOf === undefined ? undefined : consortium.meetings.get(secondCallOf);
  const earlierItems = firstMeeting ? [...firstMeeting.items.values()] : [];
  const itemsWithoutQuorum = earlierItems.filter(({ result }) => result?.outcome === 'NO_QUORUM');
  return [...completeMotions(consortium, agenda), ...itemsWithoutQuorum.map(({ motion }) => motion)];
};

/**
 * Ends the agenda with a motion to approve what officers spent above their limit (the excesses), if any such spending
 * waits for a vote. The motion has the present amount, and replaces one that was on the agenda already.
 */
const withExcesses = (consortium: Consortium, agenda: readonly Motion[]): Motion[] => [
  ...agenda.filter(({ subject }) => subject !== 'APPROVE_EXCESS'),
  ...excessMotions(consortium),
];

const hasAnAgenda: ConsortiumRule<MeetingCall> = (consortium, { data }) => {
  const hasItems = data.agenda !== undefined;
  const isSecondCall = data.secondCallOf !== undefined;
  // A call must have either an agenda or a first meeting, but not both.
  if (hasItems === isSecondCall) return refusal('NO_AGENDA');
  const agenda = buildAgenda(consortium, data);
  if (agenda.length === 0) return refusal('NO_SECOND_CALL');
  if (withExcesses(consortium, agenda).length === 0) return refusal(isSecondCall ? 'NO_SECOND_CALL' : 'NO_AGENDA');
  // A meeting has only one second call. Otherwise the same payment could pass at two meetings.
  const isCalledAgain =
    isSecondCall && consortium.meetings.some((meeting) => meeting.secondCallOf === data.secondCallOf);
  return isCalledAgain ? refusal('SECOND_CALL_ALREADY') : undefined;
};

const canBeDecided: ConsortiumRule<MeetingCall, AssociationLookups> = (consortium, { data, now }, { association }) => {
  const { timeZone } = requireExisting(association.state);
  const agenda = completeMotions(consortium, data.agenda).filter(({ subject }) => subject !== 'APPROVE_EXCESS');
  return findFirstRefusal(agenda, (motion) => itemRefusal(consortium, agenda, motion, { now, timeZone }));
};

const hasSeats: ConsortiumRule<MeetingCall> = (consortium, { data: { agenda = [] } }) =>
  seatsRefusal(consortium, agenda);

export const CallMeeting = consortiumCommand({
  type: 'CallMeeting',
  description:
    'An officer or a coordinator calls the members to a meeting. Who can vote is fixed when it begins. The system carries out what passes. One person is enough: only the members’ votes decide.',
  fields: {
    ...calledFields,
    agenda: optional(nonEmptyListSchema(motionSchema, 50), 'The agenda, in this order. Absent for a second call.'),
    secondCallOf: optional(
      idSchema,
      'The meeting whose items without a quorum are called a second time. The quorum of a second call applies.',
    ),
  },
  lookups: ({ association, data }) => ({
    ...lookUpNamed(association, data.agenda ?? []),
    ...withAssociation({ association, data }),
  }),
  allowed: [isNotClusterAgent],
  rules: [
    isOfficerOrCoordinator,
    isFounded,
    // A page checks these rules without any input, to learn whether it should offer the command. That check skips a
    // rule that reads a missing required field, as `isTimely` does. `hasAnAgenda` reads only optional fields, so alone
    // it would refuse the empty input. The two are joined into one rule, so that both are skipped.
    (...ruleArguments) => isTimely(...ruleArguments) ?? hasAnAgenda(...ruleArguments),
    canBeDecided,
    hasSeats,
    namesExistingThings(({ agenda = [] }: MeetingCall) => agenda),
  ],
  decide: ({ id, data: { agenda, ...callFields } }, consortium, _known: NamedLookups) => {
    const meetingId = newMeetingId(id);
    const motions = withExcesses(consortium, buildAgenda(consortium, { ...callFields, ...ifSet({ agenda }) }));
    return accept({
      type: 'MeetingCalled',
      data: { ...callFields, meetingId, items: numberAgendaItems(meetingId, motions) },
    });
  },
});

/**
 * Copies the net assets from the consortium's books into its state, because votes are counted from that state alone.
 * The server sends this command first when somebody calls a meeting or votes.
 */
export const NoteNetAssets = consortiumCommand({
  type: 'NoteNetAssets',
  description:
    'The net assets in the consortium’s books are noted, as the limit of a payout. One person is enough: the server takes the figure from the books.',
  fields: { netAssets: NetAssetsNoted.schema.properties.netAssets },
  isStep: true,
  allowedWhenClosed: true,
  decide: ({ data }, consortium) => {
    const bookSurplus = data.netAssets.minor - shareCapital(consortium).minor;
    return bookSurplus === consortium.bookSurplus ? accept() : accept({ type: 'NetAssetsNoted', data });
  },
});

const meetingId = described(idSchema, 'The meeting, by the id that it got when it was called.');

export const CancelMeeting = consortiumCommand({
  type: 'CancelMeeting',
  description:
    'An officer or a coordinator cancels a meeting before it begins. One person is enough: only the members’ votes decide.',
  fields: { meetingId },
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator, hasNotBegun],
  decide: recordAs('MeetingCancelled'),
});

export const RecordMinutes = consortiumCommand({
  type: 'RecordMinutes',
  description:
    'An officer or a coordinator adds the signed minutes of a meeting. One person is enough: it records a paper that members can check.',
  fields: { meetingId, evidence: described(evidenceSchema, 'The signed minutes.') },
  allowed: [isNotClusterAgent],
  rules: [
    isOfficerOrCoordinator,
    ({ meetings }, { data }) => (meetings.get(data.meetingId)?.opened ? undefined : noSuch('meeting', 'meetingId')),
  ],
  allowedWhenClosed: true,
  decide: recordAs('MinutesRecorded'),
});
