// Imports a price list from a file or from pasted cells: all of it, or nothing.
import { Type, type Static } from '@sinclair/typebox';
import { Decimal } from 'decimal.js';
import { range } from 'es-toolkit';
import {
  articleLimits,
  associationStream,
  bookField,
  ImportPriceList,
  listSchema,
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
import { described, enumSchema, ifSet, inputRefusal, inputRefusals, named, optional } from '@jointly/kernel';
import { orderRounds, priceListShape } from '@jointly/read-models';
import { editedRows, prices, readListInThread, UnreadableTable, type PriceListKnown } from '@jointly/tables';
import { defineMutation } from '../../../core/commands/define-mutation';
import type { MutationContext } from '../../../core/commands/handler';
import { idOfStream } from '../../../core/commands/mutation';
import { changedEntity, payloadType } from '../../../core/commands/payload';
import { decodeContent, listChoicesSchema, withAnswers } from '../../../core/fields/list-choices';
import type { Envelope } from '../../../core/graphql/types/mutation-payload';
import { defineQuery } from '../../../core/queries/query';
import { refusalNow } from '../../../core/queries/refusal';
import { listContentFields } from '../../../core/fields/list-content';
import { EvidenceFiles } from '../../papers/evidence-files.service';
import { findKnownArticles } from './known-articles.fields';
import { readingFields } from './payload';
import { listImportRefusals, toArticle, tooLong, type PriceReading } from './refusals';

const maxProblems = 50;

const sectionTaxRate = named(
  'SectionTaxRate',
  'The rate of tax of one category of a price list.',
  objectSchema({
    section: described(
      Type.String({ minLength: 1, maxLength: 60 }),
      'As the list writes it. "Drinks" includes "Drinks · Wine".',
    ),
    taxRate: described(shareSchema, '"0.06" is 6 %.'),
  }),
);

const input = objectSchema({
  supplierId: supplierIdSchema,
  ...bookField,
  ...listContentFields(
    'In place of `text`: an .xlsx, .xls, .ods, .csv or BNN file of 7 MB at most, as Base64. It is kept as the supplier’s offer.',
  ),
  choices: optional(listChoicesSchema, 'What the person says about columns and cells. See `priceListColumns`.'),
  taxRate: optional(shareSchema, 'The rate of tax of rows that have none: "0.06" is 6 %.'),
  sectionTaxRates: optional(listSchema(sectionTaxRate, 200), 'Rates that replace `taxRate` in some categories.'),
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

/** Checks whether the viewer may import a list, before the file is read. It also returns the association's currency. */
const checkImport = defineQuery({
  waitsFor: [],
  async answer(viewer, ids: Pick<Input, 'supplierId' | 'book'>, models) {
    const { state } = await models.load<AssociationState>(associationStream(viewer.association));
    // The check has to load the list's stream, but the list has no id yet. So it uses the id "new", which no list has.
    const draft = { ...ImportPriceList, stream: () => priceListStream(viewer.association, 'new') };
    return {
      currency: requireExisting(state).currency,
      refusal: await refusalNow(draft, ids, viewer, models),
    };
  },
});

/** Finds the articles of the supplier's last list, so that the same articles keep their codes in the new list. */
const earlierArticles = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  answer: (_viewer, { supplierId, book }: Pick<Input, 'supplierId' | 'book'>, models) =>
    findKnownArticles(supplierId, book, models),
});

/**
 * Reads the articles from the file or the pasted text, in a worker thread.
 * @throws MalformedCommand with the first 50 problems of the list
 */
async function readArticles(data: Input, known: PriceListKnown) {
  const { file, taxRate, decimalMark, pricePer, sectionTaxRates = [], choices = {} } = data;
  const percentages = Object.fromEntries(
    sectionTaxRates.map((rate) => [`TAX_OF:${rate.section}`, new Decimal(rate.taxRate).times(100).toFixed()]),
  );
  const field = file === undefined ? 'text' : 'file';
  const list = {
    content: decodeContent(data),
    known: { ...known, taxRate },
    choices: withAnswers(choices, { DECIMAL_MARK: decimalMark, PRICE_PER: pricePer, ...percentages }),
  };
  const reading = await readListInThread(prices, list).catch((error: unknown) => {
    if (!(error instanceof UnreadableTable)) throw error;
    throw new MalformedCommand([error.isTooLong ? tooLong(field) : roundRefusal('PRICE_FILE_UNREADABLE', { field })]);
  });
  const refusals = listImportRefusals(reading, known.currency, field);
  if (refusals.length > 0) throw new MalformedCommand(refusals.slice(0, maxProblems));
  requireSections(data, reading);
  return reading;
}

/** Refuses the rate of a misspelt category, whose articles would otherwise get the general rate. */
function requireSections({ sectionTaxRates = [] }: Input, { rows }: PriceReading): void {
  const isListed = (section: string) => rows.some(({ value }) => `${value?.section} · `.startsWith(`${section} · `));
  const refusals = sectionTaxRates.flatMap(({ section }, index) =>
    isListed(section) ? [] : inputRefusal(`sectionTaxRates.${index}.section`, 'must be a category of the list'),
  );
  if (refusals.length > 0) throw new MalformedCommand(refusals);
}

/** Splits a list into `partCount` parts of about equal length, and returns the part at `index`. */
function slicePart<Item>(items: readonly Item[], index: number, partCount: number): Item[] {
  return items.slice((items.length * index) / partCount, (items.length * (index + 1)) / partCount);
}

/** Reads the list, and imports it with as many commands as its length needs. */
async function importList({ ask, send }: MutationContext, data: Input, storeFile: (file: Buffer) => Promise<Evidence>) {
  const ids = { supplierId: data.supplierId, ...ifSet({ book: data.book }) };
  const malformedFields = inputRefusals(input, data);
  if (malformedFields.length > 0) throw new MalformedCommand(malformedFields);
  const { currency, refusal } = await ask(checkImport, ids);
  if (refusal) throw new MalformedCommand([refusal]);
  const reading = await readArticles(data, { currency, earlier: await ask(earlierArticles, ids) });
  const articles = reading.rows.flatMap(({ value }) => (value ? toArticle(value, currency) : []));
  const changedRows = editedRows(reading.rows);
  const file = data.file && (await storeFile(Buffer.from(data.file, 'base64')));
  // One command takes a limited number of articles, and the same number of edited rows. It needs at least one article.
  // Edited rows are the rows of the file that the person corrected or left out.
  const commandsNeeded = Math.ceil(Math.max(articles.length, changedRows.length) / articleLimits.inRequest);
  const partCount = Math.min(articles.length, commandsNeeded);
  // The first part also names the stored file.
  const buildPart = (index: number) => ({
    ...ids,
    articles: slicePart(articles, index, partCount),
    isLast: index === partCount - 1,
    ...(file && index === 0 && { file }),
    ...(changedRows.length > 0 && { editedRows: slicePart(changedRows, index, partCount) }),
  });

  // The first part creates the list, and the others name it.
  let outcome: Outcome = await send(ImportPriceList, buildPart(0));
  const priceListId = newPriceListId(outcome.commandId, data.book);
  for (const index of range(1, partCount)) {
    const idempotencyKeySuffix = String(index * articleLimits.inRequest);
    outcome = await send(ImportPriceList, { priceListId, ...buildPart(index) }, idempotencyKeySuffix);
  }
  // The payload's `readingFields` take the reading of the list from the outcome's `state`.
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
    resolve({ idempotencyKey, ...list }: Envelope, { run }, papers) {
      const handle = (work: MutationContext, data: object) =>
        importList(work, data as Input, (file) => papers.keepFile(work.holder, work.association, file));
      return run({ idempotencyKey }, list, handle, { created: idOfStream });
    },
  },
);
