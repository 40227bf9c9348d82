// A member can take a reminder off its home page: an invitation that it does not want to answer, or goods that it has
// collected. That changes nothing in the joint action, so the member can still take part.
import { Type } from '@sinclair/typebox';
import { without } from 'es-toolkit';
import { accept, defineCommand, defineEvent, described, type Aggregate, type EventOf } from '@jointly/kernel';
import { isOwnDelegate, type MemberLookups } from '../authority';
import { withoutFacts } from '../framework/fact-table';
import { evolveByType } from '../framework/fold-table';
import type { Kind } from '../framework/kind';
import { enterpriseOfCommand, withEnterprise } from '../framework/lookups';
import { enterpriseIdSchema, idSchema, objectSchema, type FieldValues } from '../framework/schemas';
import { dismissalsStream } from '../framework/streams';

const eventFields = { enterpriseId: enterpriseIdSchema, subjectId: idSchema };

const events = {
  ReminderDismissed: defineEvent('ReminderDismissed', 'A member took a reminder off its Home.', eventFields),
  ReminderRestored: defineEvent('ReminderRestored', 'A member asked to be reminded again.', eventFields),
};
type DismissalEvent = EventOf<typeof events>;

export interface Dismissals {
  /** The ids of what the dismissed reminders are about. The latest comes last. */
  readonly subjectIds: readonly string[];
}

/** Only this many dismissals are kept. Older ones are about joint actions that are long over. */
const mostKept = 100;

const fields = {
  enterpriseId: described(enterpriseIdSchema, 'The member. The sender has to act for it.'),
  subjectId: described(idSchema, 'The `dismissalId` of a task or of an entry in `comingUp`.'),
  isDismissed: described(Type.Boolean(), 'False to be reminded again.'),
};

export const SetReminder = defineCommand<FieldValues<typeof fields>, Dismissals, MemberLookups, DismissalEvent>({
  type: 'SetReminder',
  description:
    'A member dismisses an invitation, or the reminder to collect its goods. It can still take part. One person is enough: it is the member’s own affair.',
  input: objectSchema(fields),
  stream: ({ association, data }) => dismissalsStream(association, data.enterpriseId),
  lookups: withEnterprise,
  onBehalfOf: enterpriseOfCommand,
  policies: [isOwnDelegate],
  decide({ data: { isDismissed, ...data } }, { subjectIds }) {
    if (subjectIds.includes(data.subjectId) === isDismissed) return accept();
    return accept<DismissalEvent>({ type: isDismissed ? 'ReminderDismissed' : 'ReminderRestored', data });
  },
});

const dismissals: Aggregate<Dismissals, DismissalEvent> = {
  category: 'dismissals',
  initial: { subjectIds: [] },
  evolve: evolveByType<Dismissals, DismissalEvent>({
    ReminderDismissed: ({ subjectIds }, { data }) => ({ subjectIds: [...subjectIds, data.subjectId].slice(-mostKept) }),
    ReminderRestored: ({ subjectIds }, { data }) => ({ subjectIds: without(subjectIds, data.subjectId) }),
  }),
  commands: [SetReminder],
};

export const dismissalKind: Kind = {
  aggregates: [dismissals],
  topic: 'PEOPLE',
  events,
  facts: withoutFacts('ReminderDismissed', 'ReminderRestored'),
};
