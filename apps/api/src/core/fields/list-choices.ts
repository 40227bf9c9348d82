// The arguments and types for importing a list, such as a spreadsheet of members. If the server misreads the list, a
// person corrects it with "choices": what a column contains, what a cell should say, and which rows to leave out.
import { Type } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { columnChoiceSchema, listAnswerSchema, listSchema, mostListColumns } from '@jointly/domain';
import { described, named, optional } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { cellPattern, UnreadableTable, type ListChoices } from '@jointly/tables';
import { badInput } from '../http/fault';
import { OptionalArg } from './arg-decorators';
import { domainData, nestedInputType } from '../graphql/types/input';

const cellCorrection = named(
  'CellCorrection',
  'A new content for a cell of a list.',
  Type.Object({
    cell: described(
      Type.String({ pattern: cellPattern, must: 'name a cell, such as "C6"' }),
      'Its name in a spreadsheet, such as "C6". In another sheet than that of the first table: "Seed!C6".',
    ),
    text: described(Type.String({ maxLength: 500 }), 'What it should contain.'),
  }),
);

export const listChoicesSchema = named(
  'ListChoices',
  'What a person says about a list that was not understood. It applies to the first table of the list.',
  Type.Object({
    columns: optional(
      listSchema(columnChoiceSchema, mostListColumns),
      'Columns that contain something else than they were taken for.',
    ),
    cells: optional(listSchema(cellCorrection, 500), 'Corrected cells, 500 at most.'),
    leftOut: optional(
      listSchema(Type.String({ maxLength: 70 }), 10_000),
      'The rows that are not imported, such as "6" or "Seed!6".',
    ),
    answers: optional(listSchema(listAnswerSchema, 500), 'Answers to questions about the list.'),
  }),
);

export const ChoicesArg = (): PropertyDecorator =>
  OptionalArg(nestedInputType(listChoicesSchema, 'choices'), 'What the person says about the list.');

/**
 * Validates and returns the choices in the arguments of a query.
 * @param meanings what a column of this kind of list can contain
 * @throws Fault BAD_USER_INPUT
 */
export function checkedChoices(input: object | null | undefined, meanings: readonly string[]): ListChoices {
  const choices: ListChoices = domainData(listChoicesSchema, input ?? {});
  const allowedMeanings = [...meanings, 'none'];
  const hasKnownMeanings = ({ columns = [] }: ListChoices) =>
    columns.every(({ meaning }) => allowedMeanings.includes(meaning));
  if (Value.Check(listChoicesSchema, choices) && hasKnownMeanings(choices)) return choices;
  const message = `choices must name columns as "C" and cells as "C6", 500 at most. A meaning is one of: ${allowedMeanings.join(', ')}.`;
  throw badInput(message, { field: 'choices' });
}

/**
 * Adds answers to the choices. The reader of a list asks questions where the list is ambiguous. Some questions have a
 * GraphQL argument of their own, such as `decimalMark`, which overrides an answer in the choices.
 */
export function withAnswers(choices: ListChoices, byQuestion: Record<string, string | null | undefined>): ListChoices {
  const answers = Object.entries(byQuestion).flatMap(([question, answer]) => (answer ? { question, answer } : []));
  return { ...choices, answers: [...answers, ...(choices.answers ?? [])] };
}

/** The list in the arguments: a file as Base64, or else a text. */
export const decodeContent = ({ text, file }: Partial<Record<'text' | 'file', string | null>>): Uint8Array | string =>
  typeof file === 'string' ? Buffer.from(file, 'base64') : (text ?? '');

/** @throws Fault BAD_USER_INPUT for a list that can't be read */
export function refuseUnreadable(error: unknown): never {
  throw error instanceof UnreadableTable ? badInput(error.message, { reason: error.reason }) : error;
}

export const listColumnShape = defineDocument('ListColumn', 'A column of a list, with what it is taken for.', {
  column: columnChoiceSchema.properties.column,
  heading: described(Type.String(), 'Its heading. Empty if it has none.'),
  examples: described(Type.Array(Type.String()), 'Its first three different values.'),
  meaning: described(Type.String(), 'What it is taken for, or "none" if it is left out.'),
});
