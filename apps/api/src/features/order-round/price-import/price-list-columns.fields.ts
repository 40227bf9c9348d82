// Shows how a price list is understood, before it is imported.
import { Type } from '@sinclair/typebox';
import { described } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { prices, readListInThread } from '@jointly/tables';
import { OptionalArg } from '../../../core/fields/arg-decorators';
import {
  checkedChoices,
  ChoicesArg,
  decodeContent,
  listColumnShape,
  refuseUnreadable,
} from '../../../core/fields/list-choices';
import { forbidden } from '../../../core/http/fault';
import { defineField } from '../../../core/fields/define-field';
import { MaxListLength } from '../../../core/fields/list-content';
import { BookArgs } from '../../accounts/book.args';
import { isCoordinatorOfBook } from '../reading';

export const hiddenShape = defineDocument('HiddenRows', 'What a workbook hides. It is left out.', {
  sheet: described(Type.String(), 'The name of the sheet.'),
  rows: described(Type.Array(Type.Integer()), 'The numbers of its hidden rows. Empty if the whole sheet is hidden.'),
});

class PriceListColumnsArgs extends BookArgs {
  @OptionalArg(String, 'Pasted cells, or the text of a .csv file.')
  @MaxListLength()
  text?: string | null;

  @OptionalArg(String, 'In place of `text`: an .xlsx, .xls, .ods, .csv or BNN file, as Base64.')
  @MaxListLength()
  file?: string | null;

  @ChoicesArg()
  choices?: object | null;
}

const shape = defineDocument('PriceListColumns', 'How a price list is understood.', {
  columns: described(Type.Array(listColumnShape), 'The columns of its first table.'),
  hidden: described(Type.Array(hiddenShape), 'The sheets and rows that are hidden.'),
});

export const columns = defineField('Query', 'priceListColumns', {
  description: `What each column of a price list is taken for: ${prices.meanings.join(', ')}. This query imports nothing.`,
  type: shape,
  args: PriceListColumnsArgs,
  cost: 3_000,
  waitsFor: [],
  async answer(viewer, args) {
    const mayImport = args.book ? await isCoordinatorOfBook(viewer, args.book) : viewer.roles.includes('COORDINATOR');
    if (!mayImport) throw forbidden('Only coordinators can import price lists.');
    // The reader needs a currency. Any will do, since the currency has no effect on the columns.
    return readListInThread(prices, {
      content: decodeContent(args),
      known: { currency: 'EUR' },
      choices: checkedChoices(args.choices, prices.meanings),
    }).catch(refuseUnreadable);
  },
});
