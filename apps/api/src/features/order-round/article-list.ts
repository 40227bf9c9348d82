// Price lists and order rounds both list their articles and sections.
import { Type } from '@sinclair/typebox';
import { articleSchema } from '@jointly/domain';
import { described } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { connectionType } from '../../core/graphql/types/connection';
import { ArticlesArgs } from './round.args';

export const articlesField = {
  type: connectionType(articleSchema),
  args: ArticlesArgs,
  cost: 500,
  description: 'Its articles, in the order of the price list.',
};

const sectionShape = defineDocument('ArticleSection', 'A heading in a price list.', {
  name: described(Type.String(), 'The name that lists and documents show.'),
  articleCount: described(Type.Integer(), 'The number of articles under it.'),
});
export const sectionsField = {
  type: [sectionShape],
  cost: 200,
  description: 'The headings of its articles.',
};
