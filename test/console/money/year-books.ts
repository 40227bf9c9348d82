// What the spec of a treasurer's year enters and reads over the API.
import type { Client } from '../../support/harness/client';
import { birr, type Village } from '../../support/scenes/village';

export type Member = Village['members'][number];

export const at = (day: string) => `${day}T07:00:00Z`;

export const partyOf = ({ enterpriseId: id }: Member) => ({ kind: 'MEMBER', id });

export const payment = (member: Member, amount: number, day: string, more: object = {}) => ({
  payments: [
    {
      party: partyOf(member),
      direction: 'IN',
      amount: birr(amount),
      paidAt: at(day),
      reference: `${day} ${amount}`,
      ...more,
    },
  ],
});

export type Entry = {
  sequence: number;
  datedAt: string;
  belongsAt: string | null;
  lines: { account: string; amount: { amount: string } }[];
};

/** With the balances of its accounts as hledger writes them. */
export async function statementFor(client: Client, yearEndsAt: string | null, number: number | null) {
  const query = `query ($yearEndsAt: DateTime, $number: Int) { annualStatement(yearEndsAt: $yearEndsAt, number: $number) {
    closing { number sequence } surplus { amount } accounts { account amount { amount currency } } } }`;
  const { accounts, ...statement } = (await client.ask(query, { yearEndsAt, number })).annualStatement;
  const all = accounts as { account: string; amount: { amount: string; currency: string } }[];
  return {
    ...statement,
    accounts: Object.fromEntries(all.map(({ account, amount }) => [account, `${amount.amount} ${amount.currency}`])),
  };
}
