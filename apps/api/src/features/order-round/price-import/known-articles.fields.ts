// The articles of a supplier's last list. The next list gives them the same codes.
import { Type } from '@sinclair/typebox';
import { ID } from '@nestjs/graphql';
import { agreementIdOf, articleSchema, associationBook } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, ifSet } from '@jointly/kernel';
import { defineDocument, orderRounds } from '@jointly/read-models';
import { Arg } from '../../../core/fields/arg-decorators';
import { defineField } from '../../../core/fields/define-field';
import { BookArgs } from '../../accounts/book.args';
import { loadArticles, seesAgreements } from '../reading';

/**
 * Finds the articles of a supplier's last price list. That is the list of the agreement's newest version that is
 * proposed or was approved. If there is no such version, it is the last list that was imported completely.
 */
export async function findKnownArticles(supplier: string, book: string | null | undefined, models: ReadModels) {
  const inBook = book ?? associationBook;
  const [agreement] = await models.orderRounds.agreementsById([agreementIdOf(supplier, inBook)]);
  const version = agreement?.versions.find(({ status }) => ['PROPOSED', 'CURRENT', 'REPLACED'].includes(status));
  const { entries } = await models.orderRounds.priceLists({ first: 10 }, { supplier, book: inBook });
  const id = version?.priceListId ?? entries.find(({ isComplete }) => isComplete)?.id;
  const articles = id ? [...(await loadArticles(id, models)).values()] : [];
  return articles.map(({ code, aliases = [], name, unit, section, taxRate }) => ({
    code,
    aliases,
    name,
    unit,
    ...ifSet({ section }),
    taxRate,
  }));
}

class KnownArticlesArgs extends BookArgs {
  @Arg(ID, 'The supplier, as `suppliers` lists it.')
  supplierId!: string;
}

const { code, name, unit, section, taxRate } = articleSchema.properties;

const shape = defineDocument('KnownArticle', 'What an article is recognised by in the supplier’s next list.', {
  code,
  aliases: described(Type.Array(Type.String()), 'The other codes that find it.'),
  name,
  unit,
  section,
  taxRate,
});

export const knownArticles = defineField('Query', 'knownArticles', {
  description:
    'The articles of a supplier’s last list, 10,000 at most. An import keeps their codes. Empty for members.',
  type: [shape],
  args: KnownArticlesArgs,
  cost: 3_000,
  waitsFor: [orderRounds],
  answer: async (viewer, { supplierId, book }, models) =>
    (await seesAgreements(viewer, book ?? undefined)) ? findKnownArticles(supplierId, book, models) : [],
});
