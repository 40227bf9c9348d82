// The API’s queries and fields of dues and opening lists.
import { ArgsType, ID } from '@nestjs/graphql';
import { OptionalArg } from '../../core/fields/arg-decorators';

@ArgsType()
export class BatchBookArgs {
  @OptionalArg(ID, 'The book, by the id of a registered consortium. Absent for the association’s own.')
  book?: string | null;
}
