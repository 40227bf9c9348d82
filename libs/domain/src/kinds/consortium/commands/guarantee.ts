// The consortium guarantees debts of its members, and pays if a member does not.
import { accept, ifSet, money, described, type Money, recordAs } from '@jointly/kernel';
import { noSuch } from '../../../framework/refusals';
import {
  isStillTrue,
  withCausingAccount,
  type CausingAccountLookups,
} from '../../../accounts/commands/causing-account';
import { isNotClusterAgent } from '../../../authority';
import { evidenceSchema } from '../../../parts/evidence';
import { moneyRefusal } from '../../../parts/amounts';
import { amountSchema, countSchema, idSchema } from '../../../framework/schemas';
import { systemOnly } from '../../../framework/system-only';
import type { ConsortiumEvent } from '../events';
import { refusal } from '../refusals';
import { sharesRedeemedEvent } from '../rules/decisions';
import { claimItemId, guaranteedAmount, coverLoss } from '../rules/guarantees';
import { consortiumCommand, isOfficerOrCoordinator, type ConsortiumRule } from './consortium-command';

interface Owing {
  readonly guaranteeId: string;
  readonly debt: Money;
}

/** The open amount of a guaranteed debt can fall, but never rise. */
const debtHasNotRisen: ConsortiumRule<Owing> = (consortium, { data }) => {
  const guarantee = consortium.guarantees.get(data.guaranteeId);
  if (!guarantee || guarantee.claimed) return noSuch('guarantee', 'guaranteeId');
  const invalidAmount = moneyRefusal(consortium, data.debt, 'debt');
  if (invalidAmount) return invalidAmount;
  return data.debt.minor <= guarantee.debt.minor ? undefined : refusal('DEBT_ROSE', { debt: guarantee.debt });
};

const outstandingDebt = {
  fields: {
    guaranteeId: described(idSchema, 'The guarantee, by the id that it got when it was issued.'),
    debt: described(amountSchema, 'The outstanding debt.'),
    evidence: described(evidenceSchema, 'The creditor’s list or claim.'),
  },
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator, debtHasNotRisen],
} as const;

export const RecordGuaranteedDebt = consortiumCommand({
  ...outstandingDebt,
  type: 'RecordGuaranteedDebt',
  description:
    'An officer or a coordinator records the outstanding debt by the creditor’s list. Only this amount is covered. One person is enough: it stays within a guarantee that was decided before.',
  decide: recordAs('GuaranteedDebtRecorded'),
});

export const CallGuarantee = consortiumCommand({
  ...outstandingDebt,
  type: 'CallGuarantee',
  description:
    'An officer or a coordinator records a creditor’s claim for what a member did not pay. The consortium owes the covered part at once, regardless of the limit of guarantees. The member’s own contribution bears it first. One person is enough: each payment that follows takes two people.',
  decide: ({ now, data: { debt, ...claim } }, consortium) => {
    const { enterpriseId: companyId, shares } = consortium;
    const guarantee = { ...consortium.guarantees.get(claim.guaranteeId)!, debt };
    const { enterpriseId, supplierId } = guarantee;
    // The member in debt, and its creditor. Without a supplier, the creditor is the association.
    const debtorAndCreditor = { enterpriseId, ...ifSet({ supplierId }) };
    const loss = { amount: guaranteedAmount(guarantee), dueAt: now, ...coverLoss(consortium, guarantee) };
    const called = { ...claim, ...debtorAndCreditor, companyId: companyId!, ...loss };
    // The member loses its shares, which bear the loss first.
    return accept<ConsortiumEvent>(
      ...(shares.has(enterpriseId) ? [sharesRedeemedEvent(consortium, enterpriseId, 'DEFAULTED', now)] : []),
      { type: 'GuaranteeCalled', data: called },
    );
  },
});

export const RecordRecovery = consortiumCommand({
  type: 'RecordRecovery',
  description: 'The system records how much a member still owes of what the consortium paid for it.',
  fields: { guaranteeId: idSchema, open: countSchema },
  lookups: withCausingAccount,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data }, { guarantees, currency }, known: CausingAccountLookups) => {
    const owedBefore = guarantees.get(data.guaranteeId)?.claimed;
    const amount = money((owedBefore?.minor ?? 0) - data.open, currency);
    const recovery = { ...data, amount, open: money(data.open, currency) };
    // Compares with the item on the member's account by which it owes the amount to the consortium.
    const isUpToDate = isStillTrue(known, claimItemId(data.guaranteeId), { open: data.open });
    const isNew = owedBefore && amount.minor !== 0 && isUpToDate;
    return isNew ? accept({ type: 'GuaranteeRecovered', data: recovery }) : accept();
  },
});
