// Asks before a payment is saved in a way that harms the member's record: dated long ago, and without a receipt.
import { days } from '@jointly/kernel';
import { graphql } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
import { question, type Question } from '../../../forms/questions';
import { shift } from '../../../texts/moments';
import type { MemberVisit } from '../../../visit';

/** As in the API: a payment without evidence counts as made seven days before its entry at the earliest. */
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
      }
    }
  }
`);

/**
 * The question whether to save the payment without a receipt. It is asked only if a bill that the payment may settle
 * was due before the day from which the payment would count.
 */
export async function askAboutDate(form: FormData, { format, query }: MemberVisit): Promise<Question[]> {
  const read = (name: string) => readText(form, `payments.0.${name}`);
  const hasFile = form.getAll('payments.0.evidence').some((file) => (file as File).size > 0);
  const isFromMember = read('party.kind') === 'MEMBER' && read('direction') === 'IN';
  if (!isFromMember || hasFile) return [];
  // A correction counts from when the wrong entry did, and a reported payment from its notice.
  if (read('replaces') || form.has('isReported')) return [];
  const countsFrom = shift(format.now, -timeToEnter);
  const paidAt = format.moment(read('paidAt.start'), 'start');
  // The API says what is wrong with an unclear day. The form has no time of day, so a part of a day is not worth a
  // question.
  if (typeof paidAt !== 'string' || format.field(paidAt) >= format.field(countsFrom)) return [];
  const namedBillId = read('obligationId');
  const book = read('book') || 'association';
  const party = read('party.id');
  const { accountItems } = await query(document, { party, book });
  const bills = (accountItems?.nodes ?? []).filter(({ id }) => namedBillId === '' || id === namedBillId);
  if (!bills.some(({ dueAt }) => dueAt !== null && dueAt < countsFrom)) return [];
  return [
    question('DATE_WITHOUT_EVIDENCE', `${party} ${paidAt}`, { day: format.day(countsFrom) }, 'payments.0.paidAt'),
  ];
}
