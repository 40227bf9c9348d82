import { OperationTypeNode, type GraphQLObjectType, type GraphQLSchema } from 'graphql';
import { localTime } from '@jointly/domain';
import { localDay, orThrow, type Instant } from '@jointly/kernel';
import { dependsOnClock, languageAskedFor, translatorFor } from '@jointly/languages';
import type { RequestContext, ServerCalendar } from '../context';
import type { UserError } from '../types/mutation-payload';

/**
 * Gives the message of every refusal in the language that the request asks for, and adds the server's time if the
 * refusal depends on it. Its code and values stay.
 */
export function translatedRefusals(schema: GraphQLSchema, calendar: ServerCalendar): GraphQLSchema {
  const userErrorType = schema.getType('UserError') as GraphQLObjectType;
  const messageField = orThrow(userErrorType.getFields()['message'], 'the field UserError.message');
  messageField.resolve = (error: UserError, _args, context: RequestContext, { operation }) => {
    const t = translatorFor(context.acceptLanguage && languageAskedFor(context.acceptLanguage));
    const message = t.refusalOfApi(error);
    // A page adds the time itself, as its reader writes it.
    if (context.isPage || !dependsOnClock(error.code)) return message;
    // Queries name only the day. Otherwise, their ETag would change and subscriptions would answer every minute.
    const write = operation.operation === OperationTypeNode.MUTATION ? writeDayAndTime : localDay;
    return calendar.timeZone(context).then((timeZone) => {
      const now = `${write(calendar.now(), timeZone)} (${timeZone})`;
      return `${message} ${t('common.serverTime', { now })}`;
    });
  };
  return schema;
}

const writeDayAndTime = (at: Instant, timeZone: string): string =>
  localTime(at, timeZone).toPlainDateTime().toString({ smallestUnit: 'minute' }).replace('T', ' ');
