// Writes a journal in the plain text that hledger reads.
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

/** In hledger's format, a semicolon begins a comment, a bar ends the payee, and two blanks end an account's name. */
const sanitize = (text: string): string => text.replace(/[;|\s\p{Cc}]+/gu, ' ').trim();

/** A colon would begin a subaccount. */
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
   * The name of the posting's account in the file. Two members may have the same name, and still get an account each.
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
    const wanted = parts.filter(Boolean).join(':');
    let unique = wanted;
    let ending = this.lastNumbers.get(wanted) ?? 1;
    while (this.lastNumbers.has(unique)) {
      ending++;
      unique = `${wanted} #${ending}`;
    }
    this.lastNumbers.set(wanted, ending);
    this.lastNumbers.set(unique, 1);
    return unique;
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
 * Accounts and the currency are declared, so the file passes `hledger check --strict`. They come first, so the text of
 * the transactions is held back until all are read.
 */
export async function* hledgerJournal(title: string, batches: Batches<Transaction>): AsyncGenerator<string> {
  yield asLines([`; ${sanitize(title)}`, '', 'decimal-mark .']);
  const declarations = new Declarations();
  const texts: string[] = [];
  for await (const transactions of batches) {
    texts.push(transactions.map((transaction) => writeTransaction(transaction, declarations)).join(''));
    // Yielding nothing lets the caller end the loop if the browser has gone.
    yield '';
  }
  yield asLines(declarations.write());
  yield* texts;
}
