// What the read model of recorded actions stores and the API shows. A member sees only its own rows and part.
// A "split" is a record that a member entered to share an expense that it paid.
import { Type, type Static } from '@sinclair/typebox';
import {
  hasAllChecks,
  idSchema,
  personIdSchema,
  recordAnswerFields,
  recordShareFields,
  recordStatementFields,
  type AgreedDebts,
  type Checks,
  type Repayment,
  splitFields,
  splitStatementFields,
  type LinkedFirms,
} from '@jointly/domain';
import {
  described,
  enumSchema,
  instantSchema,
  managersOnly,
  memberTotal,
  moneySchema,
  nullable,
  optional,
  perEnterprise,
  type EnterpriseId,
  type Instant,
} from '@jointly/kernel';
import {
  currency,
  defineDocument,
  evidence,
  id,
  openedAt,
  sealedText,
  type DocumentOf,
  type ListedDocumentOf,
} from '../document';
import type { WithOpenItems } from '../open-items';

export const recordPhaseSchema = enumSchema('RecordedActionPhase', 'Whether a record counts.', {
  WAITING: 'It waits for its approval.',
  RECORDED: 'It is approved, and counts.',
  REJECTED: 'It was rejected or taken back before its approval.',
  WITHDRAWN: 'It was approved, and withdrawn later.',
});
export type RecordedActionPhase = Static<typeof recordPhaseSchema>;

const part = defineDocument('RecordedPart', 'What a recorded action cost or earned a member, and what it saved.', {
  ...recordShareFields,
  answer: recordAnswerFields.answer,
  objectionEndsAt: optional(instantSchema, 'Until when it may object. Null before the approval.'),
  objection: optional(sealedText, 'Why it objected. Null if it did not, or if that was erased.'),
  objectedToPayerAt: optional(instantSchema, 'When it last objected, if the author of the split reads that reason.'),
  hasConfirmedDebt: optional(
    Type.Boolean(),
    'True if it confirmed a debt to a payer, in this version or before. That debt outlasts an objection. Null otherwise.',
  ),
});

const shareAdjustment = defineDocument('ShareAdjustment', 'What raises or lowers a member’s share in a split.', {
  enterpriseId: recordShareFields.enterpriseId,
  extra: optional(moneySchema, 'What it pays alone on top of its share of the rest, with tax and before a refund.'),
  refund: optional(moneySchema, 'Its part of what the shop paid back, with tax.'),
});

const optionalTotal = (sentence: string) => memberTotal(optional(moneySchema), sentence);
const paper = (sentence: string) => managersOnly(optional(evidence), sentence);

const splitEntry = defineDocument('SplitEntry', 'What a member typed to split an expense.', {
  title: described(sealedText, 'What was bought. Null if that was erased.'),
  partyName: optional(sealedText, 'The shop.'),
  payTo: optional(sealedText, 'Where the others repay the payer.'),
  happenedAt: splitFields.happenedAt,
  paid: described(moneySchema, 'What the member paid, with tax.'),
  tax: splitFields.tax,
  shopPrice: splitFields.shopPrice,
  refund: splitFields.refund,
  showsReceipt: splitFields.showsReceipt,
  rows: splitFields.rows,
  evidence: optional(evidence, 'The receipt.'),
});
export type SplitEntryDocument = DocumentOf<typeof splitEntry>;

interface SplitTexts {
  /** Set if the version is as a member typed it. */
  readonly isAsTyped?: true;
  readonly showsReceipt?: boolean;
  readonly isRefunded?: true;
  /** The member's own title and shop. They stay encrypted, so that they can be erased with the member. */
  readonly sealedTexts?: Partial<Pick<SplitEntryDocument, 'title' | 'partyName'>>;
}

