// The rules that a split must pass when it is sent, and again when it is approved.
// A split is an expense that a member paid and entered itself, to share it with others.
import { omit } from 'es-toolkit';
import { inputRefusal, type Currency, type Money, type Policy, type Refusal } from '@jointly/kernel';
import { getRules, isClusterAgent, listOfficers, type MemberLookups } from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { findFirstRefusal } from '../../../framework/first-refusal';
import type { ByEnterprise } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { moneyRefusal } from '../../../joint-action/amounts';
import { calendarLater, startOfDay } from '../../../parts/time-zone';
import { joinRefusal } from '../../../parties/duplicates';
import { everMandated, isMember, mandateFor } from '../../../party-states/enterprise/state';
import { lookUpMembers } from '../approvals';
import { datesRefusal } from '../dates';
import { recordFiguresRefusal } from '../figures';
import { seesRecord, type RecordRule } from '../record-command';
import { noOtherChangeWaits } from '../recording';
import { refusal } from '../refusals';
import { findCurrentVersion, findPart, isWaitingForFirstApproval } from '../state';
import { sumOwnAmounts } from '../totals';
import { keepsBooksOf } from '../waiting';
import type { SplitInput } from './entry';
import { onlyOfficersCorrect, type SplitPolicy } from './limits';
import { sumExtras, toSplitStatement } from './statement';

const oldestDays = 90;

/** No officer can enter a split from a paper. Officers have `RecordJointAction`. */
export const isPayersDelegate: Policy<unknown, unknown, MemberLookups> = (
  command,
  _state,
  { association, enterprise: { state: payer } },
) => {
  if (payer.status === 'ERASED') return refusal('ENTERPRISE_ERASED');
  const hasMandate = payer.status === 'REGISTERED' && mandateFor(payer, command.actor, 'COMMIT', command.now);
  if (!hasMandate) return refusal('NO_MANDATE', { scope: 'commit' });
  if (isClusterAgent(association.state, command)) return refusal('CDA_IS_IMPARTIAL');
  return isMember(payer) ? undefined : refusal('NOT_A_MEMBER');
};

/** A member can correct or withdraw only a split that it has entered itself. */
export const isAuthor =
  (recordField: string): RecordRule<ByEnterprise, MemberLookups> =>
  (record, command, known) => {
    if (record.split?.by === command.data.enterpriseId) return undefined;
    if (!seesRecord(record, command, known)) return noSuch('record', recordField);
    if (!record.split) return onlyOfficersCorrect();
    return refusal('NOT_PERMITTED', { who: 'the member that entered it, or by an officer' });
  };

const correctsOwnSplit: SplitPolicy = (command, state, known) => {
  const { data, actor } = command;
  if (!data.corrects) return undefined;
  if (state.status === 'ABSENT') return noSuch('record', 'corrects');
  const authorRefusal = isAuthor('corrects')(state, command, known);
  if (authorRefusal) return authorRefusal;
  const { current } = state;
  const isAsTyped = current ? current.splitBy && !current.isCorrectedByOfficers : isWaitingForFirstApproval(state);
  return isAsTyped ? noOtherChangeWaits(state, 'SplitExpense', actor) : onlyOfficersCorrect();
};

const namesMembers: SplitPolicy = ({ association, data }, state, known) => {
  const ids = data.rows.map(({ enterpriseId }) => enterpriseId);
  if (ids.every((id) => id === data.enterpriseId)) return inputRefusal('rows', 'must name at least one other member');
  const members = lookUpMembers(association, ids, known);
  return findFirstRefusal(ids, (id, index) => {
    const field = `rows.${index}.enterpriseId`;
    const member = members[id]?.state;
    if (!member || member.status === 'ABSENT') return noSuch('enterprise', field);
    if (ids.indexOf(id) < index) return refusal('MEMBER_IN_TWO_ROWS', { field });
    if (member.join?.isConfirmed) return joinRefusal('ENTRY_IS_DUPLICATE', { field });
    return isMember(member) || findPart(findCurrentVersion(state), id) ? undefined : refusal('NOT_A_MEMBER', { field });
  });
};

