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

/** The accounts and currencies that the transactions of a file have used so far. */
class Declarations {
  private readonly names = new Map<string, string>();
  private readonly uses = new Map<string, number>();
  private readonly decimals = new Map<string, number>();

  /** The name of the posting's account in the file. Two members may have the same name, and still get an account each. */
  use(posting: Posting): string {
    const { account, amount } = posting;
    this.decimals.set(amount.currency, countDecimals(amount.amount));
    return getOrAdd(this.names, account, () => this.chooseName(posting));
  }

  write(): string[] {
    return [
      ...[...this.decimals].map(([currency, count]) => `commodity 1000.${'0'.repeat(count)} ${currency}`),
      '',
      ...Object.values(classes).map(([name, type]) => `account ${name}  ; type: ${type}`),
      ...[...this.names].map(([account, name]) => `account ${name}  ; id: ${account}`).sort(),
    ];
  }

  private chooseName({ number, name, of, ...posting }: Posting): string {
    const { uses } = this;
    const wanted = [classes[posting.class][0], toAccountPart(`${number} ${name}`), toAccountPart(of)]
      .filter(Boolean)
      .join(':');
    let unique = wanted;
    // Counts up until "name #2", "name #3" … is free.
    while (uses.has(unique)) unique = `${wanted} #${uses.set(wanted, uses.get(wanted)! + 1).get(wanted)}`;
    uses.set(unique, 1);
    return unique;
  }
}

const asLines = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

function writeTransaction({ day, code, description, tags = {}, postings }: Transaction, declarations: Declarations) {
  const comment = Object.entries(tags).flatMap(([tag, value]) => (value ? `${tag}: ${value}` : []));
  return asLines([
    '',
    `${day} (${code ?? ''}) ${sanitize(description)}${comment.length > 0 ? `  ; ${comment.join(', ')}` : ''}`,
    ...postings.map(
      (posting) => `    ${declarations.use(posting)}  ${posting.amount.amount} ${posting.amount.currency}`,
    ),
  ]);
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
    // The loop ends here if the browser has gone.
    yield '';
  }
  yield asLines(declarations.write());
  yield* texts;
}
