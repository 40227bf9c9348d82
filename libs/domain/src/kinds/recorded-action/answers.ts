// Members' answers to a record, which is a joint action that was entered afterwards. Nobody has asked them before, so
// each may confirm its own part or object to it. A split is an expense that a member paid and entered itself, to share
// it with others.
import { Type } from '@sinclair/typebox';
import { isEqual, omit } from 'es-toolkit';
import { accept, daysAfter, Decimal, inputRefusal, optional, type EnterpriseId, type Instant } from '@jointly/kernel';
import { isWithinMandate, type AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import type { ByEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { objectionSchema } from '../../framework/schemas';
import { extendUnlessOver, type Closure } from '../../party-states/association/closures';
import { actsFor, noEnterprise } from '../../party-states/enterprise/state';
import type { RecordPart } from './events';
import { listAskedMembers } from './member-debts';
import { hasSamePayers } from './payers';
import { memberRecordCommand, seesRecord, type RecordRule } from './record-command';
import { refusal } from './refusals';
import type { RecordShare } from './shares';
import { describeBurden, findPart, type RecordedAction } from './state';
import type { RecordRow, RecordStatement } from './statement';
import { lookUpMembers } from './approvals';
import { findSplitAuthor, listLinkedFirms, listSplitFirms } from './split/counting';
import { enterpriseStream } from '../../framework/streams';

export const daysToObject = 90;

const hasPart: RecordRule<ByEnterprise, AssociationLookups> = (record, command, known) => {
  if (findPart(record.current, command.data.enterpriseId)) return undefined;
  return seesRecord(record, command, known) ? noSuch('participant', 'enterpriseId') : noSuch('record', 'recordId');
};

/** What the member agrees to pay by confirming, in minor units. The delegate's mandate has to cover it. */
function calculateCommitment({ enterpriseId }: ByEnterprise, { current }: RecordedAction): Decimal {
  const part = findPart(current, enterpriseId);
  const isAsked = part && current && listAskedMembers(current).includes(enterpriseId);
  return new Decimal(isAsked ? describeBurden(current, part).cost : 0);
}

/**
 * Nobody can object while the association is closed. So a member that has not answered gets time after the reopening.
 */
export const findEndOfObjection = ({ answer, objectionEndsAt }: Partial<RecordPart>, closures?: readonly Closure[]) =>
  objectionEndsAt && answer === 'NONE' ? extendUnlessOver(objectionEndsAt, closures) : objectionEndsAt;

const mayStillObject: RecordRule<ByEnterprise, AssociationLookups> = ({ current }, { data, now }, { association }) => {
  const part = findPart(current, data.enterpriseId);
  const until = findEndOfObjection(part ?? {}, requireExisting(association.state).closures) ?? now;
  if (part?.answer === 'UPHELD') return refusal('ALREADY_DECIDED', { status: 'decided', field: 'enterpriseId' });
  return now >= until ? refusal('TOO_LATE_TO_OBJECT', { until }) : undefined;
};

/** The author could otherwise take its split out of the results, and still be owed the shares. */
const isNotAuthor: RecordRule<ByEnterprise> = ({ current }, { data }) =>
  current?.splitBy === data.enterpriseId && !current.isCorrectedByOfficers
    ? inputRefusal('enterpriseId', 'must not be the author of the split. Correct it, or have it withdrawn')
    : undefined;

export const ObjectToRecordedAction = memberRecordCommand({
  type: 'ObjectToRecordedAction',
  description:
    'A member objects to its part in a record, within 90 days. That part is left out of the results until two officers correct or uphold it. A bill stays, and can be disputed. One person is enough: it is the member’s own affair.',
  fields: {
    reason: objectionSchema,
    isForPayer: optional(
      Type.Boolean(),
      'Whether the author of a split reads the reason. Absent for yes if nobody approved the split, and otherwise for no.',
    ),
  },
  mandate: 'COMMIT',
  rules: [hasPart, isNotAuthor, mayStillObject],
  decide: ({ data }, { current }) =>
    accept({ type: 'RecordedActionObjectedTo', data: { ...(current?.checksNeeded && { isForPayer: true }), ...data } }),
});

export const ConfirmRecordedAction = memberRecordCommand({
  type: 'ConfirmRecordedAction',
  description:
    'A member’s own delegate confirms its part in a record, or takes back its objection. One person is enough: it is the member’s own affair.',
  mandate: 'COMMIT',
  // The event then records at which revisions these firms were read, for the audit.
  lookupsOf: ({ current }, association) =>
    Object.fromEntries((current ? listSplitFirms(current) : []).map((id) => [id, enterpriseStream(association, id)])),
  rules: [
    // Otherwise one officer could end an objection alone.
    (_record, { actor, now }, { enterprise }) =>
      actsFor(enterprise.state, actor, now) ? undefined : refusal('NO_MANDATE', { scope: 'commit' }),
    hasPart,
    isWithinMandate('COMMIT', calculateCommitment),
  ],
  decide({ association, actor, data }, { current }, known) {
    if (findPart(current, data.enterpriseId)?.answer === 'CONFIRMED') return accept();
    if (!current?.splitBy) return accept({ type: 'RecordedActionConfirmed', data });
    const firms = listSplitFirms(current);
    const members = lookUpMembers(association, firms, known);
    // These are the other firms in the split for which one of this member's delegates ever acted.
    const linkedFirms = listLinkedFirms(data.enterpriseId, actor, firms, (id) => members[id]?.state ?? noEnterprise);
    return accept({ type: 'RecordedActionConfirmed', data: { ...data, linkedFirms } });
  },
});

type Correction = RecordStatement & { readonly upholds?: readonly EnterpriseId[] };

/** A changed part gives its member new time to object. A confirmation stays unless more is asked than was confirmed. */
function toChangedPart(
  share: RecordShare,
  earlier: RecordPart | undefined,
  after: Correction,
  now: Instant,
): RecordPart {
  const part = { ...share, objectionEndsAt: daysAfter(now, daysToObject) };
  const confirmed = earlier?.confirmed;
  const { cost, isBilled } = describeBurden(after, share);
  const isCovered = confirmed && cost <= confirmed.cost && (confirmed.isBilled || !isBilled);
  // In a member's own correction, the lowest share since the confirmation counts. After 30 and 20, it asks again for 30.
  if (after.splitBy && confirmed)
    return isCovered
      ? { ...part, answer: 'CONFIRMED', confirmed: { cost, isBilled } }
      : { ...part, answer: 'NONE', confirmed };
  return isCovered ? { ...part, answer: 'CONFIRMED', confirmed } : { ...part, answer: 'NONE' };
}

/**
 * Returns a member's part in a new version of a record: its share, and what becomes of its earlier answer.
 * - If nothing changes for the member, its answer and its time to object stay.
 * - Otherwise it gets new time to object. On the same terms, a confirmation of 100 covers 90, but not 110.
 * - An objection ends only if the member's own rows change, or the officers uphold its part. In a split, a changed cost
 *   ends it too.
 */
export function toPart(share: RecordShare, record: RecordedAction, after: Correction, now: Instant): RecordPart {
  const { current: before, objectedRows = [] } = record;
  const isSplit = findSplitAuthor(before, after) !== undefined;
  const storedPart = findPart(before, share.enterpriseId);
  // In a split, only the member can renew a confirmation after its objection. Its debt stays in `agreedDebts`.
  const earlier: RecordPart | undefined =
    isSplit && storedPart?.answer === 'OBJECTED' ? omit(storedPart, ['confirmed']) : storedPart;
  // A split's texts are encrypted and can't be compared. Unless the server found them unchanged, all are asked again.
  const keepsTexts = !after.splitBy || after.keepsTextsOf === before?.version;
  const mayKeepAnswer = before !== undefined && keepsTexts && hasSamePayers(before, after);
  const changed = toChangedPart(share, mayKeepAnswer ? earlier : undefined, after, now);
  const isTypedByMember = after.splitBy === share.enterpriseId;
  if (isTypedByMember) return { ...changed, answer: 'CONFIRMED', confirmed: describeBurden(after, share) };
  const ownRows = (rows: readonly RecordRow[]) => rows.filter((row) => row.enterpriseId === share.enterpriseId);
  const keepsRows = (rows: readonly RecordRow[]) => isEqual(ownRows(rows), ownRows(after.rows));
  const stillObjected: RecordPart = { ...changed, answer: 'OBJECTED' };
  // The member is new in this version. Officers can't end an objection by removing its rows and entering them again.
  if (!before || !earlier) return !isSplit && keepsRows(objectedRows) ? stillObjected : changed;
  const keepsCost = describeBurden(before, earlier).cost === describeBurden(after, share).cost;
  const endsAnyObjection = !keepsRows(before.rows) || (isSplit && !keepsCost);
  if (endsAnyObjection) return changed;
  const isObjected = earlier.answer === 'OBJECTED';
  const isUpheld = after.upholds?.includes(share.enterpriseId);
  if (isObjected && !isUpheld) return stillObjected;
  const hasSameTerms =
    mayKeepAnswer && before.settlement === after.settlement && before.happenedAt === after.happenedAt;
  const earlierShare = omit(earlier, ['answer', 'objectionEndsAt', 'confirmed']);
  if (!hasSameTerms || !isEqual(earlierShare, share)) return changed;
  // Upholding a part ends the time to object. Otherwise the member could confirm its part, and then object again.
  return isObjected ? { ...earlier, answer: 'UPHELD', objectionEndsAt: now } : earlier;
}
