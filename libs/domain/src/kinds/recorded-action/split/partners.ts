// A split is an expense that a member paid and entered itself, to share it with others. Two limits keep members from
// pestering each other: a member can refuse all splits from a certain payer, and it can remind a debtor only once a
// week. Both reach beyond a single split, so each member has a stream `partners` that remembers them.
import { Type } from '@sinclair/typebox';
import { union, without } from 'es-toolkit';
import { accept, daysAfter, defineEvent, described, inputRefusal, lookUpFurther } from '@jointly/kernel';
import type { Aggregate, EnterpriseId, EventOf, Instant } from '@jointly/kernel';
import { isOwnDelegate, type MemberLookups } from '../../../authority';
import { commandsIn } from '../../../framework/commands-in';
import { withoutFacts } from '../../../framework/fact-table';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { evolveByType } from '../../../framework/fold-table';
import type { Kind } from '../../../framework/kind';
import { enterpriseOfCommand, withEnterprise, type ByEnterprise } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { enterpriseIdSchema, idSchema } from '../../../framework/schemas';
import { partnersStream, recordedActionStream } from '../../../framework/streams';
import { isPartConfirmed } from '../../../joint-action/record-confirmation';
import { lookUpMembers } from '../approvals';
import { findMemberDebt, listMemberDebts } from '../member-debts';
import { findCurrentVersion, findPart, type RecordedActionState } from '../state';
import type { SplitPolicy } from './limits';

const refusalFields = {
  payerId: described(enterpriseIdSchema, 'The member whose splits are meant.'),
  isRefused: described(Type.Boolean(), 'False to take its splits again.'),
};
const reminderFields = {
  debtorId: described(enterpriseIdSchema, 'The member that owes the money.'),
  recordId: described(idSchema, 'A record for which it has an open debt.'),
};

const events = {
  SplitsRefused: defineEvent('SplitsRefused', 'A member said whether it refuses further splits from another member.', {
    enterpriseId: enterpriseIdSchema,
    ...refusalFields,
  }),
  DebtorReminded: defineEvent('DebtorReminded', 'A member reminded another member to repay it.', {
    enterpriseId: enterpriseIdSchema,
    ...reminderFields,
  }),
};
type PartnerEvent = EventOf<typeof events>;

export interface Partners {
  readonly refusedIds: readonly EnterpriseId[];
  /** The last reminder to each debtor. */
  readonly reminders: Readonly<Record<string, { readonly at: Instant; readonly recordId: string }>>;
}

const daysBetweenReminders = 7;

/** From when the debtor may be reminded again. Undefined if it may be now. */
export function findNextReminder({ reminders }: Partners, debtorId: string, now: Instant): Instant | undefined {
  const next = reminders[debtorId] && daysAfter(reminders[debtorId].at, daysBetweenReminders);
  return next && now < next ? next : undefined;
}

const { command } = commandsIn<Partners, PartnerEvent, MemberLookups, ByEnterprise>({
  stream: ({ association, data }) => partnersStream(association, data.enterpriseId),
  lookups: withEnterprise,
  onBehalfOf: enterpriseOfCommand,
  allowed: [isOwnDelegate],
});
const byMember = { enterpriseId: described(enterpriseIdSchema, 'The member. The sender has to act for it.') };

export const RefuseSplits = command({
  type: 'RefuseSplits',
  description:
    'A member refuses further splits from another member, or takes them again. Its debts stay. One person is enough: it is the member’s own affair.',
  fields: { ...byMember, ...refusalFields },
  rules: [
    ({ association, data: { payerId } }, _state, known) =>
      lookUpMembers(association, [payerId], known)[payerId]?.state.status === 'ABSENT'
        ? noSuch('enterprise', 'payerId')
        : undefined,
  ],
  decide: ({ data }, { refusedIds }) =>
    refusedIds.includes(data.payerId) === data.isRefused
      ? accept()
      : accept<PartnerEvent>({ type: 'SplitsRefused', data }),
});

export const RemindDebtor = command({
  type: 'RemindDebtor',
  description:
    'A member has a message sent to another member that owes it money, at most once a week for all its debts. One person is enough: it is the member’s own affair.',
  fields: { ...byMember, ...reminderFields },
  foundByServer: ['recordId'],
  rules: [
    ({ association, data: { enterpriseId, debtorId, recordId } }, _state, known) => {
      const record = recordedActionStream(association, recordId);
      const state = lookUpFurther<RecordedActionState>(known, { record })['record']?.state;
      const debts = state?.status === 'ENTERED' ? listMemberDebts(state.current, state.repayments) : [];
      return findMemberDebt(debts, debtorId, enterpriseId).open > 0 ? undefined : noSuch('record', 'recordId');
    },
    ({ data, now }, state) =>
      findNextReminder(state, data.debtorId, now) &&
      inputRefusal('debtorId', 'must not have been reminded within the last week'),
  ],
  decide: ({ data }) => accept<PartnerEvent>({ type: 'DebtorReminded', data }),
});

/**
 * Refuses a split with a row for a member that refuses this payer's splits. A correction may keep the row of such a
 * member if it has confirmed its share.
 */
export const isWelcome: SplitPolicy = ({ association, data }, state, known) => {
  const streams = data.rows.map(({ enterpriseId: id }) => [`partners ${id}`, partnersStream(association, id)] as const);
  const found = lookUpFurther<Partners>(known, Object.fromEntries(streams));
  return findFirstRefusal(data.isRepeat ? [] : data.rows, ({ enterpriseId }, index) => {
    const refuses = found[`partners ${enterpriseId}`]?.state.refusedIds.includes(data.enterpriseId);
    const isOwnRow = enterpriseId === data.enterpriseId;
    return refuses && !isOwnRow && !isPartConfirmed(findPart(findCurrentVersion(state), enterpriseId))
      ? inputRefusal(`rows.${index}.enterpriseId`, 'must be left out, since this member takes no splits from you')
      : undefined;
  });
};

const partners: Aggregate<Partners, PartnerEvent> = {
  category: 'partners',
  initial: { refusedIds: [], reminders: {} },
  evolve: evolveByType<Partners, PartnerEvent>({
    SplitsRefused: (state, { data: { payerId, isRefused } }) => ({
      ...state,
      refusedIds: isRefused ? union(state.refusedIds, [payerId]) : without(state.refusedIds, payerId),
    }),
    DebtorReminded: (state, { data, recordedAt }) => ({
      ...state,
      reminders: { ...state.reminders, [data.debtorId]: { at: recordedAt, recordId: data.recordId } },
    }),
  }),
  commands: [RefuseSplits, RemindDebtor],
};

export const partnerKind: Kind = {
  aggregates: [partners],
  topic: 'OTHER',
  events,
  facts: withoutFacts('SplitsRefused', 'DebtorReminded'),
};
