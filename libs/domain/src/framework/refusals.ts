import { commandRefusals, ifSet, refusals, type Refusal, type RefusalTable } from '@jointly/kernel';

/**
 * Refusals about parties and accounts, and those that several kinds of joint action share. Each has a sentence and,
 * where needed, the input field that it is about and what to do. In `['…', 'itemId', 'WAIT']`, the field is `itemId`
 * and the advice is to wait. A name in braces, such as {who}, is filled in when the refusal is made.
 */
export const commonRefusals = {
  NOT_PERMITTED: ['This has to be done by {who}.', 'ASK_SOMEBODY'],
  CDA_IS_IMPARTIAL: [
    'A cluster development agent can’t pay, bid, vote or commit. Ask somebody else to do this.',
    'ASK_SOMEBODY',
  ],
  SAME_PERSON: [
    'You declared, proposed, recorded or entered this yourself. Another person has to decide on it.',
    'ASK_SOMEBODY',
  ],
  SAME_ENTERPRISE: [
    'You and the person who entered this act for the same enterprise. Somebody from another enterprise has to decide on it.',
    'ASK_SOMEBODY',
  ],
  MEMBER_HAS_ANSWERED: [
    'This member has answered itself, and an order by phone can’t replace that. Ask the member to change its answer, or attach a signed paper.',
    'ASK_SOMEBODY',
  ],
  PHONE_ORDERS_WAIT: [
    'Some orders by phone are not decided yet. Ask their members or another officer to confirm or reject them first.',
    'ASK_SOMEBODY',
  ],
  WITHDRAWAL_WAITS: [
    'A member withdrew on a signed paper, and nobody has decided on that yet. Another person has to confirm or reject it first.',
    'ASK_SOMEBODY',
  ],
  AMOUNTS_CHANGED: [
    'Members would now owe other amounts than the request says. Reject it, so that it can be sent again.',
    'ASK_SOMEBODY',
  ],
  FAVOURS_OWN_FIRM: [
    'This would favour an enterprise that you act, or once acted, for. Another officer decides on it or, if none can, the delegate of another member.',
    'ASK_SOMEBODY',
  ],
  OWN_MATTER: [
    'You act, or once acted, for an enterprise that this concerns. Somebody else has to do it.',
    'ASK_SOMEBODY',
  ],
  NOT_APPROVED_BY_OWNER: [
    'The consortium’s officers may spend at most {approved} on this. Call a members’ meeting, which can approve this spending, a budget or a higher limit for officers. If the bank has already taken the money, record it as an expense and attach the bank statement.',
    'ASK_SOMEBODY',
  ],
  DECIDED_BY_CONSORTIUM: [
    'A consortium’s members decide on its capital and its surplus, or its officers as far as the statutes allow. Put this on an agenda.',
    'ASK_SOMEBODY',
  ],
  NO_MANDATE: [
    'You have no valid mandate to {scope} for this enterprise. Ask to be appointed as its delegate.',
    'ASK_SOMEBODY',
  ],
  EVIDENCE_NEEDED: [
    'The evidence is missing. Attach it, such as the signed paper or a quote, with its location and its SHA-256.',
    'evidence',
  ],

  // The same sentence is used for things of another association, so that it does not reveal whether they exist.
  NOT_FOUND: 'This {thing} does not exist here, or not any more. Check the id.',
  // An id is used only once. The same sentence is used when somebody enters the first person of an association that
  // already exists.
  ASSOCIATION_EXISTS: ['This id is in use already. Choose another one.', 'associationId'],
  ASSOCIATION_CLOSED: [
    'The association is closed, so nothing can be changed. Two officers can reopen it.',
    'ASK_SOMEBODY',
  ],
  NOT_READY_TO_LEAVE: ['This is not possible yet. {step}', 'ASK_SOMEBODY'],
  UNKNOWN_CURRENCY: ['This is not a currency code of ISO 4217. Enter a code such as ETB or XOF.', 'currency'],
  UNKNOWN_TIME_ZONE: ['This is not an IANA time zone. Enter a name such as Africa/Addis_Ababa.', 'timeZone'],
  MEETING_NOT_NEAR: ['Codes can be valid for 31 days at most. Enter a day within the next 31 days.', 'expiresAt'],
  UNKNOWN_LOCALE: ['This is not a language tag of BCP 47. Enter one such as fr-SN.', 'locale'],
  CURRENCY_MISMATCH: 'The association keeps its books in {currency}. Enter the amount in this currency.',
  STALE_RULES: 'The rules have changed; the current version is {version}. Read them and repeat your change.',
  AUDIT_NOT_BOUNDED: ['An auditor’s role needs a scope with a purpose, and an end date. Add both.', 'scope'],
  OUTSIDE_PERMIT: 'Your audit permit does not cover this. Ask the association to extend it.',
  SCOPE_NOT_ALLOWED: ['This role can’t be limited like this. Leave the limits out.', 'scope'],
  ENDS_IN_THE_PAST: ['The end is in the past or before the start. Choose a later end.', 'until'],
  ROLE_NOT_HELD: ['The person does not hold this role.', 'role', 'REFRESH'],
  LAST_COORDINATOR: [
    'The association would have no coordinator left. Appoint another one without an end date first.',
    'personId',
    'REFRESH',
  ],
  STAGE_UNCHANGED: ['The cluster is at this stage already.', 'stage', 'REFRESH'],

  NO_CONTACT: [
    'Only people and suppliers have a telephone number or an e-mail address, and only people have a login. Leave it out.',
    'phone',
  ],
  VOTING_BEGAN: [
    'Voting has begun on this question, so its words stay. Call a further meeting to decide on other words.',
    'question',
  ],
  NO_SUCH_TEXT: 'What you are editing has no such text. Leave it out.',
  PERSON_ERASED: ['This person was erased, so no text about them can be stored. Leave the reason out.', 'reason'],
  HOLDS_ROLES: ['This person still has a role: {roles}. Revoke it before you erase the person.', 'id', 'REFRESH'],
  CODE_NOT_GOOD:
    'This code is wrong or no longer valid. Check both halves, which you got from two people, or ask a coordinator for a new code.',
  CODE_USED: [
    'This code was used already. If you did not use it, tell a coordinator at once. Ask for a new code.',
    'ASK_SOMEBODY',
  ],
  SIGNS_IN_OTHERWISE: [
    'This is not the person’s login. Ask them in person for their `sub`, and enter it as `login`.',
    'login',
  ],
  IDENTITY_TAKEN: [
    'Another person has this login. Check it. If the other person’s login is wrong, correct that first.',
    'login',
  ],

  ENTERPRISE_ERASED: [
    'This enterprise was erased, so nothing more can be recorded about it.',
    'enterpriseId',
    'REFRESH',
  ],
  ALREADY_REGISTERED: [
    'An enterprise with this registration number exists already. Use that record. If it was erased, enter the enterprise without the number.',
    'registrationNumber',
    'REFRESH',
  ],
  SAME_NAME: [
    'The register or the list has another village or telephone number for this name. If it is the same member, add its member number. If it is another one, add a registration number.',
    'name',
  ],
  NUMBER_OF_ANOTHER: [
    'Another member in the register or the list has this number. Check the number. To rename that member, open its page.',
    'registrationNumber',
  ],
  NUMBER_TAKEN: [
    'Another entry has this registration number. If that entry is a duplicate, join it to this one first. If its number is wrong, correct that first.',
    'registrationNumber',
  ],
  CONSORTIUM_KEEPS_KIND: [
    'A consortium can’t become another kind of enterprise, nor the other way round. If the entry is wrong, enter the enterprise again without its number, and join the wrong entry to the new one.',
    'kind',
  ],
  FORMER_MEMBER: ['This enterprise has left the association. To admit it again, open its page.', 'name'],
  LEGAL_IDENTITY_NOT_RESERVED: [
    'The registration number is not reserved for this enterprise yet. Register the enterprise again.',
    'registrationNumber',
    'REFRESH',
  ],
  NOT_A_MEMBER: [
    'The enterprise is not a member of the association. Ask a coordinator to admit it first.',
    'enterpriseId',
    'ASK_SOMEBODY',
  ],
  ALREADY_A_MEMBER: ['The enterprise is a member already.', 'enterpriseId', 'REFRESH'],
  STILL_A_MEMBER: ['The enterprise is a member. End its membership before you erase it.', 'id', 'REFRESH'],
  ABOVE_MANDATE: [
    'Your mandate for this enterprise is limited to {most}. Ask the enterprise itself to do this.',
    'ASK_SOMEBODY',
  ],

  NETWORK_FULL: ['A leader can act for {most} enterprises at most. Form another network for the others.', 'networkId'],
  IN_NETWORK_ALREADY: ['The enterprise belongs to this network already.', 'enterpriseId', 'REFRESH'],
  NOT_IN_NETWORK: ['The enterprise does not belong to this network.', 'enterpriseId', 'REFRESH'],
  NO_LEADER: 'This network has no leader.',

  NO_PLACE: [
    'This is no latitude (−90 to 90) or longitude (−180 to 180). Write degrees with decimals, such as 13.7412 and −84.4531.',
    'latitude',
  ],

  SUPPLIER_INACTIVE: [
    'This supplier is no longer active. Choose another one, or ask a coordinator to make it active again.',
    'supplierId',
  ],
  SUPPLIER_ACTIVE: ['This supplier is still active. Deactivate it before you erase it.', 'id', 'REFRESH'],

  PARTY_ERASED: [
    'This party was erased, so its account is closed. Enter the amount on the association’s own account, with the party BOOK.',
    'party',
  ],
  ACCOUNT_OPEN:
    'The party’s account has open items or entries that wait for approval, in the association’s book or in a consortium’s, or debts with other members. Settle or withdraw them before you erase the party.',
  HOLDS_SHARES:
    'The enterprise holds shares in a consortium. It has to leave the consortium or sell the shares, and be paid for them, before you erase it.',
  OWN_PAYMENT: [
    'You act, or once acted, for this enterprise, so another officer has to do this. In a consortium’s book, the association’s officers can help.',
    'ASK_SOMEBODY',
  ],
  ABOVE_CREDIT: [
    'This party’s credit is {credit}. Order a payment of that amount at most, or name the joint action that this is an advance for.',
    'amount',
  ],
  ABOVE_OWED: [
    'Only {owed} is still owed. Record interest as an expense. If the books lack the loan, record it first and have it approved.',
    'amount',
  ],
  COST_VOIDED: ['This cost is voided already.', 'costId', 'REFRESH'],
  NOTICE_RUNS: ['The member can answer until {until}. Decide after that, or as soon as it has answered.', 'WAIT'],
  ALREADY_DECIDED: ['This is {status} already.', 'itemId', 'REFRESH'],
  NOTHING_OPEN: ['This is fully settled, so there is nothing to write off.', 'itemId', 'REFRESH'],
  ABOVE_FOREIGN_BILL: [
    'This is more than is open of the bill. Check the amount in the bill’s currency.',
    'foreignAmount',
  ],
  UNLIKELY_RATE: [
    'At the bill’s rate, this payment is worth {worth}. Your amount is far from that. Check both amounts.',
    'amount',
  ],
  PART_OF_PAYMENT: [
    'This difference belongs to a payment. Correct or withdraw the payment, and the difference follows.',
    'itemId',
  ],
  NOT_OVERDUE: ['This is due on {due}. It can’t be written off before that.', 'itemId', 'WAIT'],
  CONSORTIUM_OVER: 'This consortium was never founded, or has ended. No decisions can be taken in it any more.',
  ITEM_DISPUTED: ['This is disputed. It can be written off once the dispute is decided.', 'itemId', 'WAIT'],
  CORRECTED_ELSEWHERE: [
    'This comes from a joint action. Correct or withdraw the invoice, the cost or the meter reading on that page.',
    'itemId',
    'REFRESH',
  ],
  SAME_ACCOUNT: ['The money would stay in the same account. Choose another one.', 'to'],
  RECEIPT_MISSING: ['Add the receipt, or enter the number of the voucher.', 'evidence'],
  ENTER_PAYMENT: [
    'A consortium’s loss can’t be entered as a transfer, because its members decide on spending. Enter it as an outgoing payment to the party BOOK with the consortium’s id.',
    'to',
  ],
  ABOVE_DEPOSITS: ['Suppliers owe only {claim} for empties. Enter that amount or less.', 'amount'],
  ABOVE_OPEN: ['Only {open} of this bill is open. Enter that amount or less.', 'amount'],
  FIGURES_CHANGED: [
    'A figure was changed or accepted meanwhile. Load the page again, and check what it shows now.',
    'accepts',
    'REFRESH',
  ],
  CORRECTION_WAITS: ['A correction of this entry waits already. Have it approved or withdraw it first.', 'REFRESH'],
  ALREADY_REVERSED: ['This was reversed already.', 'itemId', 'REFRESH'],
  HAS_EVIDENCE: ['This payment has evidence already, or evidence that waits for approval.', 'itemId', 'REFRESH'],

  TOLD_OUT_OF_ORDER: ['The records show that this can’t have happened before {since}. Correct the time.', 'occurredAt'],
  // No command gives this refusal, since every proposal can be rejected. The code is kept for programs that name it.
  NOT_TURNED_DOWN: [
    'This can’t be rejected. If it is wrong, do not approve it, and ask the person who proposed it to correct it.',
    'verdict',
  ],

  WRONG_CURRENCY: ['Amounts have to be in {currency} here. Enter the amount in this currency.', 'amount'],
  AMOUNT_NOT_POSITIVE: ['The amount has to be above zero.', 'amount'],
  AMOUNT_TOO_LARGE: ['The total is too large for the books. Check the figures.', 'amount'],
  WRONG_UNIT: ['Quantities have to be in {unit} here. Enter the quantity in this unit.', 'quantity'],
  QUANTITY_NOT_POSITIVE: ['The quantity has to be above zero.', 'quantity'],
  QUANTITY_TOO_FINE: 'A quantity of this item can have {decimals} decimals at most. Round it.',
  QUANTITY_TOO_LARGE: 'One member can take {most} at most. Enter a smaller quantity.',
  OFFER_EXPIRED: ['This offer has expired. Ask for a new one.', 'offerId'],
  MORE_THAN_DELIVERED: ['The accepted and rejected quantities together exceed the delivery. Correct them.', 'accepted'],
  NO_TIME_TO_WITHDRAW: 'Members need time to withdraw after this change. Choose {earliest} or later.',
  DEADLINE_PASSED: 'A deadline has to be in the future. Choose a later one.',
  DEADLINES_OUT_OF_ORDER:
    'The deadlines are in the wrong order. Demand has to close before commitments close, and joining a run has to close before it begins. Correct this one.',
  ALREADY_VERIFIED: ['This baseline is verified already. No second verification is needed.', 'baselineId', 'REFRESH'],
  WRONG_BASELINE: 'A baseline with the basis {basis} needs {figures}. Give only that.',
  NOT_CONFIRMED: 'This needs a confirmed purchase or booking: {why}.',

  CONFLICT_OF_INTEREST: [
    'You stated a personal interest in a supplier, so you have no part in this choice. Ask another officer.',
    'ASK_SOMEBODY',
  ],
  ALREADY_APPROVED: [
    'This is approved already, by you or by everybody needed. If an approval is missing, another person has to give it.',
    'ASK_SOMEBODY',
  ],
  INVOICE_RECORDED: ['An invoice of this supplier with this number is recorded already.', 'number', 'REFRESH'],
  RETURN_ABOVE_TAKEN:
    'This is more than is left to give back ({most}). Check the member, the quantity and earlier returns.',
  CREDIT_ABOVE_BILL: 'This credit is higher than the bills of those who gave goods back. Check the amount.',
  FREE_ABOVE_DELIVERED: 'More is free than has arrived. Enter all that arrived, including the free goods.',
  GOODS_WENT_BACK:
    'This conflicts with goods that went back to the supplier. Withdraw the latest credit note first, and enter it again afterwards.',
  WRONG_TOTAL: [
    'The lines add up to {sum} with tax, and the total can differ from that only by rounding. Check the lines and the total.',
    'total',
  ],
  INVOICE_VOIDED: ['This invoice was voided. Record the corrected one.', 'invoiceId', 'REFRESH'],
  ABOVE_INVOICE: [
    'The credit note is larger than the rest of the invoice. Withdraw the invoice, or enter a smaller amount.',
    'lines',
  ],
  INVOICE_WAITS: ['The supplier’s invoice or credit note waits for approval. Ask another officer.', 'ASK_SOMEBODY'],
  CREDITED: ['There is a credit note for this invoice. Withdraw the credit note first.', 'invoiceId', 'REFRESH'],
} as const satisfies RefusalTable;

/** Makes the function that returns the refusals of this table, and the common ones. */
export const refusalsWith = <Table extends RefusalTable>(table: Table) =>
  refusals({ ...commandRefusals, ...commonRefusals, ...table });

export const refusal = refusalsWith({});

/** The refusal for something that does not exist, or that belongs to another association. */
export const noSuch = (subject: string, field?: string): Refusal =>
  refusal('NOT_FOUND', { thing: subject, ...ifSet({ field }) });
