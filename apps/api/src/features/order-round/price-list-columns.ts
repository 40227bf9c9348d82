// Shows how a price list is understood, before it is imported.
import { ArgsType, Field } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { IsOptional, MaxLength } from 'class-validator';
import { described } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { priceListMeanings, UnreadableTable, readPriceColumnsInThread } from '@jointly/tables';
import { checkedChoices, ChoicesField, listColumnShape } from '../../core/graphql/list-choices.graphql';
import { objectType } from '../../core/graphql/output';
import { Fault } from '../../core/http/fault';
import { queryField } from '../../core/queries/fields';
import { defineQuery } from '../../core/queries/queries';
import { contentOf, hiddenShape, mostCharacters } from './import-file';

const tooLong = { message: 'must have 3 million characters at most' };

@ArgsType()
class PriceListColumnsArgs {
  @Field(() => String, { nullable: true, description: 'Pasted cells, or the text of a .csv file.' })
  @IsOptional()
  @MaxLength(mostCharacters, tooLong)
  text?: string | null;

  @Field(() => String, { nullable: true, description: 'In place of `text`: an .xlsx or .csv file, as Base64.' })
  @IsOptional()
  @MaxLength(mostCharacters, tooLong)
  file?: string | null;

  @ChoicesField()
  choices?: object | null;
}

const shape = defineDocument('PriceListColumns', 'How a price list is understood.', {
  columns: described(Type.Array(listColumnShape), 'The columns of its first table.'),
  hidden: described(Type.Array(hiddenShape), 'The sheets and rows that are hidden.'),
});

const columns = defineQuery({
  waitsFor: [],
  answer: async (viewer, { text, file, choices }: PriceListColumnsArgs) => {
    if (!viewer.roles.includes('COORDINATOR'))
      throw new Fault('FORBIDDEN', 'Only coordinators can import price lists.');
    const task = { prices: contentOf({ text, file }), choices: checkedChoices(choices, priceListMeanings) };
    return readPriceColumnsInThread(task).catch((error: unknown) => {
      if (!(error instanceof UnreadableTable)) throw error;
      throw new Fault('BAD_USER_INPUT', error.message, 200, { reason: error.reason });
    });
  },
});

export const priceListColumns = queryField('priceListColumns', columns, {
  type: objectType(shape),
  args: PriceListColumnsArgs,
  cost: 3_000,
  description: `What each column of a price list is taken for: ${priceListMeanings.join(', ')}. This query imports nothing.`,
});
