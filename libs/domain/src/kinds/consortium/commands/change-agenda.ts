// Commands that correct, withdraw or add items on the agenda before a meeting begins. Each item has one motion, which
// is the decision that the members vote on. A change that could surprise members needs the whole notice period again.
import { isEqual } from 'es-toolkit';
import { accept, described, refuse, type Decision, type Instant } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import { isNotClusterAgent, rejectOutdatedPapers, type AssociationLookups, type PaperEvent } from '../../../authority';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { getOrThrow } from '../../../framework/get-or-throw';
import { withAssociation } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { idSchema, nonEmptyListSchema } from '../../../framework/schemas';
import { motionSchema, type ConsortiumEvent, type Motion } from '../events';
import { refusal } from '../refusals';
import {
  itemRefusal,
  needsNotice,
  numberAgendaItems,
  seatsRefusal,
  withItemAdded,
  withNetAssets,
} from '../rules/agenda';
import type { When } from '../rules/motions';
import type { Consortium, ListedItem } from '../state/consortium';
import { consortiumCommand, isOfficerOrCoordinator, type ConsortiumRule } from './consortium-command';
import { newMeetingId } from './meeting';
import { findMissedNotice, hasNotBegun } from './meeting-rules';
import { lookUpNamed, namesExistingThings, type NamedLookups } from './named';

type Items = readonly ListedItem[];

interface ChangeContext {
  readonly meetingId: string;
  readonly now: Instant;
  readonly known: AssociationLookups;
}

/** The largest number of items on an agenda, without the item about spending above the officers' limit (the excess). */
const maxAgendaItems = 50;

const listMotions = (items: Items): Motion[] => items.map(({ motion }) => motion);
const isExcess = ({ subject }: Motion): boolean => subject === 'APPROVE_EXCESS';
/** Returns the id of the meeting that has this item. For an unknown item it returns '', which no meeting has. */
const findMeetingId = ({ meetings }: Consortium, itemId: string): string =>
  meetings.findKey(({ items }) => items.has(itemId)) ?? '';

const itemIsOpen: ConsortiumRule<{ readonly itemId: string }> = (consortium, { data: { itemId } }) => {
  const meeting = consortium.meetings.get(findMeetingId(consortium, itemId));
  if (!meeting) return noSuch('item on an agenda', 'itemId');
  if (meeting.opened) return refusal('MEETING_BEGAN', { field: 'itemId' });
  return isExcess(getOrThrow(meeting.items, itemId).motion) ? refusal('EXCESS_ITEM_STAYS') : undefined;
};

/** The motions of an agenda before and after a change. */
interface AgendaChange {
  readonly before: readonly Motion[];
  readonly after: readonly Motion[];
}

const countOccurrences = (agenda: readonly Motion[], motion: Motion): number =>
  agenda.filter((listed) => isEqual(listed, motion)).length;

/**
 * Checks one motion of the changed agenda. A new motion must be possible. A motion that was on the agenda already is
 * refused only if the change makes it impossible.
 */
function changedItemRefusal(consortium: Consortium, { before, after }: AgendaChange, motion: Motion, when: When) {
  const occurrences = countOccurrences(after, motion);
  const isNew = occurrences > countOccurrences(before, motion);
  if (!isNew) {
    const wasImpossible = itemRefusal(consortium, before, motion, when) !== undefined;
    return wasImpossible ? undefined : itemRefusal(consortium, after, motion, when);
  }
  if (isExcess(motion)) return refusal('EXCESS_ITEM_STAYS');
  if (occurrences > 1) return refusal('ON_AGENDA_ALREADY');
  return itemRefusal(consortium, after, motion, when);
}

/** Checks the changed agenda as a whole: its length, each of its motions, and the free seats on the board. */
function agendaRefusal(consortium: Consortium, before: Motion[], after: Motion[], when: When) {
  if (after.length === 0) return refusal('LAST_AGENDA_ITEM');
  if (after.filter((motion) => !isExcess(motion)).length > maxAgendaItems)
    return refusal('AGENDA_FULL', { most: maxAgendaItems });
  const motionsRefusal = findFirstRefusal(after, (motion) =>
    changedItemRefusal(consortium, { before, after }, motion, when),
  );
  if (motionsRefusal) return motionsRefusal;
  const wasBoardFull = seatsRefusal(consortium, before) !== undefined;
  return wasBoardFull ? undefined : seatsRefusal(consortium, after);
}

/**
 * Applies `change` to the meeting's items, and returns the events or a refusal. A change that needs notice ends all
 * proxies, because members gave them for another agenda. Proxies on signed papers that are not confirmed yet are
 * rejected too.
 */
