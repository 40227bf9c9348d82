// Writes a journal in the plain text that hledger reads.
import type { Money } from '../../../texts/formatter';

export interface Posting {
  /** The account's name in the API, which no other account has. */
  readonly account: string;
  readonly class: keyof typeof classes;
  readonly number: string;
  readonly name: string;
  /** Its party or joint action; empty for none. */
  readonly of: string;
  readonly amount: Money;
}

export interface Transaction {
  /** Such as "2026-12-31". */
  readonly day: string;
  readonly code?: number;
  readonly description: string;
  readonly tags?: Readonly<Record<string, string | null>>;
  readonly postings: readonly Posting[];
}

/** The top accounts, with the letters by which hledger knows their types. */
const classes = {
  ASSET: ['assets', 'A'],
  LIABILITY: ['liabilities', 'L'],
  EQUITY: ['equity', 'E'],
  INCOME: ['income', 'R'],
  EXPENSE: ['expenses', 'X'],
} as const;

/** In hledger's format, a semicolon begins a comment, a bar ends the payee, and two blanks end an account's name. */
const sanitize = (text: string): string => text.replace(/[;|\s\p{Cc}]+/gu, ' ').trim();

/** A colon would begin a subaccount. */
const toAccountPart = (text: string): string => sanitize(text.replaceAll(':', ' '));

/** The name of each account in the file. Two members may have the same name, and still get an account each. */
function nameAccounts(postings: readonly Posting[]): Map<string, string> {
  const names = new Map<string, string>();
  const uses = new Map<string, number>();
  for (const { account, number, name, of, ...posting } of postings) {
    if (names.has(account)) continue;
    const wanted = [classes[posting.class][0], toAccountPart(`${number} ${name}`), toAccountPart(of)]
      .filter(Boolean)
      .join(':');
    let unique = wanted;
    // Counts up until "name #2", "name #3" … is free.
    while (uses.has(unique)) unique = `${wanted} #${uses.set(wanted, uses.get(wanted)! + 1).get(wanted)}`;
    uses.set(unique, 1);
    names.set(account, unique);
  }
  return names;
}

function writeTransaction(
  { day, code, description, tags = {}, postings }: Transaction,
  names: Map<string, string>,
): string[] {
  const comment = Object.entries(tags).flatMap(([tag, value]) => (value ? `${tag}: ${value}` : []));
  return [
    `${day} (${code ?? ''}) ${sanitize(description)}${comment.length > 0 ? `  ; ${comment.join(', ')}` : ''}`,
    ...postings.map(({ account, amount }) => `    ${names.get(account)}  ${amount.amount} ${amount.currency}`),
    '',
  ];
}

/** Accounts and the currency are declared, so the file passes `hledger check --strict`. */
export function hledgerJournal(title: string, transactions: readonly Transaction[]): string {
  const postings = transactions.flatMap((one) => one.postings);
  const names = nameAccounts(postings);
  const commodities = new Map(postings.map(({ amount }) => [amount.currency, amount.amount.split('.')[1] ?? '']));
  return [
    `; ${sanitize(title)}`,
    '',
    'decimal-mark .',
    ...[...commodities].map(([currency, decimals]) => `commodity 1000.${'0'.repeat(decimals.length)} ${currency}`),
    '',
    ...Object.values(classes).map(([name, type]) => `account ${name}  ; type: ${type}`),
    ...[...names].map(([account, name]) => `account ${name}  ; id: ${account}`).sort(),
    '',
    ...transactions.flatMap((one) => writeTransaction(one, names)),
  ].join('\n');
}
