// Asks before money is recorded a second time or cash goes below zero, and warns the person who approves.
import { createHash } from 'node:crypto';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { Notice } from '../../../components';
import { readText } from '../../../forms/form-text';
import type { Ask } from '../../../forms/define-form';
import { question, type Question } from '../../../forms/questions';
import { joinWithCommas } from '../../../texts/join';
import { QueryFailed, useMemberVisit, type MemberVisit, type Visit } from '../../../visit';
import { tills } from '../till';
import { getTexts } from './payments';

export const entryFields = graphql(`
  fragment EntryFields on AccountItem {
    id
    kind
    datedAt
    belongsAt
    reference
    reason
    amount {
      amount
      currency
    }
  }
`);

export const doubtFields = graphql(
  `
    fragment DoubtFields on EntryDoubts {
      repeats {
        ...EntryFields
      }
      replaces {
        ...EntryFields
      }
      missing {
        amount
        currency
      }
    }
  `,
  [entryFields],
);

const document = graphql(
  `
    query EntryDoubts(
      $book: ID
      $partyId: ID!
      $amount: Decimal!
      $direction: PaymentDirection!
      $through: MoneyAccount
      $day: String
      $reference: String
      $paper: String
      $account: String
      $isUnpaid: Boolean
      $replacesId: ID
    ) {
      entryDoubts(
        book: $book
        partyId: $partyId
        amount: $amount
        direction: $direction
        through: $through
        day: $day
        reference: $reference
        paper: $paper
        categoryAccount: $account
        isUnpaid: $isUnpaid
        replacesId: $replacesId
      ) {
        ...DoubtFields
      }
    }
  `,
  [doubtFields],
);

/** Undefined if the API can't read what it was asked about, such as a list with an open question. */
export const unlessUnreadable = (error: unknown): undefined => {
  if (error instanceof QueryFailed && error.errors[0]?.extensions?.['code'] === 'BAD_USER_INPUT') return undefined;
  throw error;
};

type Entry = ResultOf<typeof entryFields>;

const nameEntry = ({ t, format }: Visit, { kind, amount, datedAt, belongsAt, ...entry }: Entry) =>
  joinWithCommas(
    t(`money.entryKinds.${kind}`),
    format.money(amount),
    format.day(belongsAt ?? datedAt),
    ...getTexts(entry),
  );

/** A link to an entry, in a sentence that says how it is related. */
export function Related({
  as,
  to,
}: {
  readonly as: 'repeats' | 'replaces' | 'recorded';
  readonly to: Entry | null | undefined;
}) {
  const visit = useMemberVisit();
  if (!to) return null;
  return (
    <Notice tone={as === 'repeats' ? 'bad' : undefined}>
      {visit.t(`money.related.${as}`)} <a href={visit.linkTo('money', 'items', to.id)}>{nameEntry(visit, to)}</a>
    </Notice>
  );
}

/** @param at what the names of the entry's fields begin with */
async function askAboutEntry(form: FormData, visit: MemberVisit, at: string, isIn: boolean): Promise<Question[]> {
  const { format, query } = visit;
  const read = (name: string) => readText(form, at + name) || null;
  const amount = format.read(read('amount.amount') ?? '', { currency: read('amount.currency') ?? '' });
  // The API says what is wrong with an unclear amount. The rows of a bank's list are compared in its preview.
  if (typeof amount !== 'string' || !amount) return [];
  const file = form.get(`${at}evidence`);
  const asked = {
    book: read('book'),
    partyId: read('party.id') ?? read('supplierId') ?? read('book') ?? 'association',
    amount,
    direction: isIn ? 'IN' : 'OUT',
    through: tills.find((till) => till === (read('through') ?? read('from'))) ?? null,
    day: read('paidAt.start') ?? (read('paidAt') && format.field(read('paidAt')!)),
    reference: read('reference'),
    account: read('account'),
    isUnpaid: form.has('isUnpaid'),
    replacesId: read('replaces'),
    paper:
      file instanceof File && file.size > 0
        ? createHash('sha256')
            .update(await file.bytes())
            .digest('hex')
        : read('evidence.sha256'),
  } as const;
  const { repeats, missing } = (await query(document, asked).catch(unlessUnreadable))?.entryDoubts ?? {};
  return [
    ...(repeats ? [question('REPEATED_ENTRY', repeats.id, { entry: nameEntry(visit, repeats) })] : []),
    ...(missing ? [question('BELOW_ZERO', `below ${amount}`, { amount: format.money(missing) })] : []),
  ];
}

export const askAboutPayment: Ask = (form, visit) =>
  askAboutEntry(form, visit, 'payments.0.', form.get('payments.0.direction') === 'IN');
/** The API is told only where the money is from. It would take a corrected transfer into the cash box for one that is gone. */
export const askAboutTransfer: Ask = (form, visit) =>
  form.has('replaces') && /^(CASH|MOBILE)$/.test(readText(form, 'to')) ? [] : askAboutEntry(form, visit, '', false);
export const askAboutIncomeOrExpense: Ask = (form, visit) =>
  askAboutEntry(form, visit, '', readText(form, 'account').startsWith('expense') === form.has('isRefund'));
