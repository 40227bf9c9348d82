// Usually one officer enters something and another approves it. An officer may not approve what concerns their own
// firm, so some entries need a third person. This file says which, so that a form can warn before it is filled in. It
// enforces nothing: the approving commands do that.
import type { Static } from '@sinclair/typebox';
import { enumSchema, type AnyCommandDefinition, type PersonId } from '@jointly/kernel';
import { billingCommands } from './own-firm/trial';

export const thirdPersonRuleSchema = enumSchema('ThirdPersonRule', 'Why an entry needs a third person.', {
  PAYMENT: 'It is a payment of an officer’s firm. Evidence avoids the third person if the money came in.',
  OWN_PAYMENT: 'It is a payment of the sender’s firm. Two people are enough if another officer enters it.',
  FIRM: 'It concerns a firm for which all other coordinators and treasurers act, or once acted.',
  FIRM_AT_TIMES: 'Like FIRM, but only for some inputs, such as a correction or a credit.',
  ROLE: 'It changes a role of the only other coordinator or treasurer.',
  GAIN: 'Like FIRM, but only if it has to be approved, and favours the firm but not most members concerned.',
  SUPPLIER: 'Like FIRM, if the firm is the supplier.',
  INVOICE: 'Like SUPPLIER, if the invoice has to be approved, for example because it exceeds `tolerance`.',
  SET_UP: 'Like FIRM, if the set-up of the firm’s machine has a tariff.',
  MANDATE: 'A paper makes the only other officer a delegate of the sender’s firm.',
  COSTS: 'If both officers record costs above `limit`, neither can share the sale’s proceeds.',
  ABOVE_LIMIT: 'An award above `limit` needs several approvals.',
  BOTH_GAIN: 'Like GAIN, but only if it favours the sender’s firm too. Otherwise it needs no approval.',
  SAME_FIRM: 'All coordinators and treasurers have acted for the same firm in this joint action.',
  NEXT_STEP: 'Like SAME_FIRM, but the third person takes the next step, and needs a role for it.',
  SHEET: 'All coordinators and treasurers act, or once acted, for a firm on the weighing sheet.',
  SPLIT: 'All coordinators and treasurers act, or once acted, for the firm that splits an expense.',
});
export type ThirdPersonRule = Static<typeof thirdPersonRuleSchema>;

const commandsByRule: readonly (readonly [ThirdPersonRule, readonly string[]])[] = [
  ['PAYMENT', ['EnterPayment']],
  ['ROLE', ['DismissLeader', 'GrantRole', 'RevokeRole']],
  ['FIRM', ['AddPaymentEvidence', 'CorrectBatch', 'ReverseBatch', 'ReverseItem', 'WriteOff']],
  ['FIRM', ['CorrectBasket', 'CorrectCommitment', 'CorrectPledge', 'CorrectSalePromise', 'CorrectShares']],
  ['FIRM', ['CorrectUse', 'GiveLeftoverGoods', 'MovePurchaseOrder', 'MoveRoundBasket', 'MoveSalePromise']],
  ['FIRM', ['EndMembership', 'JoinEntries']],
  ['FIRM_AT_TIMES', ['ExcuseSalePromise', 'ProposeCharges', 'RecordHandOut', 'RecordMarkAudit', 'RecordSaleDelivery']],
  ['FIRM_AT_TIMES', ['SetTariff']],
  ['GAIN', ['CompleteRun', 'CorrectRunCost', 'ProposeDistribution', 'RecordInvoice', 'RecordRoundInvoice']],
  ['GAIN', ['RecordSaleDeliveries']],
  ['SUPPLIER', ['BuyAtKnownPrice']],
  ['INVOICE', ['RecordInvoice']],
  ['SET_UP', ['CommissionAsset', 'RegisterAsset']],
  ['MANDATE', ['AppointDelegate']],
  ['COSTS', ['RecordSaleCost']],
  ['ABOVE_LIMIT', ['AwardDirectly', 'BuyAtKnownPrice', 'ProposeSupplyTerms']],
  ['BOTH_GAIN', ['AbsorbExcessCost', 'AcceptRoundFigures', 'BillRound', 'LeaveOutUnpaid', 'WithdrawInspection']],
  [
    'SAME_FIRM',
    ['AwardDirectly', 'OpenFair', 'ProposeCampaignBudget', 'ProposeSaleContract', 'RecordHandOut', 'RecordMarkAudit'],
  ],
  ['NEXT_STEP', ['RecordDelivery', 'SendSaleLot']],
  ['SHEET', ['RecordSaleDeliveries']],
  ['SPLIT', ['SplitExpense']],
];

/** These commands can wait for an approval, but favour no single member. */
const favouringNoMember = [
  'ChangeAccessRules',
  'CorrectFoundersPayee',
  'MoveBidDeadline',
  'RecordOffer',
  'VoidAssetCost',
  'VoidCampaignCost',
];

/**
 * Lists the rules that may apply to a command. One that `commandsByRule` lacks still gets a rule if it can wait for an
 * approval (`waitsIf`), and either names a member or can change members' bills.
 */
export function listThirdPersonRules(
  { type, waitsIf, input }: AnyCommandDefinition,
  knownIds: object,
): ThirdPersonRule[] {
  // A use by another officer's firm waits only if it replaces a use or that firm's booking, or if a member owns the machine.
  if (type === 'RecordPastUse' && !['corrects', 'enterpriseId', 'ownerId'].some((id) => id in knownIds)) return [];
  const listedRules = commandsByRule.filter(([, types]) => types.includes(type)).map(([rule]) => rule);
  if (listedRules.length > 0 || !waitsIf) return listedRules;
  if ('enterpriseId' in input.properties || 'party' in input.properties) return ['FIRM_AT_TIMES'];
  return billingCommands.has(type) && !favouringNoMember.includes(type) ? ['GAIN'] : [];
}

/** An officer's firm, with the people who never acted for it. */
interface Stake {
  /** The book's own coordinators and treasurers. */
  readonly impartial: readonly PersonId[];
  /** The association's officers who can help in a consortium's book. */
  readonly helpers: readonly PersonId[];
}

/** Returns the rule that applies if this sender's command concerns the firm. Undefined if two officers are enough. */
export function applyToFirm(rule: ThirdPersonRule, sender: PersonId, stake: Stake): ThirdPersonRule | undefined {
  const { impartial, helpers } = stake;
  if (rule === 'SHEET') return impartial.length === 0 ? rule : undefined;
  if (rule !== 'PAYMENT') return impartial.some((officer) => officer !== sender) ? undefined : rule;
  // A payment should be both entered and confirmed by officers who never acted for the firm.
  if (impartial.length >= 2) return impartial.includes(sender) ? undefined : 'OWN_PAYMENT';
  return impartial.length === 1 && helpers.length === 0 ? 'PAYMENT' : 'FIRM';
}
