// Warns before a payment is entered late and without a receipt. For the member's record of reliability, such a payment
// counts as made seven days before it was entered. If a payment of 1 March is entered on 20 March, it counts from 13
// March, and a bill that was due on 5 March then looks paid late.
import { days } from '@jointly/kernel';
import { graphql } from '../../../api/graphql';
import { findDeadline } from '../../../parts/money/days-overdue';
import { readText } from '../../../forms/form-text';
import { question, type Question } from '../../../forms/questions';
import { shift } from '../../../texts/moments';
import type { MemberVisit } from '../../../visit';

/** How long after a payment it can be entered without a receipt and still keep its date. The API has the same limit. */
const timeToEnter = days(7);

const document = graphql(`
  query OpenBills($party: ID!, $book: ID!) {
    accountItems(
      first: 100
      partyId: $party
      book: $book
      open: true
      inFavourOf: ASSOCIATION
      kinds: [CHARGE]
      orderBy: DUE
    ) {
      nodes {
        id
        dueAt
        extendedDueAt
      }
    }
  }
`);

/**
 * Asks whether to save the payment without a receipt. It asks only if a bill that the payment may settle was due before
 * the day from which the payment would count.
 */
export async function askAboutDate(form: FormData, { format, query }: MemberVisit): Promise<Question[]> {
  const read = (name: string) => readText(form, `payments.0.${name}`);
  const hasFile = form.getAll('payments.0.evidence').some((file) => (file as File).size > 0);
  const isFromMember = read('party.kind') === 'MEMBER' && read('direction') === 'IN';
  if (!isFromMember || hasFile) return [];
  // A correction counts from the same day as the entry that it corrects. A payment that the member reported counts from
  // that report.
  if (read('replaces') || form.has('isReported')) return [];
  const countsFrom = shift(format.now, -timeToEnter);
  const paidAt = format.moment(read('paidAt.start'), 'start');
  // An unreadable day needs no question, since the API refuses it. Only whole days are compared, because the form has
  // no time of day.
  if (typeof paidAt !== 'string' || format.field(paidAt) >= format.field(countsFrom)) return [];
  const namedBillId = read('obligationId');
  const book = read('book') || 'association';
  const party = read('party.id');
  const { accountItems } = await query(document, { party, book });
  const bills = (accountItems?.nodes ?? []).filter(({ id }) => namedBillId === '' || id === namedBillId);
  if (!bills.some((bill) => (findDeadline(bill) ?? countsFrom) < countsFrom)) return [];
  return [
    question('DATE_WITHOUT_EVIDENCE', `${party} ${paidAt}`, { day: format.day(countsFrom) }, 'payments.0.paidAt'),
  ];
}
