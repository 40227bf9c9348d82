// How a dispute begins, and what both sides can add to it. The sides are a member and the association.
// The disputed thing is called a "line": an item on the member's account, a booking, a run, or a promise in a sale.
// Each rule returns a refusal, or undefined if the command may go on.
// A debt can have several bills. In `billsNamedBy`, the first names the whole debt, and an increase only itself.
import type { Static } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import {
  accept,
  canonicalJson,
  days,
  defineCommand,
  described,
  ifSet,
  lastLocalDay,
  later,
  money,
  optional,
  orThrow,
  type Policy,
} from '@jointly/kernel';
import { extendUnlessOver } from '../party-states/association/closures';
import { findItem } from '../accounts/state/account';
import { isOnHold } from '../accounts/state/disputed-bills';
import { billsNamedBy } from '../accounts/state/increases';
import { requiresMandate, requiresRole, type MemberLookups, type OnBehalf } from '../authority';
import type { AccountLookups } from '../accounts/lookups';
import { requireExisting } from '../framework/existing';
import { enterpriseOfCommand, withEnterprise } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  personIdSchema,
  reasonSchema,
  objectSchema,
} from '../framework/schemas';
import { accountStream, bookOf, buildDisputeId, disputeStream } from '../framework/streams';
import { commandsOn, type ActionRule } from '../joint-action/commands-on';
import { mandateScopeSchema, type MandateScope } from '../party-states/enterprise/events';
import { evidenceSchema } from '../parts/evidence';
import { disputeReasonSchema, disputeSideSchema, DisputeOpened, type DisputeEvent } from './events';
import { refusal } from './refusals';
import type { Dispute, DisputeState } from './state';

/**
 * A line can be disputed for 90 days after its due date, so that nobody clears an old record before asking for a loan.
 */
const timeToDispute = days(90);
/** The time that mediators have to decide. */
const timeToDecide = days(30);

const statement = described(reasonSchema, 'What happened, in your own words. Stored encrypted.');
const evidence = optional(
  evidenceSchema,
  'A document that shows it. Required if a coordinator records this for a member, with the member’s signature.',
);

const { action } = DisputeOpened.schema.properties;

/** What the log contains about the disputed item. The API looks it up and adds it to the command. */
const foundLineSchema = objectSchema({
  action: described(action, 'The joint action that it belongs to.'),
  dueAt: described(instantSchema, 'The deadline of the commitment, before any days of grace.'),
  handledBy: described(listSchema(personIdSchema, 20), 'The officer who entered it.'),
});

const openingSchema = objectSchema({
  enterpriseId: described(enterpriseIdSchema, 'The member whose account, booking, run or promise is disputed.'),
  lineId: described(
    idSchema,
    'The disputed item: an item of the account, a booking, a run, or a sale for what was promised. A first bill names its whole debt, and an increase names only itself.',
  ),
  side: optional(disputeSideSchema, 'Who opens the dispute. Absent for the member.'),
  reason: described(disputeReasonSchema, 'The kind of objection, chosen from a fixed list.'),
  statement,
  evidence,
  line: optional(foundLineSchema, 'What the log has about it.'),
});
type Opening = Static<typeof openingSchema>;
type Lookups = MemberLookups & AccountLookups;
type Rule = Policy<Opening, DisputeState, Lookups>;

const mandateScopes = Object.keys(mandateScopeSchema.words) as MandateScope[];

/** A mandate of any scope is enough: a person who may book for a member may also dispute its bookings. */
const speaksForMember: Policy<OnBehalf, unknown, MemberLookups> = (...policyArguments) => {
  const refusals = mandateScopes.map((scope) => requiresMandate(scope)(...policyArguments));
  const isAllowedInSomeScope = refusals.includes(undefined);
  return isAllowedInSomeScope ? undefined : refusals[0];
};

