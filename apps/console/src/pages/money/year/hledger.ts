// Writes a journal in the plain-text format of the accounting program hledger.
import { getOrAdd } from '@jointly/kernel';
import type { Batches } from '../../../downloads/sheet';
import { countDecimals } from '../../../texts/decimals';
import type { Money } from '../../../texts/formatter';

export interface Posting {
  /** The account's name in the API, which no other account has. */
  readonly account: string;
  readonly class: keyof typeof classes;
  readonly number: string;
  readonly name: string;
  /** The name of its party or joint action; empty for none. */
  readonly subaccount: string;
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
  ASSET: { name: 'assets', type: 'A' },
  LIABILITY: { name: 'liabilities', type: 'L' },
  EQUITY: { name: 'equity', type: 'E' },
  INCOME: { name: 'income', type: 'R' },
  EXPENSE: { name: 'expenses', type: 'X' },
} as const;

/**
 * Replaces the characters that have a meaning in hledger by one space. A semicolon would begin a comment, a bar would
 * end the payee, and two spaces would end an account's name.
 */
const sanitize = (text: string): string => text.replace(/[;|\s\p{Cc}]+/gu, ' ').trim();

/** Cleans a text for use in an account's name, where a colon would begin a subaccount. */
const toAccountPart = (text: string): string => sanitize(text.replaceAll(':', ' '));

/** The accounts and currencies that the transactions of a file have used so far. */
class Declarations {
  /** The names in the file, by the accounts' names in the API. */
  private readonly names = new Map<string, string>();
  /** For each name that is taken, the highest number that was tried after it. */
  private readonly lastNumbers = new Map<string, number>();
  /** The number of decimals, by currency. */
  private readonly decimals = new Map<string, number>();

  /**
   * Notes the posting's account and currency, and returns the account's name in the file. Two members with the same
   * name get different accounts.
   */
  use(posting: Posting): string {
    const { account, amount } = posting;
    this.decimals.set(amount.currency, countDecimals(amount.amount));
    return getOrAdd(this.names, account, () => this.reserveName(posting));
  }

  write(): string[] {
    return [
      ...[...this.decimals].map(([currency, count]) => `commodity 1000.${'0'.repeat(count)} ${currency}`),
      '',
      ...Object.values(classes).map(({ name, type }) => `account ${name}  ; type: ${type}`),
      ...[...this.names].map(([account, name]) => `account ${name}  ; id: ${account}`).sort(),
    ];
  }

  /** Chooses a name such as "assets:1200 Members:Ama". If that is taken, it gets the ending " #2", " #3" and so on. */
  private reserveName({ class: accountClass, number, name, subaccount }: Posting): string {
    const parts = [classes[accountClass].name, toAccountPart(`${number} ${name}`), toAccountPart(subaccount)];
    const preferredName = parts.filter(Boolean).join(':');
    let uniqueName = preferredName;
    let suffixNumber = this.lastNumbers.get(preferredName) ?? 1;
    while (this.lastNumbers.has(uniqueName)) {
      suffixNumber++;
      uniqueName = `${preferredName} #${suffixNumber}`;
    }
    this.lastNumbers.set(preferredName, suffixNumber);
    this.lastNumbers.set(uniqueName, 1);
    return uniqueName;
  }
}

const asLines = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

function writeTransaction({ day, code, description, tags = {}, postings }: Transaction, declarations: Declarations) {
  const tagTexts = Object.entries(tags).flatMap(([tag, value]) => (value ? `${tag}: ${value}` : []));
  const comment = tagTexts.length > 0 ? `  ; ${tagTexts.join(', ')}` : '';
  const heading = `${day} (${code ?? ''}) ${sanitize(description)}${comment}`;
  const postingLines = postings.map((posting) => {
    const { amount, currency } = posting.amount;
    return `    ${declarations.use(posting)}  ${amount} ${currency}`;
  });
  return asLines(['', heading, ...postingLines]);
}

/**
 * Yields the text of the file in pieces. The file declares its accounts and currencies, so that it passes `hledger
 * check --strict`. The declarations come first, so the transactions are held back until all are read.
 */
export async function* hledgerJournal(title: string, batches: Batches<Transaction>): AsyncGenerator<string> {
  yield asLines([`; ${sanitize(title)}`, '', 'decimal-mark .']);
  const declarations = new Declarations();
  const texts: string[] = [];
  for await (const transactions of batches) {
    texts.push(transactions.map((transaction) => writeTransaction(transaction, declarations)).join(''));
    // Yielding an empty text lets the caller end the loop if the browser has closed the connection.
    yield '';
  }
  yield asLines(declarations.write());
  yield* texts;
}
