// Doubts are signs that an entry may be a mistake. `repeats` is a recorded entry that looks the same, and `missing` is
// the amount by which the cash or the mobile money would go below zero. This file asks the person who makes an entry to
// confirm such doubts. It also has the notice that links to the related entry.
import { createHash } from 'node:crypto';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { Notice } from '../../../components';
import { readText } from '../../../forms/form-text';
import type { Ask } from '../../../forms/define-form';
import { question, type Question } from '../../../forms/questions';
import { isZero } from '../../../parts/money/amounts';
import { joinWithCommas } from '../../../texts/join';
import { QueryFailed, useMemberVisit, type MemberVisit, type Visit } from '../../../visit';
import { tills, isAddedTill, nameTaxTransfer } from '../till';
import { getTexts } from './payments';

export const entryFields = graphql(`
  fragment EntryFields on AccountItem {
    id
    kind
    datedAt
    belongsAt
    reference
    reason
    fromAccount
    toAccount
    wasReturned
    amount {
      amount
      currency
    }
    originalAmount {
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
      $bankAccount: String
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
        bankAccount: $bankAccount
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

/**
 * A handler for a query's `catch`. It returns undefined if the API can't read the input, and rethrows any other error.
 */
export const unlessUnreadable = (error: unknown): undefined => {
  if (error instanceof QueryFailed && error.errors[0]?.extensions?.['code'] === 'BAD_USER_INPUT') return undefined;
  throw error;
};

type Entry = ResultOf<typeof entryFields> & { readonly party?: { readonly name: string | null } | null };

/** Nothing is left of an entry that was reversed, so it is named by its original amount. */
export const nameEntry = (visit: Visit, { kind, amount, datedAt, belongsAt, ...entry }: Entry) =>
  joinWithCommas(
    nameTaxTransfer(visit, entry) ?? visit.t(`money.entryKinds.${kind}`),
    visit.format.money(isZero(amount) ? entry.originalAmount : amount),
    visit.format.day(belongsAt ?? datedAt),
    ...getTexts(entry),
    entry.party?.name,
    isZero(amount) && visit.t(entry.wasReturned ? 'money.related.returned' : 'money.related.withdrawn'),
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

function findAttachment(form: FormData, name: string): File | undefined {
  const file = form.get(name);
  return file instanceof File && file.size > 0 ? file : undefined;
}

const hashBytes = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

interface EntryInForm {
  /** What the names of the entry's fields begin with. */
  readonly prefix?: string;
  readonly direction: 'IN' | 'OUT';
}

/** Asks the API whether the entry repeats another one or takes a balance below zero, and words the questions. */
async function askAboutEntry(form: FormData, visit: MemberVisit, entry: EntryInForm): Promise<Question[]> {
  const { format, query } = visit;
  const { prefix = '', direction } = entry;
  const read = (name: string) => readText(form, prefix + name) || null;
  const amount = format.read(read('amount.amount') ?? '', { currency: read('amount.currency') ?? '' });
  // An unreadable amount needs no question, since the API refuses it. The form of a bank's list has no single amount,
  // and its preview shows the doubts instead.
  if (typeof amount !== 'string' || !amount) return [];
  const attachment = findAttachment(form, `${prefix}evidence`);
  // A correction that keeps the day has the recorded moment in place of a typed day.
  const recordedMoment = read('paidAt');
  const typedTill = read('through') ?? read('from');
  const variables = {
    book: read('book'),
    partyId: read('party.id') ?? read('supplierId') ?? read('book') ?? 'association',
    amount,
    direction,
    through: tills.find((till) => till === typedTill) ?? null,
    bankAccount: typedTill && isAddedTill(typedTill) ? typedTill : null,
    day: read('paidAt.start') ?? (recordedMoment && format.field(recordedMoment)),
    reference: read('reference'),
    account: read('account'),
    isUnpaid: form.has('isUnpaid'),
    replacesId: read('replaces'),
    paper: attachment ? hashBytes(await attachment.bytes()) : read('evidence.sha256'),
  };
  const data = await query(document, variables).catch(unlessUnreadable);
  const { repeats, missing } = data?.entryDoubts ?? {};
  const questions: Question[] = [];
  if (repeats) questions.push(question('REPEATED_ENTRY', repeats.id, { entry: nameEntry(visit, repeats) }));
  if (missing) questions.push(question('BELOW_ZERO', `below ${amount}`, { amount: format.money(missing) }));
  return questions;
}

export const askAboutPayment: Ask = (form, visit) => {
  const direction = form.get('payments.0.direction') === 'IN' ? 'IN' : 'OUT';
  return askAboutEntry(form, visit, { prefix: 'payments.0.', direction });
};

export const askAboutTransfer: Ask = (form, visit) => {
  // The query is told only which account the money leaves. For the correction of a transfer into cash or mobile money,
  // it would subtract the old transfer without adding the new one, and warn wrongly.
  const isIntoCashOrMobile = ['CASH', 'MOBILE'].includes(readText(form, 'to'));
  if (form.has('replaces') && isIntoCashOrMobile) return [];
  return askAboutEntry(form, visit, { direction: 'OUT' });
};

export const askAboutIncomeOrExpense: Ask = (form, visit) => {
  const isExpense = readText(form, 'account').startsWith('expense');
  const isRefund = form.has('isRefund');
  const isMoneyIn = isExpense ? isRefund : !isRefund;
  return askAboutEntry(form, visit, { direction: isMoneyIn ? 'IN' : 'OUT' });
};
