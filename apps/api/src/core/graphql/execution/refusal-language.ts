import { orThrow } from '@jointly/kernel';
import type { GraphQLObjectType, GraphQLSchema } from 'graphql';
import { languageAskedFor, translatorFor } from '@jointly/languages';
import type { RequestContext } from '../context';
import type { UserError } from '../types/mutation-payload';

/** Gives the message of every refusal in the language that the request asks for. Its code and values stay. */
export function translatedRefusals(schema: GraphQLSchema): GraphQLSchema {
  const userErrorType = schema.getType('UserError') as GraphQLObjectType;
  const messageField = orThrow(userErrorType.getFields()['message'], 'the field UserError.message');
  messageField.resolve = (error: UserError, _args, { acceptLanguage }: RequestContext) =>
    acceptLanguage ? translatorFor(languageAskedFor(acceptLanguage)).refusalOfApi(error) : error.message;
  return schema;
}
