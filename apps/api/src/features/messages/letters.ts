import { randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance } from 'fastify';
import type { Installation } from '@jointly/installation';
import type { Letter } from '@jointly/messages';
import type { Answer, Asker, BidReminderParts, CodeParts, MessageInput } from '@jointly/console-contract';
import type { AssociationPerson } from '../../core/auth/viewers';
import { INSTALLATION, SETTINGS } from '../../core/installation/tokens';
import { openConsole } from '../../core/pages/console';
import type { Settings } from '../../core/settings/settings';

/** The end of a person's id in a link, which says to whom a code is sent if they have to sign in. */
export const shortId = (person: string): string => person.slice(-8);

/** Writes letters in the words of the console, with the rights of the person who gets them. */
@Injectable()
export class Letters {
  /** The address at which people reach this server. The settings require one if messages are sent. */
  private readonly origin: string;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(SETTINGS) settings: Settings,
    private readonly host: HttpAdapterHost,
  ) {
    this.origin = settings.publicUrl ?? '';
  }

  /** The message about a person's tasks now and about outcomes of joint actions; undefined if there are none. */
  waiting(reader: AssociationPerson, language: string, news: MessageInput['news']): Promise<Letter | undefined> {
    const { origin, installation, host } = this;
    const { time, keys } = installation;
    const http = host.httpAdapter.getInstance<FastifyInstance>();
    const { association, person } = reader;
    // `reader` gives the request the person's rights. With a login of its own, it does not use up their work budget.
    const holder = { issuer: 'urn:jointly:messages', subject: person };
    const ask: Asker['ask'] = (document, variables = {}) =>
      http.graphql(
        document,
        { holder, correlationId: randomUUID(), association, reader },
        variables as never,
      ) as Promise<Answer>;
    const stop = `${origin}/my-messages/${association}.${person}.${keys.secrets.messagesPage(association, person)}`;
    return openConsole().messageOf(
      { now: time.now(), ask },
      { association, language, origin, to: shortId(person), stop, news },
    );
  }

  /** Reminds a supplier of the deadline for bids. */
  bidReminder(language: string, parts: BidReminderParts): Letter {
    return openConsole().bidReminder(language, parts);
  }

  /** A code to sign in, with a link that then opens the page that the person wanted to see. */
  code(language: string, then: string, parts: Omit<CodeParts, 'link'>): Letter {
    const link = `${this.origin}/enter/${parts.code}?then=${encodeURIComponent(then)}`;
    return openConsole().codeMessage(language, { ...parts, link });
  }
}
