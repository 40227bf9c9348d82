import { randomInt, randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance } from 'fastify';
import { lastTold, newAmong, personStream, type MessagesState, type PersonState } from '@jointly/domain';
import { orThrow, type AssociationId, type PersonId } from '@jointly/kernel';
import type { Installation } from '@jointly/installation';
import type { Letter } from '@jointly/messages';
import type { Answer, Asker, BidReminderParts, CodeParts } from '@jointly/console-contract';
import type { AssociationPerson } from '../../core/auth/viewers.service';
import { INSTALLATION, SETTINGS } from '../../core/installation/tokens';
import { openConsole } from '../../core/pages/console';
import type { Settings } from '../../core/settings/settings';
import type { Topic } from './tasks';

/** The end of a person's id in a link, which says to whom a code is sent if they have to sign in. */
export const shortId = (person: string): string => person.slice(-8);

/** A short link has this many characters of the person's id, and then a random code. */
export const personInLink = 4;

/** Eight random digits and lower-case letters. */
const newLinkCode = (): string =>
  randomInt(36 ** 8)
    .toString(36)
    .padStart(8, '0');

interface Addressee {
  readonly association: AssociationId;
  readonly personId: PersonId;
  readonly state: MessagesState;
  readonly language: string;
  readonly withAmounts: boolean;
}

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

  /**
   * The message about those of the topics that are new to the person, what its short link stands for, and the commands
   * for after it was sent. Undefined if there is nothing to say.
   */
  async about(topics: readonly Topic[], { association, personId: person, state, ...choice }: Addressee) {
    const { origin, installation } = this;
    const now = installation.time.now();
    const newTopics = newAmong(topics, state, now);
    const toldKeys = lastTold(state)?.about ?? [];
    const code = newLinkCode();
    const links = await this.linksOf(association, person);
    const letter = await openConsole().messageOf(
      { now, ask: this.askingAs(association, person) },
      {
        association,
        origin,
        to: shortId(person),
        ...choice,
        stop: `${origin}/my-messages/${links.choicePage}`,
        shortLink: `${origin}/-/${association}/${person.slice(-personInLink)}${code}`,
        isAboutLostPhone: newTopics.some(({ lostPhone }) => lostPhone),
        printedLinkIds: newTopics.flatMap(({ printedLinkId }) => printedLinkId ?? []),
        news: newTopics.flatMap(({ news }) => news ?? []),
        tasks: newTopics.flatMap(({ key, task }) => (task ? [{ ...task, isRepeated: toldKeys.includes(key) }] : [])),
      },
    );
    if (!letter) return undefined;
    const whenSent = newTopics.flatMap(({ news }) => news?.whenSent ?? []);
    const path = orThrow(letter.parts['link'], 'the link of a message').slice(origin.length);
    return { letter, whenSent, link: { code: links.hashOf(code), path } };
  }

  /** What makes the links in a person's messages valid. It changes when they are signed out everywhere. */
  async linksOf(association: AssociationId, person: PersonId) {
    const { models, keys } = this.installation;
    const { state } = await models.load<PersonState>(personStream(association, person));
    const holder = state.signedOutAt ? `${person} since ${state.signedOutAt}` : person;
    return {
      /** The end of the address of the page on which a person stops messages without signing in. */
      choicePage: `${association}.${person}.${keys.secrets.messagesPage(association, holder)}`,
      /** What the log has in place of a short link's code. With the code, a reader could stop the person's messages. */
      hashOf: (code: string) => keys.secrets.fingerprint(`short link of ${association} ${holder} ${code}`).slice(0, 16),
    };
  }

  /** Returns a function that sends GraphQL queries with the person's rights. */
  private askingAs(association: AssociationId, person: PersonId): Asker['ask'] {
    const http = this.host.httpAdapter.getInstance<FastifyInstance>();
    // `signInBy` is who recorded the login and could sign in as the person. Here nobody signs in, so it names nobody else.
    const reader: AssociationPerson = { association, person, signInBy: person };
    // `reader` gives the request the person's rights. With a login of its own, it does not use up their work budget.
    const holder = { issuer: 'urn:jointly:messages', subject: person };
    return (document, variables = {}) =>
      http.graphql(
        document,
        { holder, correlationId: randomUUID(), association, reader },
        variables as never,
      ) as Promise<Answer>;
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
