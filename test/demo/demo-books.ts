import { GraphQLClient } from '@jointly/terminal';
import { expectAgreementAt, expectOneFigure, type ReadBook } from '../console/money/one-figure';
import { withCode } from '../support/harness/sign-in';
import { step } from '../support/harness/story';
import type { Ready } from './demo-process';

/** The association's own book and those of its consortia, as its coordinator reads them. */
async function openBooks({ url, tokens }: Ready, association: string): Promise<ReadBook[]> {
  const client = new GraphQLClient(url, tokens[association]!['coordinator']!);
  const ask: ReadBook['ask'] = (query, variables = {}) => client.query(query, { ...variables });
  const { giveOwnSignInCode } = await ask(
    'mutation { giveOwnSignInCode(input: { idempotencyKey: "books" }) { signInSheets { codes { half } } } }',
  );
  const associationBook = {
    ask,
    association,
    open: await withCode({ url }, giveOwnSignInCode.signInSheets.at(-1).codes[0].half),
  };
  const { consortia } = await ask('{ consortia(first: 10) { nodes { id } } }');
  return [
    associationBook,
    ...(consortia.nodes as { id: string }[]).map(({ id }) => ({ ...associationBook, book: id })),
  ];
}

async function checkBook(read: ReadBook): Promise<void> {
  const summary = await expectOneFigure(read);
  if (read.association === 'bosawas') expect(summary).toMatchObject({ receivables: 45_000_00, payables: 75_750_00 });
  const { journal, accountItems } = await read.ask(
    `query ($book: ID) { journal(last: 100, book: $book) { nodes { datedAt } }
      accountItems(first: 100, book: $book, overdue: true) { nodes { party { id } } } }`,
    { book: read.book },
  );
  for (const { datedAt } of (journal.nodes as { datedAt: string }[]).filter((_, place) => place % 25 === 0))
    await expectAgreementAt(read, datedAt);
  // Capital that the association collected would be owed by no named party.
  if (read.book) expect(accountItems.nodes).not.toContainEqual({ party: null });
}

/** The test of the books. It shares the demonstration that `demo.slow.spec.ts` plays. */
export function checkBooks(demo: () => Ready): void {
  it('has the same figures on Home, in the lists, in the statements and in hledger, in every book', async () => {
    for (const association of Object.keys(demo().members))
      for (const read of await openBooks(demo(), association))
        await step(read.book ?? association, () => checkBook(read));
  });
}
