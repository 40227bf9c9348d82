import { randomInt, randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance } from 'fastify';
import {
  findLastDoneMessage,
  selectTasksToAnnounce,
  personStream,
  type MessagesState,
  type PersonState,
} from '@jointly/domain';
import { orThrow, type AssociationId, type PersonId } from '@jointly/kernel';
import type { Installation } from '@jointly/installation';
import type { Letter } from '@jointly/messages';
import type { Answer, Asker, BidReminderParts, CodeParts } from '@jointly/console-contract';
import type { AssociationPerson } from '../../core/auth/viewers.service';
import { INSTALLATION, SETTINGS } from '../../core/installation/tokens';
import { openConsole } from '../../core/pages/console';
import type { Settings } from '../../core/settings/settings';
import type { DueNotice } from './notices';
import { markIfRepeated, type Topic } from './tasks';

/**
 * Returns the last eight characters of a person's id. The links in messages carry them, so that the server knows to
 * whom it has to send a sign-in code if the reader is not signed in.
 */
export const shortId = (person: string): string => person.slice(-8);

/** The number of characters from the end of a person's id that a short link contains. A random code follows them. */
export const personIdLengthInLink = 4;

/** Eight random digits and lower-case letters. */
const newLinkCode = (): string =>
  randomInt(36 ** 8)
    .toString(36)
    .padStart(8, '0');

/** Mails tell of a notice in a letter of its own, and of no suggestion or request to join. */
export interface NotifiedTopic extends Topic {
  readonly notice?: DueNotice;
  readonly suggestionId?: string;
  readonly asksToJoin?: boolean;
}

interface Addressee {
  readonly association: AssociationId;
  readonly personId: PersonId;
  readonly state: MessagesState;
  readonly language: string;
  /** False if the letter must not name amounts of money, because several people share the address. */
  readonly withAmounts: boolean;
}

/** Sorts topics into the lists from which the console words a message. */
const toContent = (topics: readonly Topic[]) => ({
  isAboutLostPhone: topics.some(({ lostPhone }) => lostPhone),
  isAboutClosing: topics.some(({ isAboutClosing }) => isAboutClosing),
  printedLinkIds: topics.flatMap(({ printedLinkId }) => printedLinkId ?? []),
  addedDeviceIds: topics.flatMap(({ addedDeviceId }) => addedDeviceId ?? []),
  news: topics.flatMap(({ news }) => news ?? []),
  tasks: topics.flatMap(({ task }) => task ?? []),
});

/**
 * Writes the texts of messages, which are called letters. The console (the web pages) has the wording. It reads the
 * data for a letter with the rights of the person who gets the letter.
 */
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
   * Writes the message about the topics that are new to the person. Returns undefined if there is nothing to say.
   * It reads the tasks again, since one may have ended while the topics were collected.
   * - `letter` is the text to send.
   * - `topics` has the keys of what it tells, and `phoneOrders` the orders by phone among that.
   * - `link` has the hash of the short link's code, and the path of the page that the short link opens.
   */
  async about(topics: readonly Topic[], { association, personId: person, state, ...choice }: Addressee) {
    const { origin, installation } = this;
    const now = installation.time.now();
    const newTopics = selectTasksToAnnounce(topics, state, now);
    const keysOfLastMessage = findLastDoneMessage(state)?.about ?? [];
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
        shortLink: `${origin}/-/${association}/${person.slice(-personIdLengthInLink)}${code}`,
        ...toContent(newTopics.map((topic) => markIfRepeated(topic, keysOfLastMessage.includes(topic.key)))),
      },
    );
    if (!letter) return undefined;
    const phoneOrders = newTopics.flatMap(({ news }) => news?.phoneOrder ?? []);
    const path = orThrow(letter.parts['link'], 'the link of a message').slice(origin.length);
    return { letter, topics: newTopics.map(({ key }) => key), phoneOrders, link: { code: links.hashOf(code), path } };
  }

  /** Writes a notification, which may be read on a lock screen. Returns undefined if there is nothing to say. */
  notification(topics: readonly NotifiedTopic[], to: Pick<Addressee, 'association' | 'personId' | 'language'>) {
    const { association, personId, language } = to;
    const asker = { now: this.installation.time.now(), ask: this.askingAs(association, personId) };
    return openConsole().notificationOf(asker, {
      association,
      language,
      withAmounts: false,
      ...toContent(topics),
      notices: topics.flatMap(({ notice }) => notice ?? []),
      joinRequestCount: topics.filter(({ asksToJoin }) => asksToJoin).length,
      suggestionIds: topics.flatMap(({ suggestionId }) => suggestionId ?? []),
    });
  }

  /**
   * Derives the secret parts of the links in a person's messages. These parts change when the person is signed out
   * everywhere, so older links stop working.
   */
  async linksOf(association: AssociationId, person: PersonId) {
    const { models, keys } = this.installation;
    const { state } = await models.load<PersonState>(personStream(association, person));
    const holder = state.signedOutAt ? `${person} since ${state.signedOutAt}` : person;
    return {
      /** The end of the address of the page on which a person stops messages without signing in. */
      choicePage: `${association}.${person}.${keys.secrets.messagesPage(association, holder)}`,
      /**
       * Hashes the code of a short link. The log stores only this hash, since a reader of the log could stop the
       * person's messages with the code itself.
       */
      hashOf: (code: string) => keys.secrets.fingerprint(`short link of ${association} ${holder} ${code}`).slice(0, 16),
    };
  }

  /** Returns a function that sends GraphQL queries with the person's rights. */
  private askingAs(association: AssociationId, person: PersonId): Asker['ask'] {
    const http = this.host.httpAdapter.getInstance<FastifyInstance>();
    // `signInBy` names whoever recorded a person's login, and so could sign in as that person. No login is used here,
    // so it names the person themselves.
    const reader: AssociationPerson = { association, person, signInBy: person };
    // `reader` gives the request the person's rights. `holder` is the login whose work budget the request uses up. It
    // is a separate login, so that writing messages does not use up the person's own budget.
    const holder = { issuer: 'urn:jointly:messages', subject: person };
    return (document, variables = {}) =>
      http.graphql(
        document,
        { holder, correlationId: randomUUID(), association, reader },
        variables as never,
      ) as Promise<Answer>;
  }

  /** Writes the letter with an officer's notice. */
  async notice({ words, actionId }: DueNotice, association: AssociationId, person: PersonId, language: string) {
    const { choicePage } = await this.linksOf(association, person);
    const links = { home: `${this.origin}/${association}`, stop: `${this.origin}/my-messages/${choicePage}` };
    return openConsole().noticeMessage({ language, words, actionId, to: shortId(person), ...links });
  }

  /** Writes the letter that reminds a supplier of the deadline for bids. */
  bidReminder(language: string, parts: BidReminderParts): Letter {
    return openConsole().bidReminder(language, parts);
  }

  /** Writes the letter with a sign-in code. Its link signs the person in, and then opens the page at `targetPath`. */
  code(language: string, targetPath: string, parts: Omit<CodeParts, 'link'>): Letter {
    const link = `${this.origin}/enter/${parts.code}?then=${encodeURIComponent(targetPath)}`;
    return openConsole().codeMessage(language, { ...parts, link });
  }
}
