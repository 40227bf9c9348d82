// Events about a consortium that guarantees debts of its members.
import { defineEvent, moneySchema, optional, described } from '@jointly/kernel';
import { evidenceAbout } from '../../../parts/evidence';
import { amountSchema, enterpriseIdSchema, idSchema, instantSchema } from '../../../framework/schemas';
import { fractionSchema } from '../../../book-owner/schemas';

const guaranteeIds = { consortiumId: idSchema, guaranteeId: idSchema };

export const guaranteeFields = {
  enterpriseId: described(enterpriseIdSchema, 'The member that has the debt.'),
  supplierId: optional(idSchema, 'The creditor: a bank or another supplier. Absent for the association itself.'),
  debt: described(amountSchema, 'The outstanding debt, by the creditor’s latest list.'),
  part: described(fractionSchema, 'The part of it that is covered, such as "7/10".'),
};

export const GuaranteeIssued = defineEvent(
  'GuaranteeIssued',
  'The consortium issued a guarantee for a part of a member’s outstanding debt.',
  { ...guaranteeIds, ...guaranteeFields },
);

export const GuaranteedDebtRecorded = defineEvent(
  'GuaranteedDebtRecorded',
  'The outstanding part of a guaranteed debt was recorded by the creditor’s list. Once it is zero, nothing is covered any more.',
  { ...guaranteeIds, debt: amountSchema, evidence: evidenceAbout('consortiumId') },
);

export const GuaranteedDebtCorrected = defineEvent(
  'GuaranteedDebtCorrected',
  'Two people corrected the outstanding debt that was last recorded for a guarantee.',
  { ...guaranteeIds, debt: amountSchema },
);

export const GuaranteeCalled = defineEvent(
  'GuaranteeCalled',
  'A creditor claimed a guarantee because a member did not pay. The consortium owes the creditor the covered part, and the member owes this amount to the consortium.',
  {
    ...guaranteeIds,
    enterpriseId: enterpriseIdSchema,
    supplierId: optional(idSchema),
    /** The consortium's own record among the enterprises. */
    companyId: enterpriseIdSchema,
    amount: amountSchema,
    dueAt: instantSchema,
    /** The part of `amount` that the member's own contribution does not cover. */
    open: amountSchema,
    /** The reserves that are left after this loss. */
    reserves: amountSchema,
    /** The value of one share after this loss. */
    perShare: amountSchema,
    evidence: evidenceAbout('consortiumId'),
  },
);

export const GuaranteeClaimWithdrawn = defineEvent(
  'GuaranteeClaimWithdrawn',
  'Two people withdrew a creditor’s claim. Its bills are cancelled, and the member has its shares again. A GuaranteeIssued follows.',
  {
    ...guaranteeIds,
    enterpriseId: enterpriseIdSchema,
    supplierId: optional(idSchema),
    /** The consortium's own record among the enterprises. */
    companyId: enterpriseIdSchema,
    /** Set if the member lost its shares by the claim. */
    redemptionId: optional(idSchema),
  },
);

export const GuaranteeRecovered = defineEvent(
  'GuaranteeRecovered',
  'A member paid back a part of what the consortium had paid for it. The reserves get back what they bore of it.',
  {
    ...guaranteeIds,
    /** Negative if a payment bounced. */
    amount: moneySchema,
    /** What the member still owes the consortium for the guarantee. */
    open: amountSchema,
    waived: optional(
      amountSchema,
      'The part of the loss that mediators have taken off the claim so far. It is not recovered.',
    ),
  },
);