const speaksFor = (side: Dispute['side'] = 'MEMBER'): Policy<OnBehalf, unknown, MemberLookups> =>
  side === 'MEMBER' ? speaksForMember : requiresRole('COORDINATOR', 'TREASURER');

const speaksForEitherSide: Policy<OnBehalf, unknown, MemberLookups> = (...policyArguments) => {
  const refusalForMember = speaksForMember(...policyArguments);
  if (!refusalForMember) return undefined;
  return speaksFor('ASSOCIATION')(...policyArguments);
};

/** The disputed item with the amount that it names; undefined if there is none, or if all of it was reversed. */
function findDisputedItem({ account }: Lookups, id: string) {
  const item = findItem(account.state, id);
  if (item?.kind !== 'OBLIGATION' || item.undoes !== undefined) return undefined;
  const left = sumBy(billsNamedBy(requireExisting(account.state).items, item), (bill) => bill.left);
  return left > 0 ? { against: item.against, minor: Math.sign(item.minor) * left } : undefined;
}

/** Whether mediators have decided on what the item names, and nothing was billed for it since. */
function isDecidedDebt({ account }: Lookups, id: string): boolean {
  const item = findItem(account.state, id);
  return item !== undefined && billsNamedBy(requireExisting(account.state).items, item).every((bill) => bill.isDecided);
}

/**
 * The API must have found the line. The association can only dispute an amount that it owes, which is below zero on
 * the member's account. It needs no dispute to correct an amount that it is owed.
 */
const lineExists: Rule = ({ data: { line, lineId, side } }, _state, known) => {
  if (!line) return noSuch('item or promise', 'lineId');
  const isOwedToMember = () => (findDisputedItem(known, lineId)?.minor ?? 0) < 0;
  const maySideDispute = side !== 'ASSOCIATION' || isOwedToMember();
  return maySideDispute ? undefined : refusal('NOT_PERMITTED', { who: 'the enterprise’s own delegate' });
};

const isRecent: Rule = ({ data: { line }, now }, _state, { association }) => {
  const usualEnd = later(orThrow(line, 'the disputed line').dueAt, timeToDispute);
  const until = extendUnlessOver(usualEnd, requireExisting(association.state).closures);
  if (now <= until) return undefined;
  return refusal('DISPUTE_TOO_LATE', { until: lastLocalDay(until, requireExisting(association.state).timeZone) });
};

/** A dispute can name any bill of a debt, so its own status does not tell whether the debt is disputed. */
const isNotDisputed: Rule = ({ data }, { status }, known) => {
  const { state } = known.account;
  const item = findItem(state, data.lineId);
  const isHeldByOtherDispute =
    state.status === 'OPEN' &&
    item &&
    !item.disputed &&
    billsNamedBy(state.items, item).some((bill) => isOnHold(state.items, bill));
  if (status === 'OPEN' || isHeldByOtherDispute) return refusal('DISPUTED_ALREADY');
  return status === 'DECIDED' || isDecidedDebt(known, data.lineId) ? refusal('DISPUTED_ONCE') : undefined;
};

/** Without a `line`, the item does not exist. `lineExists` then refuses the command, so a wrong id does no harm. */
const deriveDisputeId = ({ enterpriseId, lineId, line }: Pick<Opening, 'enterpriseId' | 'lineId' | 'line'>): string =>
  buildDisputeId(enterpriseId, lineId, line?.action.id ?? '');

