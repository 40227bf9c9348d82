import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/** Refusals about price lists, supply agreements and order rounds. */
export const roundRefusals = {
  // A sentence can be followed by the input field that it is about, and by a remedy in capitals, such as WAIT.
  PRICE_LIST_COMPLETE: ['This price list is complete and can’t change. Import a new one.', 'priceListId'],
  PRICE_LIST_INCOMPLETE: ['The import of this price list was not finished. Import it again.', 'priceListId'],
  PRICE_LIST_TOO_LONG: [
    'A price list can have {most} articles at most. Delete those that you don’t need from the file.',
    'articles',
  ],
  ARTICLE_REPEATED: 'The article {code} appears twice, the second time in row {row}. Keep only one of the rows.',
  ARTICLE_SIZES_WRONG:
    'In row {row}, the case of {code} is not a whole number of steps, or its step has too many decimals. Correct them.',
  ARTICLE_TIERS_WRONG:
    'In row {row}, the prices of {code} have to start at quantity 0 and fall as the quantity rises. Correct them.',
  PRICE_FILE_UNREADABLE:
    'This file can’t be read. Save the list as .xlsx or .csv, without a password, and bring that file.',
  NO_PRICE_TABLE: 'No articles were found. The list needs a row of headings, with at least Name and Price.',
  PRICES_WITH_TAX: 'The list says “{text}”. Answer WITH_TAX with YES or NO to say whether its prices include tax.',
  TABLES_SIDE_BY_SIDE:
    'Row {row} has the headings of two tables side by side. Put one table below the other in the file.',
  LIST_QUESTION_OPEN: [
    'In row {row}, “{text}” can be read in several ways. Answer {question} with one of these: {options}.',
    'choices.answers',
  ],
  SEVERAL_PRICE_COLUMNS: 'Row {row} has several headings for prices. Remove the columns that don’t apply.',
  PRICE_HEADING_UNFIT:
    'The heading “{text}” in row {row} names another currency, or several units. Bring prices for one unit in the association’s currency.',
  CELL_EMPTY: 'In row {row}, the column “{column}” is empty. Fill it in, or remove the row.',
  CELL_UNREADABLE:
    'In row {row}, “{text}” is not a valid value for the column “{column}”. Correct it, or remove the row.',
  CELL_TOO_LONG: 'In row {row}, the text in the column “{column}” is too long. Shorten it.',
  DECIMAL_MARK_UNCLEAR: [
    'In row {row}, “{text}” can be read in two ways. Say which decimal mark the list uses.',
    'decimalMark',
  ],
  PRICE_PER_UNCLEAR: [
    'Row {row} has the pack “{text}”. Say whether such prices are for one unit or for the whole case.',
    'pricePer',
  ],
  TAX_RATE_MISSING: ['Row {row} has no rate of tax. Enter the rate for such rows, or 0.', 'taxRate'],
  NO_PRICE_TO_CORRECT: [
    '“{name}” has no shop price in this list, has this one already, or was corrected meanwhile. Check its present shop price.',
    'priceAlone',
  ],
  ARTICLE_NOT_LISTED: 'The article {code} is not in the price list of this round. Check the code.',
  NOT_WHOLE_STEPS: 'The article {name} ({code}) is ordered in steps of {step}. Enter a multiple of that.',
  MOST_BELOW_QUANTITY:
    'The most that you accept of {name} ({code}) is less than the quantity. Raise it, or leave it out.',

  LIST_OR_ARTICLE: ['Give either a whole list or one article.', 'priceListId'],
  LAST_ARTICLE: ['This is the only article of the list. End the agreement instead.', 'withdraws'],
  AGREEMENT_CODE_TAKEN: ['The agreement with another supplier has the code {code}. Choose another code.', 'code'],
  AGREEMENT_CODE_FIXED: ['The agreement with this supplier has the code {code}. Use that code.', 'code'],
  VALID_TOO_LONG: ['Prices can be agreed for one year at most. Choose an earlier end.', 'terms.expiresAt'],
  WEIGHT_MISSING: [
    'Freight by weight needs a weight for every article. {name} has none ({count} in all). Add the weights, or share the freight by value.',
    'terms.freightBy',
  ],
  CEILING_NEEDS_REASON: [
    'Purchases above {limit} usually need sealed bids here. Say why this supplier is chosen without them.',
    'reason',
  ],
  NO_AGREED_PRICES: [
    'No approved prices are valid until then. Propose new terms for this supplier, or choose an earlier deadline.',
    'ASK_SOMEBODY',
  ],
  AGREEMENT_ENDED: 'The agreement with this supplier has ended. Propose new terms to order from it again.',
  NOT_THE_NEXT_ROUND: [
    'This is not the number of the next round. Somebody may have opened it already. Load the page again.',
    'number',
    'REFRESH',
  ],
  RHYTHM_TOO_FAR_AHEAD: ['Rounds are planned one year ahead at most. Choose an earlier deadline.', 'closesAt'],
  ROUNDS_WOULD_OVERLAP: [
    'A round would open before the last one has closed. Let it open at most {most} days before its deadline.',
    'daysOpen',
  ],
  DELIVERY_NOT_AFTER_DEADLINE: [
    'The delivery has to be after the deadline, and within a year of it. Correct the day, or leave it out.',
    'deliveryAt',
  ],
  FIRST_ROUND_NEEDS_CLUSTER: [
    'This agreement has had no round yet. Say for whose members the first one is.',
    'clusterId',
  ],
  ROUNDS_DO_NOT_REPEAT: ['The rounds of this agreement don’t repeat. Load the page again.', 'agreementId', 'REFRESH'],
  NOT_A_COMING_DATE: [
    'No round is planned with this deadline. It has passed, or the rhythm was changed. Load the page again.',
    'closesAt',
    'REFRESH',
  ],
  ROUND_OPENED_ALREADY: ['The round of this week has opened already. Call it off on its own page.', 'closesAt'],

  NO_NEWER_PRICES: [
    'The round has the newest approved prices. Change the list first, and have another person approve it.',
    'ASK_SOMEBODY',
  ],
  NOT_THE_NEWEST_PRICES: [
    'These are not the newest approved prices. Load the page again, and check what changes now.',
    'REFRESH',
  ],
  ROUND_NEEDS_WEIGHTS:
    'Members have accepted freight by weight in this round, and some articles of the newer list have no weight. Add the weights to the list.',
  PAPERS_AT_FORMER_PRICES: [
    'The newer prices change baskets on paper or by phone that are not decided yet ({count} in all). Have them confirmed or rejected first.',
    'ASK_SOMEBODY',
  ],
  PRICES_CHANGED: ['The prices of this round have changed meanwhile. Check the new prices, and save again.', 'REFRESH'],
  NO_LINE_WAITS: ['No line of this basket waits for an answer. Load the page again to see the basket.', 'REFRESH'],
  LINE_DOES_NOT_WAIT: 'The article {code} does not wait for an answer in this basket. Leave it out.',

  ROUND_CALLED_OFF: 'This round was cancelled, or was not ordered in time. Open a new one.',
  BASKETS_CLOSED: [
    'The deadline has passed, so baskets can’t change. Ask a coordinator to move it or, if the order is placed, order in the next round.',
    'ASK_SOMEBODY',
  ],
  ROUND_HAS_ONE_PLACE: 'This round has only one place to collect, so there is nothing to choose.',
  PLACE_NOT_OFFERED: [
    'This round has no such place to collect. It may have been removed. Load the page again.',
    'REFRESH',
  ],
  PLACE_REPEATED: 'The place “{name}” appears twice. Give each place its own name.',
  PLACE_FIXED: [
    'The goods have arrived, and are split by place. Ask a coordinator to change your place.',
    'ASK_SOMEBODY',
  ],
  BASKETS_STILL_OPEN: ['Members can still change their baskets. Wait for the deadline, or close ordering now.', 'WAIT'],
  ROUND_FULL: 'A round can have {most} baskets at most. Open another round for the other members.',
  BASKET_HAS_GOODS:
    'The goods of this basket have arrived. Record first that the member took none of them, and then take the basket out.',
  BASKET_BELOW_GOODS:
    'Goods were handed out or billed already, and this member has more of {name} ({code}) than the corrected basket. Record first what it really took, and then correct the basket.',
  BASKET_EMPTIED:
    'A corrected basket needs at least one article. If the member never ordered, a coordinator takes the basket out.',
  BASKET_CORRECTION_TOO_LONG:
    'Too many articles change at once. Correct some of them now, and the others once that is approved.',
  NOTHING_STAYS_ORDERED: 'With this correction, the baskets fill no case. Check the quantities, or call the round off.',
  NO_BASKET: 'This member has no basket in this round, or its basket was left out.',
  PAPER_BASKETS_WAIT: [
    'Some baskets on paper or by phone are not decided yet. Another person has to confirm or reject them first.',
    'ASK_SOMEBODY',
  ],
  NOTHING_TO_ORDER: 'The baskets fill no case. Move the deadline, or call the round off.',
  BELOW_MINIMUM_ORDER:
    'The goods cost {goods}, and the supplier’s minimum order is {minimum}. Move the deadline, or call the round off.',
  ABOVE_CEILING: [
    'With this order, the orders of the last 365 days would cost {total}. The agreed ceiling is {ceiling}. Propose terms with a higher ceiling.',
    'ASK_SOMEBODY',
  ],
  ROUND_ORDERED: 'The order is placed already.',
  ROUND_NOT_ORDERED: ['The order is not placed yet. Place it first.', 'WAIT'],
  ROUND_RECEIVED: 'The goods have arrived, so the round can’t be cancelled. Correct the receipt instead.',
  ROUND_NOT_RECEIVED: ['The goods have not arrived yet. Record the receipt first.', 'WAIT'],
  ROUND_BUSY: ['The members’ parts are still being recorded. Try again in a few seconds.', 'WAIT'],
  HAS_OWN_BASKET: [
    'This member has a basket or goods of its own in this round. Once the goods have arrived, record what each of the two members took instead.',
    'enterpriseId',
  ],
  HAND_OUT_CHANGED: [
    'An entry was changed or billed meanwhile. Load the entries again, and confirm what they say now.',
    'entries',
    'REFRESH',
  ],
  HAND_OUT_TOO_LONG: [
    'One entry can have {most} lines at most, and one member can take {each} articles at most. Enter fewer lines.',
    'members',
  ],
  MEMBER_REPEATED: 'A member appears twice in this list. Keep only one of the entries.',
  SLIP_NEEDED: [
    'A member takes more of {name} ({code}) than it accepted in its basket. Attach the slip that it signed.',
    'evidence',
  ],
  ROUND_INVOICED: [
    'All goods of this round are invoiced already. Enter the lines of this paper, or record it as a credit note.',
    'credits',
    'REFRESH',
  ],
  CREDIT_NOT_LOWER: [
    'A credit note has to lower the invoice. Enter the lines as they are after it, and discounts with a minus.',
    'lines',
  ],
  RELIED_ON: [
    'Without this paper, the later invoices ask for more than was agreed. Withdraw them first, and record them again.',
    'invoiceId',
  ],
  TOO_MANY_SHARED_LINES: ['Members can share {most} free lines in a round at most. Add some of them up.', 'freeLines'],
  NO_DEPOSIT: '{name} has no deposit in the price list of this round. Choose another article.',
  MORE_EMPTIES_THAN_HELD:
    'The member can return {held} of {name} at most: that is what it got with a deposit in this and recent rounds, less what it has returned. Check the quantity. For older empties, give the member a credit, which another person approves.',
  MORE_EMPTIES_THAN_TAKEN: [
    'The member took less of {name} in this round. Check the quantity, or say that the empties are from earlier rounds.',
    'isFromEarlierRounds',
  ],
  INVOICE_MISSING: ['The supplier’s invoice is missing. Record it first.', 'WAIT'],
  INVOICE_ABOVE_RECEIPT:
    'The receipt has changed, and the invoice now asks for more than was agreed. Record a credit note, or withdraw the invoice and record it again for approval.',
  MORE_THAN_RECEIVED:
    'Members take {taken} of {name} ({code}), but only {received} arrived. Correct the hand-out or the receipt.',
  PRICE_NOT_ACCEPTED: [
    'The price of {name} is not on the approved list. Look at it on the billing page, and accept it with the billing.',
    'accepts',
  ],
  ORDER_SKIPPED: 'Nothing was ordered in this round, so nothing was delivered. Enter the goods as from the shelf.',
  NOT_RECEIVED: ['No {name} arrived in this round. Enter it as goods from the shelf.', 'source'],
  EXTRA_INVOICED: [
    'A supplier’s invoice charges {name}, so it came with the delivery. Correct that invoice first.',
    'source',
  ],
  TOO_MANY_EXTRAS: 'A round can have {most} articles of its own at most. Enter these goods in another round.',
  NOTHING_ASKED: ['No goods wait for this member’s answer. Load the page again.', 'REFRESH'],
  TAKING_CHANGED: [
    'The goods or their price were changed meanwhile. Load the page again, and answer to what it shows now.',
    'total',
    'REFRESH',
  ],
  NOTHING_TO_BILL: 'Members are billed already, and nothing has changed since.',
} as const satisfies RefusalTable;

export const refusal = refusalsWith(roundRefusals);