const versionFields = {
  ...recordStatementFields,
  amount: optionalTotal('The amount that was entered for all members, without costs and tax.'),
  costs: optionalTotal('Freight and other costs.'),
  tax: optionalTotal('The tax on the invoice.'),
  commission: optionalTotal('What the association keeps of a sale.'),
  grant: optionalTotal('The part that a grant paid.'),
  total: memberTotal(moneySchema, 'The total of the invoice.'),
  saved: optionalTotal(
    'What all members saved or gained as it was entered, without those that object. `results` also counts fees, disputes, write-offs and what a buyer owes.',
  ),
  rows: perEnterprise(recordStatementFields.rows, 'The rows as they were entered.'),
  paidBy: perEnterprise(recordStatementFields.paidBy, 'What each of the `payingMembers` paid to the supplier.'),
  payingMemberIds: optional(
    Type.Array(idSchema),
    'The members that paid the supplier for the others. Empty if none did, and for a member without a part in it.',
  ),
  parts: perEnterprise(Type.Array(part), 'Each member’s cost or proceeds, and its saving.'),
  shareAdjustments: perEnterprise(
    optional(Type.Array(shareAdjustment)),
    'The extras and the refund that `parts` include, if the version is a split as its author typed it.',
  ),
  isHard: nullable(Type.Boolean(), 'Whether papers prove the saving. If not, it is an estimate. Null while it waits.'),
  evidence: paper('The invoice or receipt. It may list several members.'),
  comparisonEvidence: paper('The paper with the price alone.'),
  splitBy: splitStatementFields.splitBy,
  payTo: optional(
    sealedText,
    'Where the payer of a split wants to be repaid, as plain text. Only for officers and those who share it.',
  ),
  checksNeeded: optional(
    Type.Integer(),
    'For a split that nobody approved: how many officers have to check it before its saving counts. Participation needs one.',
  ),
  enteredById: described(personIdSchema, 'The officer who entered it, or the author of a split.'),
  enteredAt: described(instantSchema, 'When it was sent for approval.'),
  approverIds: described(Type.Array(personIdSchema), 'Who has approved it.'),
  approvedAt: nullable(instantSchema, 'When it took effect. Null while it waits.'),
};

interface Repaid {
  /** What members have repaid to the payers. An earlier version has what was marked until it was replaced. */
  readonly repayments?: readonly Repayment[];
}

const version = defineDocument('RecordedVersion', 'One version of a recorded action.', versionFields);
export type RecordVersionDocument = DocumentOf<typeof version> & SplitTexts & Repaid & Pick<Checks, 'checks'>;

export const recordedActionShape = defineDocument(
  'RecordedAction',
  'A purchase, a sale, a campaign or the use of a machine that two officers recorded after it had happened, or an expense that a member split.',
  {
    id,
    ...versionFields,
    phase: described(recordPhaseSchema, 'The step that it has reached, in the words of its own kind.'),
    currency,
    openedAt,
    correction: managersOnly(optional(version), 'The correction that waits for approval.'),
    earlierVersions: described(Type.Array(version), 'The approved versions that were replaced, the oldest first.'),
    rejectionReason: managersOnly(
      optional(sealedText),
      'Why the last request about it was rejected. Null once another is sent.',
    ),
    splitEntry: managersOnly(
      optional(splitEntry),
      'What the author of a split typed last, to fill in its correction. The author sees it too, like its own correction and the reason for a rejection.',
    ),
    withdrawnAt: optional(instantSchema, 'When its withdrawal was approved. Null while it counts.'),
    withdrawalReason: managersOnly(optional(sealedText), 'Why it was withdrawn.'),
  },
);
export interface RecordedActionDocument
  extends
    ListedDocumentOf<typeof recordedActionShape>,
    SplitTexts,
    AgreedDebts,
    Repaid,
    WithOpenItems,
    Pick<Checks, 'checks'> {
  readonly correction?: RecordVersionDocument;
  readonly earlierVersions: readonly RecordVersionDocument[];
  /** Set if it began as a split. `isLastToAsk` says whether the latest request was its author's. */
  readonly split?: {
    readonly by: EnterpriseId;
    readonly number: number;
    readonly isLastToAsk: boolean;
    readonly rejectedAt?: Instant;
    readonly firstRequest: { readonly commandId: string | undefined; readonly happenedAt: Instant };
  };
  readonly isStartedByMember?: true;
  readonly linkedFirms?: LinkedFirms;
}

/** In a split, officers answer only an objection to a debt that stays owed. Other shares simply don't count. */
export const hasObjectionToAnswer = ({ phase, parts, splitBy }: RecordedActionDocument): boolean =>
  phase === 'RECORDED' &&
  parts.some(({ answer, hasConfirmedDebt }) => answer === 'OBJECTED' && (!splitBy || hasConfirmedDebt));

/** The number of the present version. */
export const numberVersion = ({ earlierVersions }: RecordedActionDocument): number => earlierVersions.length + 1;

/** Whether a split lacks a check, and no officer has left it out. */
export const awaitsCheck = (record: RecordedActionDocument): boolean =>
  record.phase === 'RECORDED' &&
  !record.isRefunded &&
  !hasAllChecks(record) &&
  Object.values(record.checks ?? {}).every(Boolean);
