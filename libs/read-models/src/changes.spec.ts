import { omit, sortBy } from 'es-toolkit';
import { makePaymentReference } from '@jointly/domain';
import { memberId, PurchaseStory } from '@jointly/domain/testing';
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
