import { associationBook, listChoicesStream, rememberedFields, type RememberedLists } from '@jointly/domain';
import { defineDocument } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { requireBookkeeper } from '../accounts/book-rights';
import { BookArgs } from '../accounts/book.args';

class RememberedArgs extends BookArgs {
  @Arg(String, 'The kind of list and whose it is, as in `rememberListChoices`.')
  list!: string;
}

export const remembered = defineField('Query', 'rememberedListChoices', {
  description: 'What was chosen for earlier lists of one kind and owner, the latest first.',
  type: [defineDocument('RememberedListChoices', 'How lists with certain headings are read.', rememberedFields)],
  args: RememberedArgs,
  waitsFor: [],
  async answer(viewer, { list, book }, models) {
    await requireBookkeeper(viewer, book);
    const stream = listChoicesStream(viewer.association, book ?? associationBook);
    const { state } = await models.load<RememberedLists>(stream);
    return state.lists.filter((choices) => choices.list === list);
  },
});
