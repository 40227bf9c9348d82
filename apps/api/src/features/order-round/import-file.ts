// Imports a price list from a file or from pasted cells: all of it, or nothing.
import { Type, type Static } from '@sinclair/typebox';
import {
  articleLimits,
  articleRefusal,
  associationStream,
  ImportPriceList,
  newPriceListId,
  objectSchema,
  priceListStream,
  requireExisting,
  roundRefusal as refusal,
  shareSchema,
  supplierIdSchema,
  type Article,
  type AssociationState,
} from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { described, enumSchema, optional, type Refusal } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import {
  UnreadableTable,
  readPriceListInThread,
  type Hidden,
  type ListedArticle,
  type PriceListProblem,
} from '@jointly/tables';
import type { MutationHandler } from '../../core/commands/handler';
import { listChoicesSchema } from '../../core/fields/list-choices';
import type { PayloadField } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { refusalNow } from '../../core/queries/refusal';

/** 5,000 articles need about a quarter of this. */
export const mostCharacters = 3_000_000;
const mostProblems = 50;

const input = objectSchema({
  supplierId: supplierIdSchema,
  text: optional(
    Type.String({ maxLength: mostCharacters, must: 'have 3 million characters at most' }),
    'Pasted cells, or the text of a .csv file.',
  ),
  file: optional(
    Type.String({ maxLength: mostCharacters, must: 'be a file of 2 MB at most, as Base64' }),
    'In place of `text`: an .xlsx or .csv file of 2 MB at most, as Base64.',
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

export const ImportPriceListFile = {
  type: 'ImportPriceListFile',
  description:
    'A coordinator imports a supplier’s price list as the supplier wrote it. If rows are wrong or unclear, `userErrors` names up to 50 of them, and nothing is imported.',
  input,
};

/** The person's rights are checked before the file is read. */
const checkImport = defineQuery({
  waitsFor: [],
  async answer(viewer, { supplierId }: Pick<Input, 'supplierId'>, models) {
    const { state } = await models.load<AssociationState>(associationStream(viewer.association));
    // Without an id, the command names no stream. Any id that no list has will do.
    const draft = { ...ImportPriceList, stream: () => priceListStream(viewer.association, 'new') };
    return {
      currency: requireExisting(state).currency,
      refused: await refusalNow(draft, { supplierId }, viewer, models),
    };
  },
});

function refusalFor({ reason, row, column, text }: PriceListProblem, field: string): Refusal {
  const refusals: Readonly<Record<PriceListProblem['reason'], () => Refusal>> = {
    NO_PRICES: () => refusal('NO_PRICE_TABLE', { field }),
    PRICES_WITH_TAX: () => refusal('PRICES_WITH_TAX', { row, field }),
    SEVERAL_PRICES: () => refusal('SEVERAL_PRICE_COLUMNS', { row, field }),
    OTHER_PRICES: () => refusal('PRICE_HEADING_UNFIT', { row, text, field }),
    EMPTY: () => refusal('CELL_EMPTY', { row, column, field }),
    UNREADABLE: () => refusal('CELL_UNREADABLE', { row, column, text, field }),
    TOO_LONG: () => refusal('CELL_TOO_LONG', { row, column, field }),
    DECIMAL_MARK: () => refusal('DECIMAL_MARK_UNCLEAR', { row, text }),
    PRICE_PER: () => refusal('PRICE_PER_UNCLEAR', { row, text }),
    TAX_RATE: () => refusal('TAX_RATE_MISSING', { row }),
  };
  return refusals[reason]();
}

const toArticle = ({ tiers, priceAlone, ...article }: ListedArticle, currency: string): Article => ({
  ...article,
  tiers: tiers.map(({ from, price: amount }) => ({ from, unitPrice: { amount, currency } })),
  ...(priceAlone && { priceAlone: { amount: priceAlone, currency } }),
});

export const decodeContent = ({
  text,
  file,
}: Record<'text' | 'file', string | null | undefined>): Uint8Array | string =>
  typeof file === 'string' ? Buffer.from(file, 'base64') : (text ?? '');

/** @throws MalformedCommand with all that is wrong. A question about the whole list is asked once. */
async function readArticles(
  { text, file, taxRate, decimalMark, pricePer, choices = {} }: Input,
  currency: string,
): Promise<{ articles: Article[]; hidden: Hidden }> {
  const field = file === undefined ? 'text' : 'file';
  const options = {
    currency,
    taxRate,
    pricePer,
    decimalMark: decimalMark && ({ DOT: '.', COMMA: ',' } as const)[decimalMark],
  };
  const read = await readPriceListInThread({ prices: decodeContent({ text, file }), options, choices }).catch(
    (error: unknown) => {
      if (!(error instanceof UnreadableTable)) throw error;
      const isTooLong = error.reason === 'TOO_LARGE' || error.reason === 'TOO_MANY_ROWS';
      throw new MalformedCommand([isTooLong ? tooLong(field) : refusal('PRICE_FILE_UNREADABLE', { field })]);
    },
  );
  if (read.articles.length > articleLimits.inList) throw new MalformedCommand([tooLong(field)]);
  const [codes, askedFields] = [new Set<string>(), new Set<string | undefined>()];
  const articles = read.articles.map(({ article }) => toArticle(article, currency));
  const wrong = read.articles.flatMap(({ row }, index) => {
    const { code } = articles[index]!;
    const refused = codes.has(code)
      ? refusal('ARTICLE_REPEATED', { code, row })
      : articleRefusal(articles[index]!, currency, row, field);
    codes.add(code);
    return refused ? { ...refused, field } : [];
  });
  const unread = read.problems.map((problem) => refusalFor(problem, field));
  const all = [
    // Problems in the list's own field are all reported. Any other field, such as `decimalMark`, is asked for once.
    ...unread.filter((one) => one.field === field || (!askedFields.has(one.field) && askedFields.add(one.field))),
    ...wrong,
  ];
  if (all.length > 0) throw new MalformedCommand(all.slice(0, mostProblems));
  return { articles, hidden: read.hidden ?? [] };
}

const tooLong = (field: string): Refusal => refusal('PRICE_LIST_TOO_LONG', { most: articleLimits.inList, field });

export const importFile: MutationHandler = async ({ ask, send }, data) => {
  const { supplierId } = data as Input;
  const { currency, refused } = await ask(checkImport, { supplierId });
  if (refused) throw new MalformedCommand([refused]);
  const { articles, hidden } = await readArticles(data as Input, currency);
  const partFrom = (start: number) => {
    const end = start + articleLimits.inRequest;
    return { supplierId, articles: articles.slice(start, end), isLast: end >= articles.length };
  };
  let outcome = await send(ImportPriceList, partFrom(0));
  const priceListId = newPriceListId(outcome.commandId);
  for (let start = articleLimits.inRequest; start < articles.length; start += articleLimits.inRequest)
    outcome = await send(ImportPriceList, { priceListId, ...partFrom(start) }, String(start));
  // The payload's field `hidden` reads this state.
  return { ...outcome, state: { hidden } };
};

export const hiddenShape = defineDocument('HiddenRows', 'What a workbook hides. It is left out.', {
  sheet: described(Type.String(), 'The name of the sheet.'),
  rows: described(Type.Array(Type.Integer()), 'The numbers of its hidden rows. Empty if the whole sheet is hidden.'),
});

export const hiddenRows: PayloadField = {
  field: 'hidden',
  type: hiddenShape,
  listDescription:
    'The sheets and rows that the workbook hides. They were not imported. Empty if the list was refused.',
  read: ({ refusal, state }) => (refusal ? [] : ((state as { hidden: Hidden } | undefined)?.hidden ?? [])),
};
