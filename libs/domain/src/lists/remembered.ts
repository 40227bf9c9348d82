// When people import a list, such as a spreadsheet of prices, they say what each column contains and answer questions
// about unclear cells. These choices are remembered, so that the next list with the same headings needs none.
import { Type, type Static } from '@sinclair/typebox';
import { defineCommand, defineEvent, described, named, recordAs, type Aggregate, type EventOf } from '@jointly/kernel';
import { mayKeepBooks, type AssociationLookups } from '../authority';
import { evolveByType } from '../framework/fold-table';
import { bookField, bookOfCommand, withAssociation } from '../framework/lookups';
import { listSchema, objectSchema, textSchema } from '../framework/schemas';
import { listChoicesStream } from '../framework/streams';

const shortText = (description: string) => described(Type.String({ maxLength: 30 }), description);

/** The number of a spreadsheet's columns from A to ZZ. */
export const mostListColumns = 702;

export const columnChoiceSchema = named(
  'ColumnChoice',
  'What a column of a list contains.',
  objectSchema({
    column: described(
      Type.String({ pattern: '^[A-Z]{1,2}$', must: 'be the letters of a column, such as "C"' }),
      'Its letters in a spreadsheet, such as "C".',
    ),
    meaning: shortText('One of the words for this kind of list, or "none" to leave it out.'),
  }),
);

export const listAnswerSchema = named(
  'ListAnswer',
  'The answer to a question about a list that can be read in several ways.',
  objectSchema({
    question: described(Type.String({ maxLength: 100 }), 'Its code, such as "EXTRA_CELL".'),
    answer: shortText('One of its options, such as "IGNORE".'),
  }),
);

export const rememberedFields = {
  list: described(textSchema(200), 'The kind of list and whose it is, such as "prices" and the supplier’s id.'),
  layout: shortText('Identifies the headings of the list.'),
  columns: described(listSchema(columnChoiceSchema, mostListColumns), 'The columns that were chosen.'),
  answers: described(listSchema(listAnswerSchema, 200), 'The answers that were given.'),
};
const fields = { ...rememberedFields, ...bookField };
const input = objectSchema(fields);
type Choices = Static<typeof input>;

export const ListChoicesRemembered = defineEvent(
  'ListChoicesRemembered',
  'Somebody said how lists with certain headings are read.',
  fields,
);
type ChoicesEvent = EventOf<typeof ListChoicesRemembered>;

const mostRememberedLists = 500;

/** The latest choices for each list and its headings, the newest first. */
export type RememberedLists = { readonly lists: readonly Choices[] };

export const RememberListChoices = defineCommand<Choices, RememberedLists, AssociationLookups, ChoicesEvent>({
  type: 'RememberListChoices',
  description:
    'A person who keeps the books says how lists with certain headings are read. Previews propose this for the next such list, until it is replaced. One person is enough: it changes no money, rights or evidence.',
  stream: ({ association, data }) => listChoicesStream(association, bookOfCommand(data)),
  lookups: withAssociation,
  input,
  policies: mayKeepBooks,
  decide: recordAs('ListChoicesRemembered'),
});

export const rememberedLists: Aggregate<RememberedLists, ChoicesEvent> = {
  category: 'listChoices',
  initial: { lists: [] },
  evolve: evolveByType<RememberedLists, ChoicesEvent>({
    ListChoicesRemembered: ({ lists }, { data }) => {
      const otherLists = lists.filter(({ list, layout }) => list !== data.list || layout !== data.layout);
      return { lists: [data, ...otherLists].slice(0, mostRememberedLists) };
    },
  }),
  commands: [RememberListChoices],
};
