// Says beforehand where two officers are not enough. The approving commands enforce these rules.
import type { Static } from '@sinclair/typebox';
import { enumSchema, type AnyCommandDefinition, type PersonId } from '@jointly/kernel';

export const thirdPersonRuleSchema = enumSchema('ThirdPersonRule', 'Why an entry needs a third person.', {
  PAYMENT: 'It is a payment of an officer’s firm. Evidence avoids the third person if the money came in.',
  OWN_PAYMENT: 'It is a payment of the sender’s firm. Two people are enough if another officer enters it.',
  FIRM: 'It concerns a firm for which all other coordinators and treasurers act, or once acted.',
  FIRM_AT_TIMES: 'Like FIRM, but only for some inputs, such as a correction or a credit.',
  ROLE: 'It changes a role of the only other coordinator or treasurer.',
});
type ThirdPersonRule = Static<typeof thirdPersonRuleSchema>;

const commandsByRule: readonly (readonly [ThirdPersonRule, readonly string[]])[] = [
  ['PAYMENT', ['EnterPayment']],
  ['ROLE', ['GrantRole', 'RevokeRole']],
  ['FIRM', ['AddPaymentEvidence', 'CorrectBatch', 'ReverseBatch', 'ReverseItem', 'WriteOff']],
  ['FIRM', ['CorrectBasket', 'CorrectCommitment', 'CorrectPledge', 'CorrectSalePromise', 'CorrectShares']],
  ['FIRM', ['CorrectUse', 'GiveLeftoverGoods', 'MovePurchaseOrder', 'MoveRoundBasket', 'MoveSalePromise']],
  ['FIRM', ['EndMembership', 'JoinEntries']],
  ['FIRM_AT_TIMES', ['ExcuseSalePromise', 'ProposeCharges', 'RecordHandOut', 'RecordMarkAudit', 'RecordSaleDelivery']],
  ['FIRM_AT_TIMES', ['SetTariff']],
];

/** A command that is not listed has a rule too, if it names a member and can wait for a second person. */
export function findThirdPersonRule(
  { type, waitsIf, input }: AnyCommandDefinition,
  knownIds: object,
): ThirdPersonRule | undefined {
  // A use by another officer's firm waits only if it replaces a use or that firm's booking, or if a member owns the machine.
  if (type === 'RecordPastUse' && !['corrects', 'enterpriseId', 'ownerId'].some((id) => id in knownIds))
    return undefined;
  const [listedRule] = commandsByRule.find(([, types]) => types.includes(type)) ?? [];
  return listedRule ?? (waitsIf && 'enterpriseId' in input.properties ? 'FIRM_AT_TIMES' : undefined);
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
  if (rule !== 'PAYMENT') return impartial.some((officer) => officer !== sender) ? undefined : rule;
  if (impartial.length >= 2) return impartial.includes(sender) ? undefined : 'OWN_PAYMENT';
  return impartial.length === 1 && helpers.length === 0 ? 'PAYMENT' : 'FIRM';
}
