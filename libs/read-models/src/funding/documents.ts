// What the read model of fundings stores and the API shows. `perEnterprise` and `sumOf` limit who may see a field.
import { Type } from '@sinclair/typebox';
import { enterpriseIdSchema, FundingOpened, grantFields, idSchema, instantSchema } from '@jointly/domain';
import {
  moneySchema,
  perEnterprise,
  nullable,
  described,
  sumOf,
  enumSchema,
  type ActionRef,
  type Instant,
} from '@jointly/kernel';
import { id, sealedText, defineDocument, type DocumentOf, type ListedDocumentOf } from '../document';

const pledge = defineDocument('Pledge', 'What a member pledged.', {
  id,
  enterpriseId: enterpriseIdSchema,
  amount: described(moneySchema, 'The sum of money, with the decimals of its currency.'),
  status: enumSchema('PledgeStatus', 'Whether a pledge still holds, and how it ended.', {
    PLEDGED: 'It is binding if the target is reached.',
    WITHDRAWN: 'It was withdrawn.',
    CALLED: 'It is owed.',
    RECEIVED: 'It is paid.',
    NOT_CALLED: 'It is not binding: the target was not reached, or was reached without it.',
    RETURNED: 'It was repaid or is no longer owed, except for its part of what was spent or lost.',
  }),
  called: nullable(moneySchema, 'The amount that was called. Null before that.'),
  chargeId: nullable(idSchema, 'The charge on its account, once it is called.'),
  dueAt: nullable(instantSchema, 'The deadline for paying the pledge. Null until a payment is asked for.'),
  borne: nullable(moneySchema, 'Its part of what was spent or lost. Null until the rest is given back.'),
});
export type PledgeDocument = DocumentOf<typeof pledge>;

const grant = defineDocument('Grant', 'A grant from an outside party.', {
  id,
  ...grantFields,
  partyId: nullable(idSchema, 'The enterprise or supplier on whose account it is. Null if the grantor has none.'),
  isPaid: described(
    Type.Boolean(),
    'Whether nothing of it is owed any more, because it was paid, written off or repaid. Always false if its grantor has no account.',
  ),
  bridgeId: nullable(idSchema, 'Who advances it until it is paid. Null for nobody.'),
  borne: nullable(moneySchema, 'The part of it that was spent or lost. Null until the rest is repaid.'),
});

/** For sums of `pledges`. Until `outcome` is set, pledges change, so a sum could reveal one member's part. */
const ofPledges = { parts: 'pledges', once: 'outcome' };
const { target, closesAt, fixedPledge } = FundingOpened.schema.properties;

export const fundingShape = defineDocument(
  'Funding',
  'An attempt to raise money. Below the target, nobody owes anything.',
  {
    id,
    target,
    closesAt,
    fixedPledge,
    pledged: sumOf(ofPledges, moneySchema, 'What members have pledged together.'),
    granted: described(moneySchema, 'What outside parties give.'),
    members: sumOf(ofPledges, Type.Integer(), 'How many members have pledged.'),
    outcome: nullable(
      enumSchema('FundingOutcome', 'How funding ended.', {
        REACHED: 'The target was reached: members owe what is needed of their pledges.',
        FAILED: 'The target was not reached. Nobody owes anything.',
        CANCELLED: 'The plan was given up. What is left is repaid.',
        SPENT: 'The joint action that it was raised for is over. What is left is repaid.',
      }),
      'How it ended. Null while it is open.',
    ),
    closedAt: nullable(instantSchema, 'When it ended.'),
    lost: nullable(moneySchema, 'The part of the money that was spent or lost. Null until the rest is repaid.'),
    cancellationReason: nullable(sealedText, 'Why it was cancelled. Null if it was not, and once that was erased.'),
    pledges: perEnterprise(Type.Array(pledge), 'What each member pledged.'),
    grants: described(Type.Array(grant), 'What outside parties give.'),
  },
);

export interface FundingDocument extends ListedDocumentOf<typeof fundingShape> {
  /** When its deadline was last moved. */
  readonly movedAt?: Instant;
  readonly targetCorrectedAt?: Instant;
  /** The joint action for which money is raised. */
  readonly action: ActionRef;
}
