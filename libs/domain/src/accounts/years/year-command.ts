// What all commands on the years and categories of a book have in common: they are for people who keep the book.
import type { Command, StreamId } from '@jointly/kernel';
import { mayKeepBooks, type AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { bookField, bookOfCommand, withAssociation } from '../../framework/lookups';
import { objectSchema } from '../../framework/schemas';
import { financialYearsStream } from '../../framework/streams';
import type { YearEvent } from './events';
import type { YearsState } from './state';

export const yearsOfCommand = ({ association, data }: Pick<Command<unknown>, 'association' | 'data'>): StreamId =>
  financialYearsStream(association, bookOfCommand(data));

export const { command: yearCommand, approval: yearApproval } = commandsIn<
  YearsState,
  YearEvent,
  AssociationLookups,
  { readonly book?: string }
>({
  stream: yearsOfCommand,
  lookups: withAssociation,
  input: (fields) => objectSchema({ ...bookField, ...fields }),
  allowed: mayKeepBooks,
});
