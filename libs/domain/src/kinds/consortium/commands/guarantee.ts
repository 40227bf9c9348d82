// A consortium can guarantee a part of a member's debt, such as 7/10 of a bank loan. These commands record how much of
// the debt is outstanding. If the member does not pay, the creditor "calls" the guarantee. The consortium then pays the
// covered part, and recovers it from the member. A guarantee has a `claimed` amount once it was called.
import {
  accept,
  described,
  ifSet,
  money,
  orThrow,
  recordAs,
  type CommandDefinition,
  type DomainEvent,
  type Money,
  type StreamState,
} from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { noSuch } from '../../../framework/refusals';
import {
  findReduction,
  findUnpaid,
  withCausingAccount,
  type CausingAccountLookups,
} from '../../../accounts/commands/causing-account';
import { isNotClusterAgent } from '../../../authority';
import { needsSecondPerson } from '../../../authority/second-person';
import type { ByEnterprise } from '../../../framework/lookups';
import { evidenceSchema } from '../../../parts/evidence';
import { moneyRefusal } from '../../../joint-action/amounts';
import { amountSchema, countSchema, idSchema } from '../../../framework/schemas';
import { systemOnly } from '../../../framework/system-only';
import { withSame } from '../../../framework/replacing';
import { guaranteeFields, type ConsortiumEvent } from '../events';
import { refusal } from '../refusals';
import { sharesRedeemedEvent } from '../rules/decisions';
import { claimItemId, guaranteedAmount, coverLoss, leverageRefusal } from '../rules/guarantees';
import type { ConsortiumState } from '../state/consortium';
import { consortiumCommand, isOfficerOrCoordinator, type ConsortiumRule } from './consortium-command';

interface OutstandingDebt {
  readonly guaranteeId: string;
  readonly debt: Money;
}

/** The open amount of a guaranteed debt can fall, but never rise. */
const debtHasNotRisen: ConsortiumRule<OutstandingDebt> = (consortium, { data }) => {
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

/**
 * Checks a corrected debt. It can be as high as the debt was before the wrong record. If the correction raises the
 * guaranteed amount, the consortium's capital and reserves must still suffice for all guarantees.
 */
const fitsTheEarlierDebt: ConsortiumRule<OutstandingDebt & ByEnterprise> = (consortium, { data }) => {
  const currentGuarantee = consortium.guarantees.get(data.guaranteeId);
  const earlierGuarantee = consortium.earlierGuarantees?.get(data.guaranteeId);
  if (earlierGuarantee?.enterpriseId !== data.enterpriseId) return noSuch('guarantee', 'guaranteeId');
  const wasCalled = currentGuarantee?.claimed !== undefined;
  if (wasCalled) return noSuch('guarantee', 'guaranteeId');
  const invalidAmount = moneyRefusal(consortium, data.debt, 'debt');
  if (invalidAmount) return invalidAmount;
  if (data.debt.minor > earlierGuarantee.debt.minor) return refusal('DEBT_ROSE', { debt: earlierGuarantee.debt });
  const correctedCover = guaranteedAmount({ ...earlierGuarantee, debt: data.debt }).minor;
  const presentCover = currentGuarantee ? guaranteedAmount(currentGuarantee).minor : 0;
  const addedCover = correctedCover - presentCover;
  return addedCover > 0 ? leverageRefusal(consortium, addedCover) : undefined;
};

const correctGuaranteedDebt = consortiumCommand({
  type: 'CorrectGuaranteedDebt',
  description:
    'An officer or a coordinator corrects the outstanding debt that was last recorded, also if it was zero. It can be as high as the debt before that record. It takes two people.',
  fields: {
    guaranteeId: outstandingDebt.fields.guaranteeId,
    enterpriseId: guaranteeFields.enterpriseId,
    debt: outstandingDebt.fields.debt,
  },
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator, fitsTheEarlierDebt],
  replacesWaiting: withSame('guaranteeId', 'enterpriseId'),
  decide: ({ data: { enterpriseId: _, ...data } }) => accept({ type: 'GuaranteedDebtCorrected', data }),
});

const inEveryCase = () => true;

/** Wraps a command, so that it takes effect only once another officer or coordinator has approved it. */
export const needsSecondOfficer = <Data, Known extends Record<string, StreamState>, Event extends DomainEvent>(
  definition: CommandDefinition<Data, ConsortiumState, Known, Event>,
) =>
  needsSecondPerson(definition, inEveryCase, (command, state, known) => {
    // These are the checks on the person who approves.
    const agentRefusal = isNotClusterAgent(command, state, known);
    if (agentRefusal) return agentRefusal;
    if (state.status === 'ABSENT') return noSuch('consortium');
    return isOfficerOrCoordinator(state, command, known);
  });

export const CorrectGuaranteedDebt = needsSecondOfficer(correctGuaranteedDebt);

export const CallGuarantee = consortiumCommand({
  ...outstandingDebt,
  type: 'CallGuarantee',
  description:
    'An officer or a coordinator records a creditor’s claim for what a member did not pay. The consortium owes the covered part at once, regardless of the limit of guarantees. The member’s own contribution bears it first. One person is enough: each payment that follows takes two people.',
  decide: ({ now, data: { debt, ...claim } }, consortium) => {
    const { shares } = consortium;
    // Only a registered consortium can issue guarantees.
    const companyId = orThrow(consortium.enterpriseId, 'the consortium’s own enterprise');
    const guarantee = { ...getOrThrow(consortium.guarantees, claim.guaranteeId), debt };
    const { enterpriseId, supplierId } = guarantee;
    // Without a supplier, the creditor is the association.
    const debtorAndCreditor = { enterpriseId, ...ifSet({ supplierId }) };
    const loss = { amount: guaranteedAmount(guarantee), dueAt: now, ...coverLoss(consortium, guarantee) };
    const calledGuarantee = { ...claim, ...debtorAndCreditor, companyId, ...loss };
    // The member loses its shares, which bear the loss first.
    return accept<ConsortiumEvent>(
      ...(shares.has(enterpriseId) ? [sharesRedeemedEvent(consortium, enterpriseId, 'DEFAULTED', now)] : []),
      { type: 'GuaranteeCalled', data: calledGuarantee },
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
    const { claimed: owedBefore, loss } = guarantees.get(data.guaranteeId) ?? {};
    // The member's debt to the consortium is an item on its account.
    const billId = claimItemId(data.guaranteeId);
    const unpaid = findUnpaid(known, billId, data.open);
    if (!owedBefore || !loss || unpaid === undefined) return accept();
    // If mediators lower the bill, the member owes less, but the consortium gets nothing back.
    const waived = Math.max(0, Math.min(findReduction(known, billId), loss.all - unpaid));
    const repaid = owedBefore.minor + (loss.waived ?? 0) - unpaid - waived;
    if (unpaid === owedBefore.minor && repaid === 0) return accept();
    const recovery = { ...data, amount: money(repaid, currency), open: money(unpaid, currency) };
    return accept({
      type: 'GuaranteeRecovered',
      data: { ...recovery, ...(waived > 0 && { waived: money(waived, currency) }) },
    });
  },
});
