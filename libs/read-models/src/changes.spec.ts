import { omit, sortBy } from 'es-toolkit';
import { EditBatchTitle, makePaymentReference } from '@jointly/domain';
import { Bookkeepers, etb, idIn, memberId, PurchaseStory, Story, treasurer } from '@jointly/domain/testing';
import { firstBookmark } from './changes';
import { lookAt } from './testing/look-at';

/** The document's values for the fields that the part has. */
const cutLike = (part: object, document: object) =>
  Object.fromEntries(Object.keys(part).map((field) => [field, Reflect.get(document, field) ?? null]));

test('The search reads some fields of items and invoices, with the values that the whole documents have', async () => {
  const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
  story.wait(1).pay(memberId(1), 100_00);
  await lookAt(story, async ({ accounts, memberInvoices, itemChanges, invoiceChanges }) => {
    const items = sortBy(await itemChanges.read((await itemChanges.after(firstBookmark)).ids), ['since']);
    const { entries } = await accounts.items({ first: 99 });
    expect(items).toEqual(
      entries.map((item) => ({
        ...cutLike(omit(items[0]!, ['paymentReference']), item),
        paymentReference: item.inFavourOf === 'ASSOCIATION' ? makePaymentReference(item.id) : null,
      })),
    );
    expect(items[0]).not.toHaveProperty('open');

    const { ids } = await invoiceChanges.after(firstBookmark);
    const invoices = await invoiceChanges.read(ids);
    expect(invoices).toEqual((await memberInvoices.byIds(ids)).map((invoice) => cutLike(invoices[0]!, invoice)));
    expect(invoices[0]).not.toHaveProperty('lines');
  });
});

test('The search reads the items of a run of dues once more when the run gets another title', async () => {
  const story = new Story({ members: 3 });
  const books = new Bookkeepers(story);
  const run = books.proposeDues({ rates: [{ amount: etb(100) }] });
  books.approve(run);
  const before = await lookAt(story, ({ itemChanges }) => itemChanges.after(firstBookmark));
  story.does(EditBatchTitle, { batchId: idIn(run, 'batchId'), title: 'Roof' }, treasurer);
  await lookAt(story, async ({ itemChanges }) => {
    const { ids, bookmark } = await itemChanges.after(before.bookmark);
    expect((await itemChanges.read(ids)).map(({ purpose }) => purpose)).toEqual(['Roof', 'Roof', 'Roof']);
    expect((await itemChanges.after(bookmark)).ids).toEqual([]);
  });
});
