// The API’s query that shows what is asked about a bank statement, and which of its columns are not used.
import { Type } from '@sinclair/typebox';
import { described, nullable } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { BankListArgs } from './bank-list.args';
import { readBankList } from './read-bank-list';

const questionShape = defineDocument('BankQuestion', 'A way in which a bank statement can mean several things.', {
  code: described(Type.String(), 'Its name in `choices.answers`, such as "FEES" or "COLUMN:amount".'),
  options: described(Type.Array(Type.String()), 'The possible answers.'),
  answer: nullable(
    Type.String(),
    'What was sent, or else what is assumed. While it is null, `bankRows` reads nothing.',
  ),
  example: described(Type.String(), 'What the statement says, such as the text of a row or the headings in question.'),
});

const readingShape = defineDocument('BankReading', 'What a person should know before a bank statement is entered.', {
  questions: described(Type.Array(questionShape), 'Also those that are answered. An answer can lead to a further one.'),
  unusedColumns: described(Type.Array(Type.String()), 'The headings of the filled columns that are not read.'),
});

export const readBankQuestions = defineField('Query', 'bankReading', {
  description: 'The questions about a bank statement, and its columns that are not used. This query enters nothing.',
  type: readingShape,
  args: BankListArgs,
  cost: 1_000,
  waitsFor: [directory],
  async answer(viewer, args, models) {
    const { questions, columns } = await readBankList(viewer, args, models);
    const unused = columns.filter(({ meaning, examples }) => meaning === 'none' && examples.length > 0);
    return {
      questions: questions.map(({ code, options, answer = null, values: { text = '' } }) => ({
        code,
        options,
        answer,
        example: `${text}`,
      })),
      unusedColumns: unused.map(({ heading, column }) => heading || column),
    };
  },
});
