import { randomUUID } from 'node:crypto';
import type { FastifyInstance } from 'fastify';
import type { Installation } from '@jointly/installation';
import type { Letter } from '@jointly/messages';
import type { AssociationPerson } from '../../core/auth/viewers';

/** What is needed to write letters. */
interface Desk extends Pick<Installation, 'time' | 'keys'> {
  /** The address at which people reach this server. */
  readonly origin: string;
  /** Asks the API, when the server is ready. */
  readonly graphql: () => FastifyInstance['graphql'];
  readonly console: LetterConsole;
}

/** The part of the console that knows the words of messages. */
interface LetterConsole {
  /** The message about a person's tasks; undefined if there are none. */
  messageOf(server: { readonly now: string; readonly ask: unknown }, to: object): Promise<Letter | undefined>;
  codeMessage(language: string, parts: object): Letter;
  bidReminder(language: string, parts: object): Letter;
}

/** The end of a person's id in a link, which says to whom a code is sent if they have to sign in. */
export const shortId = (person: string): string => person.slice(-8);

/** Writes letters in the words of the console, with the rights of the person who gets them. */
export class Letters {
  constructor(private readonly desk: Desk) {}

  /** The message about a person's tasks now and about outcomes of joint actions; undefined if there are none. */
  waiting(reader: AssociationPerson, language: string, news: readonly object[]): Promise<Letter | undefined> {
    const { origin, time, keys, graphql, console } = this.desk;
    const { association, person } = reader;
    // `reader` gives the request the person's rights. With a login of its own, it does not use up their work budget.
    const holder = { issuer: 'urn:jointly:messages', subject: person };
    const ask = (document: string, variables: object = {}): Promise<unknown> =>
      graphql()(document, { holder, correlationId: randomUUID(), association, reader }, variables as never);
    const stop = `${origin}/my-messages/${association}.${person}.${keys.secrets.messagesPage(association, person)}`;
    return console.messageOf(
      { now: time.now(), ask },
      { association, language, origin, to: shortId(person), stop, news },
    );
  }

  /** Reminds a supplier of the deadline for bids. */
  bidReminder(language: string, parts: object): Letter {
    return this.desk.console.bidReminder(language, parts);
  }

  /** A code to sign in, with a link that then opens the page that the person wanted to see. */
  code(language: string, then: string, parts: Readonly<Record<'person' | 'association' | 'code', string>>): Letter {
    const link = `${this.desk.origin}/enter/${parts.code}?then=${encodeURIComponent(then)}`;
    return this.desk.console.codeMessage(language, { ...parts, link });
  }
}
