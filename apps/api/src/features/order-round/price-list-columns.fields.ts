// Shows how a price list is understood, before it is imported.
import { ArgsType } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { MaxLength } from 'class-validator';
import { described } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { priceListMeanings, UnreadableTable, readPriceColumnsInThread } from '@jointly/tables';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { checkedChoices, ChoicesArg, listColumnShape } from '../../core/fields/list-choices';
import { badInput, forbidden } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { decodeContent, hiddenShape, mostCharacters } from './import-file';

const tooLong = { message: 'must have 3 million characters at most' };

@ArgsType()
class PriceListColumnsArgs {
  @OptionalArg(String, 'Pasted cells, or the text of a .csv file.')
  @MaxLength(mostCharacters, tooLong)
  text?: string | null;

  @OptionalArg(String, 'In place of `text`: an .xlsx or .csv file, as Base64.')
  @MaxLength(mostCharacters, tooLong)
  file?: string | null;

  @ChoicesArg()
  choices?: object | null;
}

const shape = defineDocument('PriceListColumns', 'How a price list is understood.', {
  columns: described(Type.Array(listColumnShape), 'The columns of its first table.'),
  hidden: described(Type.Array(hiddenShape), 'The sheets and rows that are hidden.'),
});

export const columns = defineField('Query', 'priceListColumns', {
  description: `What each column of a price list is taken for: ${priceListMeanings.join(', ')}. This query imports nothing.`,
  type: shape,
  args: PriceListColumnsArgs,
  cost: 3_000,
  waitsFor: [],
  async answer(viewer, { text, file, choices }) {
    if (!viewer.roles.includes('COORDINATOR')) throw forbidden('Only coordinators can import price lists.');
    const task = { prices: decodeContent({ text, file }), choices: checkedChoices(choices, priceListMeanings) };
    return readPriceColumnsInThread(task).catch((error: unknown) => {
      if (!(error instanceof UnreadableTable)) throw error;
      throw badInput(error.message, { reason: error.reason });
    });
  },
});