function changeAgenda(
  consortium: Consortium,
  { now, known, meetingId }: ChangeContext,
  change: (items: Items) => Items,
): Decision<ConsortiumEvent | PaperEvent> {
  const meeting = getOrThrow(consortium.meetings, meetingId);
  const before = [...meeting.items].map(([itemId, { motion }]) => ({ itemId, motion }));
  const items = [...change(before)];
  if (isEqual(before, items)) return accept();
  const { timeZone } = requireExisting(known.association.state);
  const motionsRefusal = agendaRefusal(consortium, listMotions(before), listMotions(items), { now, timeZone });
  if (motionsRefusal) return refuse(motionsRefusal);
  const data = { consortiumId: consortium.consortiumId, meetingId, items };
  if (!needsNotice(before, items)) return accept({ type: 'AgendaChanged', data });

  if (meeting.secondCallOf !== undefined) return refuse(refusal('SECOND_CALL_STAYS'));
  const missedNotice = findMissedNotice(consortium, meeting.startsAt, now, known);
  if (missedNotice) return refuse(refusal('AGENDA_NEEDS_NOTICE', missedNotice));
  // `said` is the input of the command that was recorded from the paper.
  const paperRejections = rejectOutdatedPapers(consortium, (paper) => paper.said['meetingId'] === meetingId);
  const hasProxies = paperRejections.length > 0 || !meeting.proxies.isEmpty();
  const changed = hasProxies ? { ...data, endsProxies: true as const } : data;
  return { events: [...paperRejections, { type: 'AgendaChanged', data: changed }] };
}

const itemId = described(idSchema, 'One of the `items` of a meeting that has not begun.');

export const CorrectAgendaItem = consortiumCommand({
  type: 'CorrectAgendaItem',
  description:
    'An officer or a coordinator corrects a motion before its meeting begins. Anything but a lower amount needs the whole notice period, and ends the proxies. One person is enough: only the members’ votes decide.',
  fields: { itemId, motion: described(motionSchema, 'The whole motion, as it should be.') },
  lookups: ({ association, data }) => {
    // `viewerActions` checks the sender's rights without a motion.
    const motions = 'motion' in data && data.motion ? [data.motion] : [];
    return { ...lookUpNamed(association, motions), ...withAssociation({ association, data }) };
  },
  allowed: [isNotClusterAgent],
  rules: [
    isOfficerOrCoordinator,
    itemIsOpen,
    namesExistingThings(({ motion }: { readonly motion: Motion }) => [motion]),
  ],
  decide: ({ now, data }, consortium, known: NamedLookups) => {
    const corrected = { itemId: data.itemId, motion: withNetAssets(consortium, data.motion) };
    return changeAgenda(consortium, { now, known, meetingId: findMeetingId(consortium, data.itemId) }, (items) =>
      items.map((item) => (item.itemId === data.itemId ? corrected : item)),
    );
  },
});

export const WithdrawAgendaItem = consortiumCommand({
  type: 'WithdrawAgendaItem',
  description:
    'An officer or a coordinator takes an item off the agenda before its meeting begins. Withdrawing one of several candidates for an office needs the whole notice period, and ends the proxies. One person is enough: only the members’ votes decide.',
  fields: { itemId },
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator, itemIsOpen],
  decide: ({ now, data }, consortium, known) =>
    changeAgenda(consortium, { now, known, meetingId: findMeetingId(consortium, data.itemId) }, (items) =>
      items.filter((item) => item.itemId !== data.itemId),
    ),
});

export const AddAgendaItems = consortiumCommand({
  type: 'AddAgendaItems',
  description:
    'An officer or a coordinator adds items to the agenda of a meeting. This needs the whole notice period, and ends the proxies. One person is enough: only the members’ votes decide.',
  fields: {
    meetingId: described(idSchema, 'The meeting, by the id that it got when it was called.'),
    agenda: described(nonEmptyListSchema(motionSchema, maxAgendaItems), 'The further motions, in this order.'),
  },
  lookups: ({ association, data }) => ({
    ...lookUpNamed(association, data.agenda ?? []),
    ...withAssociation({ association, data }),
  }),
  allowed: [isNotClusterAgent],
  rules: [
    isOfficerOrCoordinator,
    hasNotBegun,
    namesExistingThings(({ agenda }: { readonly agenda: readonly Motion[] }) => agenda),
  ],
  decide: ({ id, now, data: { meetingId, agenda } }, consortium, known: NamedLookups) => {
    const motions = agenda.map((motion) => withNetAssets(consortium, motion));
    // The ids come from this command, so that no new item gets the id of a withdrawn item.
    const added = numberAgendaItems(newMeetingId(id), motions);
    return changeAgenda(consortium, { now, known, meetingId }, (items) => added.reduce(withItemAdded, [...items]));
  },
});
