// Records which auditors and programs read the event feed. That record is itself an event in the feed, so only a
// reader's first access of each day is recorded.
import { Temporal } from 'temporal-polyfill';
import {
  accept,
  defineCommand,
  defineEvent,
  described,
  streamId,
  systemActor,
  type Aggregate,
  type AssociationId,
  type EventOf,
  type Instant,
  type Policy,
} from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { withAssociation } from '../../framework/lookups';
import { refusal } from '../../framework/refusals';
import { idSchema, objectSchema } from '../../framework/schemas';
import { findAuditPermit } from '../../party-states/association/roles';
import { grantsIn } from '../../party-states/association/state';

export const feedReaderStream = (association: AssociationId, readerId: string) =>
  streamId('feedReader', association, readerId);

const fields = { readerId: described(idSchema, 'The auditor, or the program’s key.') };

export const FeedRead = defineEvent(
  'FeedRead',
  'An auditor or a program read the event feed, for the first time on this day.',
  fields,
);
type FeedReadEvent = EventOf<typeof FeedRead>;

export interface FeedReaderState {
  readonly lastLookAt?: Instant;
}

const toLocalDate = (at: Instant, timeZone: string) =>
  Temporal.Instant.from(at).toZonedDateTimeISO(timeZone).toPlainDate();

export const hasLookedToday = ({ lastLookAt }: FeedReaderState, now: Instant, timeZone: string): boolean =>
  lastLookAt !== undefined && toLocalDate(lastLookAt, timeZone).equals(toLocalDate(now, timeZone));

type Input = FeedReadEvent['data'];

/** Allows an auditor to record their own access. A program sends no commands, so the system records its access. */
const isReader: Policy<Input, FeedReaderState, AssociationLookups> = ({ actor, now, data }, _, { association }) => {
  const hasPermit = findAuditPermit(grantsIn(association.state), actor, now) !== undefined;
  const isAuditorsOwnAccess = hasPermit && data.readerId === actor;
  if (actor === systemActor || isAuditorsOwnAccess) return undefined;
  return refusal('NOT_PERMITTED', { who: 'an auditor with a valid permit' });
};

export const ReadFeed = defineCommand<Input, FeedReaderState, AssociationLookups, FeedReadEvent>({
  type: 'ReadFeed',
  description: 'An auditor or a program reads the event feed. One person is enough: two people gave this right before.',
  stream: ({ association, data }) => feedReaderStream(association, data.readerId),
  lookups: withAssociation,
  input: objectSchema(fields),
  policies: [isReader],
  decide: ({ now, data }, state, { association }) =>
    hasLookedToday(state, now, requireExisting(association.state).timeZone)
      ? accept()
      : accept({ type: 'FeedRead', data }),
});

export const feedReader: Aggregate<FeedReaderState, FeedReadEvent> = {
  category: 'feedReader',
  initial: {},
  evolve: (_state, { recordedAt }) => ({ lastLookAt: recordedAt }),
  commands: [ReadFeed],
};
