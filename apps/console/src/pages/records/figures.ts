// The figures of one version of a record, as its page and a replay show them.
// A record is a joint action that was entered after it happened. It has the phase RECORDED once it is approved. A part
// is one member's share. The saving is proven (`saved`) if the record `isHard`, and otherwise estimated (`softSaved`).
import { present, type Column, type TableColumns } from '../../components';
import type { SummaryFigure } from '../../parts/joint-actions/summary';
import { nameColumn } from '../../parts/members/member-column';
import { isAboveZero } from '../../parts/money/amounts';
import { nameParty } from '../../parts/records/listed';
import { listUses } from '../../parts/records/uses';
import { joinWithCommas } from '../../texts/join';
import type { Visit } from '../../visit';
import type { Part, ShownRecord, Version } from './query';

/** An imported fair or machine may count something other than stands or hours. It then gets the general words. */
const getKindOfUnit = ({ kind, unit }: Version) => (kind === 'SALE' || !unit || unit === 'h' ? kind : 'PURCHASE');

export const nameQuantity = ({ t }: Visit, version: Version) =>
  t('recorded.form.quantity', { kind: getKindOfUnit(version) });

export const hasObjection = ({ parts }: Version): boolean => parts.some(({ answer }) => answer === 'OBJECTED');

/** Finds what this member paid to the supplier for the group. */
export const findOutlay = ({ paidBy }: Version, memberId: string | undefined) =>
  paidBy?.find(({ enterprise }) => enterprise?.id === memberId)?.amount;

/** Each of several payers has its amount, if the viewer may see it. */
function namePayers({ format }: Visit, version: Version): string | undefined {
  const names = version.payingMembers?.map((payer, _index, { length: payerCount }) => {
    const outlay = payerCount > 1 && findOutlay(version, payer.id);
    return outlay ? `${format.name(payer)} (${format.money(outlay)})` : format.name(payer);
  });
  return names?.length ? format.list(names) : undefined;
}

type Settled = Pick<Version, 'settlement' | 'isRepaid' | 'isDebtOnly'> & {
  readonly payingMembers: readonly unknown[] | null;
};

/**
 * Whether the members are to repay those who paid the supplier, outside the association's books. `isRepaid` rules that
 * out: it means that the payers had their money back before the record was entered.
 */
export const isRepaidToPayer = ({ settlement, payingMembers, isRepaid }: Settled): boolean =>
  settlement === 'OUTSIDE' && !isRepaid && Boolean(payingMembers?.length);

export function nameSettlement({ t }: Visit, version: Settled): string {
  // Such a record only carries over what members still owe its payer, and counts in no result.
  if (version.isDebtOnly) return t('change.field.isDebtOnly');
  if (version.isRepaid) return t('change.field.isRepaid');
  return isRepaidToPayer(version) ? t('code.REPAID_TO_PAYER') : t(`recorded.page.settlement.${version.settlement}`);
}

export function listRecordFigures(visit: Visit, version: Version): SummaryFigure[] {
  const { t, format } = visit;
  const { kind, priceAlone, comparedAt, approvedAt } = version;
  const fee = version.settlement === 'BILLED' && version.purchaseFee;
  const approvers = format.list(version.approvers.map(format.name));
  return present<SummaryFigure>([
    [t('recorded.page.happenedAt'), format.dayAndYear(version.happenedAt)],
    [t('recorded.form.party', { kind }), nameParty(visit, version)],
    [t('recorded.page.partyMember', { kind }), version.partyMember && format.name(version.partyMember)],
    [t('recorded.kinds.MACHINE'), version.machine?.title],
    [t('common.invoiceNumber'), version.reference],
    [t('recorded.page.total'), version.total],
    [t('recorded.page.costs', { kind }), version.costs],
    [t('recorded.form.amounts.tax'), version.tax],
    fee && [t('change.field.purchaseFee'), format.percent(fee)],
    [t('recorded.page.fee', { kind }), version.commission],
    [t('recorded.page.grant'), version.grant],
    priceAlone && [t('recorded.form.amounts.priceAlone', { kind: getKindOfUnit(version) }), format.money(priceAlone)],
    comparedAt && [t('recorded.page.comparedAt'), format.dayAndYear(comparedAt)],
    [t('change.field.paidBy'), namePayers(visit, version)],
    [t('navigation.to.money'), nameSettlement(visit, version)],
    version.hasAgentHelped === true && [t('recorded.page.helpedBy'), t('recorded.page.agent')],
    [t('recorded.page.enteredBy'), joinWithCommas(format.name(version.enteredBy), format.day(version.enteredAt))],
    approvedAt && approvers !== '' && [t('common.approvedBy'), joinWithCommas(approvers, format.day(approvedAt))],
  ]);
}

export const getQuantity = ({ unit }: Version, quantity: string | null) =>
  quantity && (unit ? { value: quantity, unit } : Number(quantity));

/** The record as it stands, or an earlier version, which has no results. */
type AnyVersion = Version & Partial<Pick<ShownRecord, 'phase' | 'resultsByMember'>>;

/** Only an approved record has results. Any other version shows the saving that was entered. */
export function nameSaving({ t }: Visit, { phase, isHard }: AnyVersion): string {
  if (phase !== 'RECORDED') return t('recorded.page.savedAsEntered');
  return isHard ? t('saving.saved') : t('results.estimated');
}

/** A part to which its member objects saves nothing, until officers have answered. */
function findSaving({ phase, isHard, resultsByMember }: AnyVersion, { enterprise, answer, saved }: Part) {
  if (!saved || answer === 'OBJECTED') return null;
  if (phase !== 'RECORDED') return saved;
  const results = resultsByMember?.find((row) => row.enterprise?.id === enterprise?.id);
  return isHard ? results?.saved : results?.softSaved;
}

export const answerTones = { NONE: undefined, CONFIRMED: 'good', OBJECTED: 'bad', UPHELD: undefined } as const;

export function partColumns(visit: Visit, version: AnyVersion): TableColumns<Part> {
  const { t } = visit;
  const { kind, parts } = version;
  const isCompared = parts.some(({ alone }) => alone);
  return {
    member: { ...nameColumn(visit), note: (part) => listUses(visit, version, part) },
    quantity: parts.some(({ quantity }) => quantity) && {
      label: nameQuantity(visit, version),
      value: ({ quantity }) => getQuantity(version, quantity),
      total: true,
    },
    amount: { label: t('recorded.page.cost', { kind }), value: 'amount', total: true },
    fee: parts.some(({ fee }) => fee) && { label: t('recorded.page.fee', { kind }), value: 'fee', total: true },
    tax: parts.some(({ tax }) => isAboveZero(tax)) && { label: t('recorded.page.tax'), value: 'tax', total: true },
    grant: parts.some(({ subsidy }) => isAboveZero(subsidy)) && {
      label: t('recorded.page.grant'),
      value: 'subsidy',
      total: true,
    },
    alone: isCompared && { label: t('recorded.page.alone'), value: 'alone', total: true },
    saved: isCompared && { label: nameSaving(visit, version), value: (part) => findSaving(version, part) },
    answer: parts.some(({ answer }) => answer !== 'NONE') && {
      ...answerColumn(visit),
      note: ({ objection }) => objection,
      place: 'full',
    },
  };
}

export const answerColumn = ({ t }: Visit): Column<Part> => ({
  label: t('recorded.page.answer'),
  value: ({ answer }) => t(`recorded.answers.${answer}`),
  tone: ({ answer }) => answerTones[answer],
  isSelfExplanatory: true,
});