function positiveRefusal(amount: Money | undefined, field: string, currency: Currency): Refusal | undefined {
  return amount?.minor === 0 ? refusal('AMOUNT_NOT_POSITIVE', { field }) : moneyRefusal({ currency }, amount, field);
}

const rowsRefusal = ({ rows }: SplitInput, currency: Currency): Refusal | undefined =>
  findFirstRefusal(rows, ({ amount, extra, quantity }, index) => {
    if (Number(quantity) === 0) return refusal('QUANTITY_NOT_POSITIVE', { field: `rows.${index}.quantity` });
    if (amount && extra) return inputRefusal(`rows.${index}.extra`, 'must be left out for a row with an amount');
    return positiveRefusal(amount ?? extra, `rows.${index}.${amount ? 'amount' : 'extra'}`, currency);
  });

function amountsRefusal(split: SplitInput, currency: Currency): Refusal | undefined {
  const { paid, tax, refund, rows } = split;
  const positiveFields = ['paid', 'shopPrice', 'refund'] as const;
  const found =
    findFirstRefusal(positiveFields, (field) => positiveRefusal(split[field], field, currency)) ??
    moneyRefusal({ currency }, tax, 'tax') ??
    rowsRefusal(split, currency);
  if (found) return found;
  if (tax && tax.minor >= paid.minor) return inputRefusal('tax', 'must be less than what was paid');
  if (refund && refund.minor > paid.minor) return inputRefusal('refund', 'must not be more than what was paid');
  const sum = sumOwnAmounts(rows) + sumExtras(split);
  const addsUp = rows.every(({ amount }) => amount) ? sum === paid.minor : sum < paid.minor;
  return addsUp
    ? undefined
    : inputRefusal('rows', 'must add up to what was paid, with a rest for those without an amount');
}

/** A refund only lowers figures that are sound without it. */
export const splitFiguresRefusal = (split: SplitInput, currency: Currency): Refusal | undefined =>
  amountsRefusal(split, currency) ?? recordFiguresRefusal(toSplitStatement(omit(split, ['refund'])), currency);

const hasValidFigures: SplitPolicy = ({ data, actor, now }, _state, { association, enterprise }) => {
  const { currency } = requireExisting(association.state);
  const { costLimit: limit } = getRules(association);
  const most = mandateFor(requireExisting(enterprise.state), actor, 'COMMIT', now)?.most;
  if (data.paid.minor > limit.minor) return refusal('TOO_LARGE_TO_SPLIT', { limit });
  if (most && data.paid.minor > most.minor) return refusal('ABOVE_MANDATE', { most });
  return splitFiguresRefusal(data, currency);
};

const isRecent: SplitPolicy = ({ data, now }, state, { association }) => {
  const { timeZone } = requireExisting(association.state);
  const firstDay = startOfDay(calendarLater(now, { days: -oldestDays }, timeZone), timeZone);
  const isTooOld = data.happenedAt < firstDay && data.happenedAt !== findCurrentVersion(state)?.happenedAt;
  return isTooOld
    ? inputRefusal('happenedAt', 'must be within the last 90 days. An officer can record older expenses')
    : datesRefusal(data, now, timeZone);
};

/**
 * A shop price claims a saving, which enters the association's signed results. So two officers must be there to vouch
 * for it. The sender can be one of them, but nobody else who ever acted for the payer.
 */
export const hasOfficersForShopPrice: SplitPolicy = ({ data, actor, now }, _state, known) => {
  if (!data.shopPrice) return undefined;
  const officers = listOfficers(known, now)
    .filter((officer) => keepsBooksOf(data, officer, now, requireExisting(known.association.state)))
    .filter((officer) => officer === actor || !everMandated(known.enterprise.state, officer));
  return officers.length >= 2
    ? undefined
    : inputRefusal('shopPrice', 'must be left out, since two officers from other enterprises would have to approve it');
};

export const splitRules = [correctsOwnSplit, namesMembers, hasValidFigures, isRecent, hasOfficersForShopPrice];