export const OpenDispute = defineCommand<Opening, DisputeState, Lookups, DisputeEvent>({
  type: 'OpenDispute',
  foundByServer: ['line'],
  description:
    'A member disputes what it owes, is owed, or is said not to have kept, or the association disputes what it owes a member. Until the dispute is decided, for 30 days at most, the disputed item is not overdue. It still counts for reliability, unless it is excused. A member that pays it in the meantime gets back what it paid too much. One person is enough: each side speaks for itself, and two others decide.',
  stream: ({ association, data }) => disputeStream(association, deriveDisputeId(data)),
  onBehalfOf: enterpriseOfCommand,
  lookups: ({ association, data }) => ({
    ...withEnterprise({ association, data }),
    account: accountStream(association, data.enterpriseId, bookOf(data.line?.action.id ?? '')),
  }),
  input: openingSchema,
  policies: [
    (command, state, known) => speaksFor(command.data.side)(command, state, known),
    lineExists,
    isRecent,
    isNotDisputed,
  ],
  decide: ({ now, data }, _state, known) => {
    const { line, side = 'MEMBER', ...statedFields } = data;
    const item = findDisputedItem(known, statedFields.lineId);
    const { action, handledBy } = orThrow(line, 'the disputed line');
    // The price of a share can't be disputed, since a reduction would count as paid capital.
    const hasAmount = item && item.against !== 'capital';
    const amount = hasAmount && money(item.minor, requireExisting(known.account.state).currency);
    const disputeFields = {
      disputeId: deriveDisputeId(data),
      action,
      side,
      handledBy,
      endsAt: later(now, timeToDecide),
    };
    return accept({ type: 'DisputeOpened', data: { ...statedFields, ...disputeFields, ...(amount && { amount }) } });
  },
});

const notFound = noSuch('dispute', 'disputeId');

export const { command: disputeCommand, approval: disputeApproval } = commandsOn<Dispute, DisputeEvent, 'disputeId'>({
  id: 'disputeId',
  idDescription: 'The dispute, as `disputes` lists it.',
  stream: disputeStream,
  notFound,
  isUnderway: ({ status }) =>
    status === 'OPEN' ? undefined : refusal('DISPUTE_OVER', { status: status.toLowerCase() }),
});

export type DisputeRule<Data = unknown, Lookups = unknown> = ActionRule<Dispute, Data, Lookups>;

/** The field by which `withEnterprise` finds the member, whose mandates the rules check. */
export const memberField = { enterpriseId: described(enterpriseIdSchema, 'The member in the dispute.') };

/**
 * The command must name the member and the joint action of the dispute. Otherwise the other rules, which look these up,
 * would check the wrong ones.
 */
export const isSameDispute: DisputeRule<
  Pick<Dispute['of'], 'enterpriseId'> & Partial<Pick<Dispute['of'], 'action'>>
> = ({ of: ids }, { data: { enterpriseId, action = ids.action } }) => {
  const isSameMember = enterpriseId === ids.enterpriseId;
  const isSameAction = canonicalJson(action) === canonicalJson(ids.action);
  return isSameMember && isSameAction ? undefined : notFound;
};

const mostStatements = 50;

const hasRoom: DisputeRule = ({ statements }) => (statements < mostStatements ? undefined : refusal('DISPUTE_FULL'));

export const AddDisputeStatement = disputeCommand({
  type: 'AddDisputeStatement',
  description:
    'The member, or a coordinator or treasurer for the association, adds a statement to a dispute. A person who does so can’t decide on it. One person is enough: each side speaks for itself, and two others decide.',
  fields: { ...memberField, statement, evidence },
  lookups: withEnterprise,
  allowed: [speaksForEitherSide],
  rules: [isSameDispute, hasRoom],
  decide: ({ data: { statement, evidence } }, { of: disputeIds }) =>
    accept({ type: 'DisputeStatementAdded', data: { ...disputeIds, statement, ...ifSet({ evidence }) } }),
});

export const WithdrawDispute = disputeCommand({
  type: 'WithdrawDispute',
  description:
    'The side that opened a dispute withdraws it. The disputed item stays as it was. One person is enough: each side speaks for itself, and two others decide.',
  fields: { ...memberField, evidence },
  lookups: withEnterprise,
  rules: [isSameDispute, (dispute, command, known: MemberLookups) => speaksFor(dispute.side)(command, dispute, known)],
  decide: ({ data: { evidence } }, { of: disputeIds }) =>
    accept({ type: 'DisputeWithdrawn', data: { ...disputeIds, ...ifSet({ evidence }) } }),
});
