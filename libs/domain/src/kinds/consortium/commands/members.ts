// Commands by which members sell their shares or leave, and by which the system records payments for shares. An
// enterprise that has signed the statutes stays among the `signatures` until it gets its shares.
import { accept, daysAfter, money, described, subtractMoney, type EnterpriseId } from '@jointly/kernel';
import { findUnpaid, withCausingAccount, type CausingAccountLookups } from '../../../accounts/commands/causing-account';
import type { ByEnterprise } from '../../../framework/lookups';
import { amountSchema, countSchema, enterpriseIdSchema, idSchema, optionalFlag } from '../../../framework/schemas';
import { systemOnly } from '../../../framework/system-only';
import type { ConsortiumEvent } from '../events';
import { refusal } from '../refusals';
import { leverageRefusal } from '../rules/guarantees';
import { requireStatutesRule, ruleValue, sharePrice } from '../state/statutes';
import {
  memberConsortiumCommand,
  consortiumCommand,
  leaverConsortiumCommand,
  type ConsortiumRule,
} from './consortium-command';

const hasBuyerSigned: ConsortiumRule<ByEnterprise & { readonly buyerId: EnterpriseId }> = ({ signatures }, { data }) =>
  signatures.get(data.buyerId)?.sellerId === data.enterpriseId ? undefined : refusal('NOT_SOLD_TO');

export const AgreeToShareTransfer = memberConsortiumCommand({
  type: 'AgreeToShareTransfer',
  description:
    'A member agrees to transfer shares to an enterprise that signed for them. The consortium has to consent. It takes two people unless the member’s own delegate does it.',
  fields: {
    buyerId: described(enterpriseIdSchema, 'The enterprise that signed for them and named the seller.'),
    withdraws: optionalFlag('Set this to withdraw the agreement, before the consortium has consented.'),
  },
  mandate: 'PLEDGE',
  // If this is recorded from a signed paper, another person has to confirm it.
  binds: true,
  rules: [hasBuyerSigned],
  decide: ({ data: { withdraws, ...data } }) =>
    accept<ConsortiumEvent>({ type: withdraws ? 'ShareTransferWithdrawn' : 'ShareTransferAgreed', data }),
});

/** Checks the three uses of `LeaveConsortium`: to withdraw a notice, to withdraw a signature, and to give notice. */
const canLeave: ConsortiumRule<ByEnterprise & { readonly stays?: true }> = (consortium, { data }) => {
  const { signatures, shares, leaving } = consortium;
  const { enterpriseId, stays } = data;
  if (stays) return leaving.has(enterpriseId) ? undefined : refusal('NOT_LEAVING');
  if (signatures.has(enterpriseId)) return undefined;
  if (!shares.has(enterpriseId)) return refusal('NOT_A_SHAREHOLDER');
  const isRegistered = consortium.enterpriseId !== undefined;
  if (!isRegistered) return refusal('NOT_REGISTERED');
  if (leaving.has(enterpriseId)) return refusal('LEAVING_ALREADY');
  // Without the contribution of this member, the consortium may not have enough money for its guarantees.
  const noAddedGuarantee = 0;
  return leverageRefusal(consortium, noAddedGuarantee, enterpriseId);
};

export const LeaveConsortium = memberConsortiumCommand({
  type: 'LeaveConsortium',
  description:
    'An enterprise withdraws its signature or, if it holds shares, leaves after the statutes’ notice period. Its shares are then paid back by the last accounts. What it owes stays owed. It takes two people unless the member’s own delegate does it.',
  fields: { stays: optionalFlag('Set this to withdraw the notice, so that the member stays.') },
  mandate: 'PLEDGE',
  binds: true,
  rules: [canLeave],
  decide: ({ now, data: { stays, ...member } }, consortium) => {
    if (stays) return accept<ConsortiumEvent>({ type: 'LeaveWithdrawn', data: member });
    if (consortium.signatures.has(member.enterpriseId)) return accept({ type: 'SignatureWithdrawn', data: member });
    const noticeDays = ruleValue(requireStatutesRule(consortium, 'EXIT_NOTICE_DAYS'));
    return accept({ type: 'LeaveAnnounced', data: { ...member, leavesAt: daysAfter(now, noticeDays) } });
  },
});

/**
 * Ends the signature of an enterprise that has left the association. It does so only before the founding, since a
 * founded consortium decides itself who its members are.
 */
export const EndSignatureOfLeaver = leaverConsortiumCommand({
  type: 'EndSignatureOfLeaver',
  description: 'The system withdraws a former member’s signature, unless the consortium is founded.',
  ends: ({ consortiumId, status, signatures }, { enterpriseId }) =>
    status === 'PROPOSED' && signatures.has(enterpriseId)
      ? [{ type: 'SignatureLapsed', data: { consortiumId, enterpriseId } }]
      : [],
  // Says which of the former member's signed papers are rejected, if they still wait for confirmation.
  rejects: ({ command }, { status }) => status === 'PROPOSED' || command === 'SignStatutes',
});

/** This command ignores items of the account that are neither shares nor loans. Repeating it changes nothing. */
export const RecordSharesPaid = consortiumCommand({
  type: 'RecordSharesPaid',
  description: 'The system records how much of the price of shares is still open, or that a loan was paid out.',
  fields: { chargeId: idSchema, open: countSchema },
  lookups: withCausingAccount,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data }, { charges, loans, enterpriseId: companyId }, known: CausingAccountLookups) => {
    const unpaid = findUnpaid(known, data.chargeId, data.open);
    if (unpaid === undefined) return accept();
    const loan = loans.get(data.chargeId);
    if (loan && unpaid === 0) {
      const { consortiumId, chargeId: loanId } = data;
      return accept<ConsortiumEvent>({ type: 'LoanReceived', data: { consortiumId, loanId, ...loan } });
    }
    const charge = charges.get(data.chargeId);
    if (!charge || charge.open.minor === unpaid) return accept();
    const { enterpriseId, isHeld } = charge;
    const openAmount = money(unpaid, charge.open.currency);
    // The association receives the money for shares that were issued before the registration (`isHeld`). Once the
    // consortium is registered, the association owes it what comes in.
    const isPassedOn = isHeld && companyId !== undefined;
    const passedOn = isPassedOn && {
      held: { enterpriseId: companyId, amount: subtractMoney(charge.open, openAmount) },
    };
    return accept({ type: 'SharesPaid', data: { ...data, open: openAmount, enterpriseId, ...passedOn } });
  },
});

/**
 * Issues shares for the amount that a funding has asked of a member (`called`). Only whole shares are issued. At a
 * price of 100, an amount of 250 gives 2 shares, and the member does not owe the remaining 50.
 */
export const IssueCalledShares = consortiumCommand({
  type: 'IssueCalledShares',
  description: 'The system issues shares for a member’s called contribution to the consortium’s capital.',
  fields: { enterpriseId: enterpriseIdSchema, chargeId: idSchema, fundingId: idSchema, called: amountSchema },

  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data: { called, fundingId, ...ids } }, consortium) => {
    if (consortium.charges.has(ids.chargeId)) return accept();
    const shares = Math.floor(called.minor / sharePrice(consortium).minor);
    const remainder = money(called.minor - shares * sharePrice(consortium).minor, called.currency);
    return accept({ type: 'SharesIssued', data: { ...ids, shares, called: { fundingId, rest: remainder } } });
  },
});
