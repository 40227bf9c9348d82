// Takes back a creditor's claim, or a decision of officers, that was recorded by mistake.
import { accept, described, ifSet, newId } from '@jointly/kernel';
import { isNotClusterAgent } from '../../../authority';
import type { ByEnterprise } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { getOrThrow } from '../../../framework/get-or-throw';
import { idSchema } from '../../../framework/schemas';
import { guaranteeFields, type ConsortiumEvent } from '../events';
import { refusal } from '../refusals';
import { withdrawableClaim, withdrawableDecisions } from '../state/withdrawing';
import { consortiumCommand, isOfficerOrCoordinator, type ConsortiumRule } from './consortium-command';
import { needsSecondOfficer } from './guarantee';
import { isOfficer } from './officers';

const isWithdrawableClaim: ConsortiumRule<ByEnterprise & { readonly guaranteeId: string }> = (consortium, { data }) => {
  const guarantee = consortium.guarantees.get(data.guaranteeId);
  if (!guarantee?.claimed || guarantee.enterpriseId !== data.enterpriseId) return noSuch('guarantee', 'guaranteeId');
  return withdrawableClaim(consortium)?.guaranteeId === data.guaranteeId ? undefined : refusal('CLAIM_STANDS');
};

export const WithdrawGuaranteeClaim = needsSecondOfficer(
  consortiumCommand({
    type: 'WithdrawGuaranteeClaim',
    description:
      'An officer or a coordinator withdraws the last claim of a creditor. Its bills are cancelled, the member gets its shares back, and the guarantee stands again under a new id. It takes two people.',
    fields: {
      guaranteeId: described(idSchema, 'The guarantee that was called.'),
      enterpriseId: guaranteeFields.enterpriseId,
    },
    allowed: [isNotClusterAgent],
    rules: [isOfficerOrCoordinator, isWithdrawableClaim],
    decide: ({ id, data }, consortium) => {
      const { enterpriseId, supplierId, debt, part } = getOrThrow(consortium.guarantees, data.guaranteeId);
      // If the claim cost the member its shares, the credit for those shares (the redemption) is cancelled too.
      const redemptionId = withdrawableClaim(consortium)?.forfeit?.redemptionId;
      const parties = { consortiumId: consortium.consortiumId, enterpriseId, ...ifSet({ supplierId }) };
      // `companyId` is the consortium's own record among the enterprises. A consortium with guarantees always has one.
      const companyId = consortium.enterpriseId ?? enterpriseId;
      const claim = { ...parties, guaranteeId: data.guaranteeId, companyId, ...ifSet({ redemptionId }) };
      return accept<ConsortiumEvent>(
        { type: 'GuaranteeClaimWithdrawn', data: claim },
        // The bills of a claim are named after its guarantee, so the next claim needs a guarantee with another id.
        { type: 'GuaranteeIssued', data: { ...parties, guaranteeId: newId('guarantee', id), debt, part } },
      );
    },
  }),
);

export const WithdrawOfficerDecision = consortiumCommand({
  type: 'WithdrawOfficerDecision',
  description:
    'An officer withdraws a decision of officers to spend or to borrow, which cancels its bill. Spending can be withdrawn until the next accounts are approved, and a loan until it is paid out. One person is enough: one officer took the decision.',
  fields: { decisionId: described(idSchema, 'The decision, as `Consortium.withdrawableDecisions` lists it.') },
  allowed: [isNotClusterAgent],
  rules: [
    isOfficer,
    (consortium, { data }) =>
      withdrawableDecisions(consortium).has(data.decisionId) ? undefined : refusal('DECISION_STANDS'),
  ],
  decide: ({ data }, consortium) => {
    const motion = getOrThrow(withdrawableDecisions(consortium), data.decisionId);
    return accept({ type: 'OfficerDecisionWithdrawn', data: { ...data, motion } });
  },
});
