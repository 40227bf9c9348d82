// What is still owed: in a whole book, or by single enterprises.
import { described, money, moneySchema } from '@jointly/kernel';
import { accounts, directory, itemShape, defineDocument, enterpriseShape } from '@jointly/read-models';
import { mapAsync, sortBy } from 'es-toolkit';
import { badInput } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { BookStateArgs, toStoredBook } from './book.args';
import { requireBookkeeper } from './book-rights';
import { itemAt, type Item } from './item.queries';

const maxOpenItems = 500;

/** The items that were open at a time, for people who keep the accounts. @throws Fault FORBIDDEN */
export const openItems = defineField('Query', 'openItems', {
  description:
    'The open items at any date, the earliest due date first, 500 at most. Give `asOf` or `periodEndsAt`, not both.',
  type: [itemShape],
  args: BookStateArgs,
  waitsFor: [accounts],
  async answer(viewer, { asOf, periodEndsAt, book }, models): Promise<Item[]> {
    await requireBookkeeper(viewer, book);
    if (asOf && periodEndsAt) throw badInput('Give either asOf or periodEndsAt, not both.');
    const at = periodEndsAt ?? asOf ?? models.clock.now();
    const query = periodEndsAt ? 'openBefore' : 'openAt';
    return (await models.accounts.yearsOfBook(toStoredBook(book))[query](at, maxOpenItems)).map(itemAt(at));
  },
});

const maxItemsPerEnterprise = 100;

export const myObligations = defineField('Query', 'myObligations', {
  description: 'What the viewer’s enterprises owe, the earliest due date first, 100 of each enterprise at most.',
  type: [itemShape],
  waitsFor: [accounts, directory],
  async answer(viewer, _args, models): Promise<Item[]> {
    const own = await viewer.ownEnterprises(models.directory);
    const pages = await mapAsync(own, (party) =>
      models.accounts.items({ first: maxItemsPerEnterprise }, { party, open: true }),
    );
    const owed = pages.flatMap(({ entries }) => entries).filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
    return sortBy(owed, [({ dueAt }) => dueAt ?? '']).map(itemAt(models.clock.now()));
  },
});

const owedShape = defineDocument('Owed', 'What a member owes to the association’s own book.', {
  open: described(moneySchema, 'The open amounts of all its bills. Its credit is not deducted.'),
  overdue: described(moneySchema, 'The part that is overdue and not disputed.'),
});

/** What an enterprise owes to the association's own book. Null for viewers who may not see its account. */
export const owedBy = defineField(enterpriseShape, 'owed', {
  description: 'What it owes now. Only for coordinators, treasurers and its delegates.',
  type: owedShape,
  nullable: true,
  waitsFor: [accounts, directory],
  async answer(viewer, { id }, models) {
    if (!(await viewer.sees(id))) return null;
    const [{ open = 0, overdue = 0 } = {}] = await models.accounts.owed(models.clock.now(), id);
    const { currency } = (await models.directory.association())!;
    return { open: money(open, currency), overdue: money(overdue, currency) };
  },
});
