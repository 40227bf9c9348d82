// Imports a price list from a file or from pasted cells: all of it, or nothing.
import { Type, type Static } from '@sinclair/typebox';
import { range } from 'es-toolkit';
import {
  articleLimits,
  associationStream,
  bookField,
  ImportPriceList,
  newPriceListId,
  objectSchema,
  priceListStream,
  requireExisting,
  roundRefusal,
  shareSchema,
  supplierIdSchema,
  type AssociationState,
  type Evidence,
} from '@jointly/domain';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import { enumSchema, ifSet, inputRefusals, optional } from '@jointly/kernel';
import { orderRounds, priceListShape } from '@jointly/read-models';
import { editedRows, prices, readListInThread, UnreadableTable, type PriceListKnown } from '@jointly/tables';
import { defineMutation } from '../../../core/commands/define-mutation';
import type { MutationContext } from '../../../core/commands/handler';
import { idOfStream } from '../../../core/commands/mutation';
import { changedEntity, payloadType } from '../../../core/commands/payload';
import { decodeContent, listChoicesSchema, withAnswers } from '../../../core/fields/list-choices';
import { domainData } from '../../../core/graphql/types/input';
import type { Envelope } from '../../../core/graphql/types/mutation-payload';
import { defineQuery } from '../../../core/queries/query';
import { refusalNow } from '../../../core/queries/refusal';
import { EvidenceFiles } from '../../papers/evidence-files.service';
import { findKnownArticles } from './known-articles.fields';
import { readingFields } from './payload';
import { mostCharacters } from './price-list-columns.fields';
import { listImportRefusals, toArticle, tooLong } from './refusals';

const maxProblems = 50;

const input = objectSchema({
  supplierId: supplierIdSchema,
  ...bookField,
  text: optional(
    Type.String({ maxLength: mostCharacters, must: 'have 10 million characters at most' }),
    'Pasted cells, or the text of a .csv file.',
  ),
  file: optional(
    Type.String({ maxLength: mostCharacters, must: 'be a file of 7 MB at most, as Base64' }),
    'In place of `text`: an .xlsx, .xls, .ods, .csv or BNN file of 7 MB at most, as Base64. It is kept as the supplier’s offer.',
  ),
  choices: optional(listChoicesSchema, 'What the person says about columns and cells. See `priceListColumns`.'),
  taxRate: optional(shareSchema, 'The rate of tax of rows that have none: "0.06" is 6 %.'),
  decimalMark: optional(
    enumSchema('PriceListMark', 'The decimal mark of a price list.', { DOT: '1.25', COMMA: '1,25' }),
    'Required only if the list does not show it.',
  ),
  pricePer: optional(
    enumSchema('PricePer', 'What a listed price is for.', { UNIT: 'One unit.', CASE: 'The whole case.' }),
    'Required only for packs such as "6 x 1 l", if the list does not say it.',
  ),
});
type Input = Static<typeof input>;

/** The person's rights are checked before the file is read. */
const checkImport = defineQuery({
  waitsFor: [],
  async answer(viewer, ids: Pick<Input, 'supplierId' | 'book'>, models) {
    const { state } = await models.load<AssociationState>(associationStream(viewer.association));
    // Without an id, the command names no stream. Any id that no list has will do.
    const draft = { ...ImportPriceList, stream: () => priceListStream(viewer.association, 'new') };
    return {
      currency: requireExisting(state).currency,
      refused: await refusalNow(draft, ids, viewer, models),
    };
  },
});

const earlierArticles = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  answer: (_viewer, { supplierId, book }: Pick<Input, 'supplierId' | 'book'>, models) =>
    findKnownArticles(supplierId, book, models),
});

/** @throws MalformedCommand with all that is wrong */
async function readArticles(data: Input, known: PriceListKnown) {
  const { file, taxRate, decimalMark, pricePer, choices = {} } = data;
  const field = file === undefined ? 'text' : 'file';
  const list = {
    content: decodeContent(data),
    known: { ...known, taxRate },
    choices: withAnswers(choices, { DECIMAL_MARK: decimalMark, PRICE_PER: pricePer }),
  };
  const reading = await readListInThread(prices, list).catch((error: unknown) => {
    if (!(error instanceof UnreadableTable)) throw error;
    const isTooLong = error.reason === 'TOO_LARGE' || error.reason === 'TOO_MANY_ROWS';
    throw new MalformedCommand([isTooLong ? tooLong(field) : roundRefusal('PRICE_FILE_UNREADABLE', { field })]);
  });
  const refusals = listImportRefusals(reading, known.currency, field);
  if (refusals.length > 0) throw new MalformedCommand(refusals.slice(0, maxProblems));
  return reading;
}

/** Returns one of `count` parts of a list that are about equally long. */
function slicePart<Item>(items: readonly Item[], index: number, count: number): Item[] {
  return items.slice((items.length * index) / count, (items.length * (index + 1)) / count);
}

/** Reads the list, and imports it with as many commands as its length needs. */
async function importList({ ask, send }: MutationContext, data: Input, storeFile: (file: Buffer) => Promise<Evidence>) {
  const ids = { supplierId: data.supplierId, ...ifSet({ book: data.book }) };
  const malformedFields = inputRefusals(input, data);
  if (malformedFields.length > 0) throw new MalformedCommand(malformedFields);
  const { currency, refused } = await ask(checkImport, ids);
  if (refused) throw new MalformedCommand([refused]);
  const reading = await readArticles(data, { currency, earlier: await ask(earlierArticles, ids) });
  const articles = reading.rows.flatMap(({ value }) => (value ? toArticle(value, currency) : []));
  const edited = editedRows(reading.rows);
  const file = data.file && (await storeFile(Buffer.from(data.file, 'base64')));
  // A command takes as many edited rows as articles, and needs at least one article.
  const commandsNeeded = Math.ceil(Math.max(articles.length, edited.length) / articleLimits.inRequest);
  const count = Math.min(articles.length, commandsNeeded);
  const buildPart = (index: number) => ({
    ...ids,
    articles: slicePart(articles, index, count),
    isLast: index === count - 1,
    ...(file && index === 0 && { file }),
    ...(edited.length > 0 && { editedRows: slicePart(edited, index, count) }),
  });

  // The first part creates the list, and the others name it.
  let outcome: Outcome = await send(ImportPriceList, buildPart(0));
  const priceListId = newPriceListId(outcome.commandId, data.book);
  for (const index of range(1, count))
    outcome = await send(
      ImportPriceList,
      { priceListId, ...buildPart(index) },
      String(index * articleLimits.inRequest),
    );
  // The payload's fields read this state.
  return { ...outcome, state: reading };
}

const name = 'ImportPriceListFile';
const description =
  'A coordinator imports a supplier’s price list as the supplier wrote it. If rows are wrong or unclear, `userErrors` names up to 50 of them, and nothing is imported.';

export const importPriceListFile = defineMutation(
  { type: name, description, input },
  {
    type: payloadType({ name, returns: [changedEntity(priceListShape), ...readingFields], created: 'priceListId' }),
    inject: [EvidenceFiles],
    resolve(envelope: Envelope, { run }, papers) {
      const handle = (work: MutationContext, data: object) =>
        importList(work, data as Input, (file) => papers.keepFile(work.holder, work.association, file));
      return run(envelope, domainData(input, envelope), handle, { created: idOfStream });
    },
  },
);
