import type { GraphQLObjectType, GraphQLSchema } from 'graphql';
import { languageAskedFor, translatorFor } from '@jointly/languages';
import type { RequestContext } from '../context';
import type { UserError } from '../types/mutation-payload';

/** Gives the message of every refusal in the language that the request asks for. Its code and values stay. */
export function translatedRefusals(schema: GraphQLSchema): GraphQLSchema {
  const { message } = (schema.getType('UserError') as GraphQLObjectType).getFields();
  message!.resolve = (error: UserError, _args, { acceptLanguage }: RequestContext) =>
    acceptLanguage ? translatorFor(languageAskedFor(acceptLanguage)).refusalOfApi(error) : error.message;
  return schema;
}
