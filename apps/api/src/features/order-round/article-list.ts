// Price lists and order rounds both list their articles and sections.
import type { Type as Provider } from '@nestjs/common';
import { Type, type TObject } from '@sinclair/typebox';
import { articleSchema, type Articles } from '@jointly/domain';
import { described, groupBy } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineField } from '../../core/fields/define-field';
import { connectionType } from '../../core/graphql/types/connection';
import { articlePage } from './reading';
import { ArticlesArgs } from './round.args';

const articleConnection = connectionType(articleSchema);

const sectionShape = defineDocument('ArticleSection', 'A heading in a price list.', {
  name: described(Type.String(), 'The name that lists and documents show.'),
  articleCount: described(Type.Integer(), 'The number of articles under it.'),
});

/** Declares the fields `articles` and `sections` on the type `parent`, which is a price list or an order round. */
export const defineArticleList = (
  parent: TObject,
  loadArticles: (id: string, models: ReadModels) => Promise<Articles>,
): Provider[] => [
  defineField(parent, 'articles', {
    description: 'Its articles, in the order of the price list.',
    type: articleConnection,
    args: ArticlesArgs,
    cost: 500,
    waitsFor: [],
    answer: async (_viewer, args, models) => articlePage(await loadArticles(args.id, models), args),
  }),
  defineField(parent, 'sections', {
    description: 'The headings of its articles.',
    type: [sectionShape],
    cost: 200,
    waitsFor: [],
    async answer(_viewer, { id }, models) {
      const articles = await loadArticles(id, models);
      const sections = groupBy(articles.values(), ({ section = '' }) => section);
      return [...sections]
        .filter(([name]) => name !== '')
        .map(([name, sectionArticles]) => ({ name, articleCount: sectionArticles.length }));
    },
  }),
];
