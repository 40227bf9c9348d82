import { randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { mapAsync } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import {
  ChooseMessages,
  isContactConfirmed,
  SendSignInCode,
  type AwaitedReport,
  type Contact,
  type MessagesState,
  hasValidCodes,
} from '@jointly/domain';
import { ifSet, upToEntries, type AssociationId, type PersonId } from '@jointly/kernel';
import { directory, type AssociationDocument, type PersonDocument } from '@jointly/read-models';
import type { Logger } from 'pino';
import type { Installation } from '@jointly/installation';
import type { MessageChoice, MessageServer } from '@jointly/console-contract';
import { sendAsSystem } from '../../core/commands/as-system';
import { costOfMillisecond } from '../../core/graphql/limits/cost';
import { WorkBudget, anonymousHolder } from '../../core/graphql/limits/work-budget';
import { skipIfStopped } from '../../core/http/fault';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { loadPerson, loadSignIn } from '../../core/queries/states';
import { loadSignedIn } from '../sign-in/signed-in';
import { CodeDeliveries } from './code-deliveries.service';
import { ContactIndex, readTypedContacts } from './contact-index';
import { personIdLengthInLink, shortId, Letters } from './letters.service';
import { loadMessages, refusedContacts } from '../../core/queries/messages';
import { contactsFor, listPeople, loadUnlessErased } from './people';

/**
 * What a request for a code takes from the work budget, which limits the rate of requests. It is the same for every
 * contact, so it does not reveal who is known here.
 */
const costOfCode = 20 * costOfMillisecond;

/** Matches the start of "<association>.<person>.<secret>", which names a person's page about messages. */
const pageIdPattern = /^[a-z][a-z\d_]{0,63}\.\w{1,80}\./;

/** Why a code is sent: a person asked for it, or the person is on an approved sign-in sheet. */
interface CodeOccasion {
  /** The page that the code's link opens after signing in. */
  readonly targetPath: string;
  /** What the person typed to ask for the code. A contact among these is preferred. */
  readonly typedContacts?: readonly unknown[];
  /** For the code of a sheet: the idempotency key, which keeps the code from being sent twice. */
  readonly sheetKey?: string;
  /** The contacts that the code has not reached. */
  readonly failedContacts?: readonly Contact[];
}

/** What people can do without signing in: have a code sent to them, and choose how messages reach them. */
@Injectable()
export class MessagePages implements MessageServer {
  /** The page that each code opens, by its sheet's id. Anybody can name a page, so it stays out of the log. */
  private readonly targetPaths = new LRUCache<string, string>(upToEntries(1_000));
  private readonly contacts: ContactIndex;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly budget: WorkBudget,
    private readonly letters: Letters,
    private readonly deliveries: CodeDeliveries,
  ) {
    this.contacts = new ContactIndex(installation);
  }

  /**
   * Sends a sign-in code to everybody whom `recipient` names. Each person gets a code of their own, since several
   * people may share a telephone. Nothing is returned, so the caller does not learn who is known here.
   * @param recipient a telephone number, an e-mail address, or the end of a person's id from the link in a message
   * @param targetPath the path of the page that the person wanted to see. It begins with the association's id. The path
   * "/" belongs to no association, so the person is then searched in all associations.
   */
  sendCodes(recipient: string, targetPath: string): void {
    this.budget.spend(anonymousHolder, costOfCode);
    const association = targetPath.split(/[/?#]/)[1] as AssociationId;
    const sending =
      targetPath === '/' ? this.sendEverywhere(recipient) : this.sendTo(association, recipient, targetPath);
    sending.catch(this.deliveries.reportDrop);
  }

  /** Sends each person on an approved sign-in sheet their code, once, as soon as they have a confirmed contact. */
  async sendCodesOfSheets(associationIds: readonly AssociationId[]): Promise<void> {
    for await (const { association, person, sheet } of this.peopleOnSheets(associationIds))
      await this.sendCode(association, person, {
        targetPath: `/${association.id}`,
        sheetKey: `${sheet.sheetId} ${person.id}`,
      });
  }

  /** Sends a new code to each person on an approved sheet whose last one failed, unless they have signed in. */
  async sendFailedCodes(): Promise<void> {
    const associationIds = await this.installation.models.acrossAssociations.associationIds();
    for await (const { association, person, sheet } of this.peopleOnSheets(associationIds)) {
      const models = this.installation.models.of(association.id);
      const { failedCodes = [] } = await loadSignIn(models);
      const failedCode = failedCodes.find(({ personId }) => personId === person.id);
      if (!failedCode) continue;
      const signedInPeople = await loadSignedIn([sheet], models);
      if (signedInPeople.has(person.id)) continue;
      await this.sendCode(association, person, {
        targetPath: `/${association.id}`,
        sheetKey: `${failedCode.sheetId} again`,
      });
    }
  }

  /**
   * Yields the people on all sign-in sheets whose codes are valid. A sign-in sheet lists people who get sign-in codes.
   * A sheet that a person requested for themselves (`isOwn`) is left out.
   */
  private async *peopleOnSheets(associationIds: readonly AssociationId[]) {
    for (const id of associationIds) {
      const models = this.installation.models.of(id);
      const { sheets } = await loadSignIn(models);
      const validSheets = sheets.filter((sheet) => !sheet.isOwn && hasValidCodes(sheet, models.clock.now()));
      if (validSheets.length === 0) continue;
      const association = await loadUnlessErased(models).catch(skipIfStopped);
      if (!association) continue;
      for (const sheet of validSheets)
        for (const person of await models.directory.personsById(sheet.personIds)) yield { association, person, sheet };
    }
  }

  /**
   * Finds the page that a short link in a text message stands for. Returns undefined if no person has this link.
   * @param id the association's id
   * @param token the end of the person's id, followed by the link's random code
   */
  async behindShortLink(id: string, token: string) {
    const association = id as AssociationId;
    const models = this.installation.models.lastGoodOf(association);
    this.budget.spend(anonymousHolder, 2 * costOfMillisecond);
    const endOfPersonId = token.slice(0, personIdLengthInLink);
    const code = token.slice(personIdLengthInLink);
    const people = (await models.directory.people()).filter(
      (person) => person.id.slice(-personIdLengthInLink) === endOfPersonId,
    );
    for (const { id: person } of people) {
      const { hashOf, choicePage } = await this.letters.linksOf(association, person);
      const link = (await loadMessages(person, models)).links?.find((candidate) => candidate.code === hashOf(code));
      if (link) return { path: link.path, choicePage };
    }
    return undefined;
  }

  /** Sends codes to the matching people in all associations. A failure in one does not stop the others. */
  private async sendEverywhere(recipient: string): Promise<void> {
    for (const association of await this.contacts.findAssociations(recipient))
      await this.sendTo(association, recipient, `/${association}`).catch(this.deliveries.reportDrop);
  }

  /** Sends a code to each person of one association whom `recipient` names. */
  private async sendTo(association: AssociationId, recipient: string, targetPath: string): Promise<void> {
    const models = this.installation.models.of(association);
    // The directory has to catch up with the log first, or it may still have a telephone number that was replaced.
    await models.status.waitFor([directory.name], await models.head(), 60_000);
    const associationDocument = await models.directory.association();
    if (!associationDocument) return;
    const typedContacts = await readTypedContacts(recipient, associationDocument);
    // `models.name` decrypts any personal text, here a telephone number or an e-mail address.
    const isNamed = ({ id, phone, email }: PersonDocument): boolean =>
      recipient === shortId(id) ||
      models.name(phone) === typedContacts['phone'] ||
      models.name(email) === typedContacts['email'];
    const people = (await listPeople(models)).filter(isNamed);
    await mapAsync(people, (person) =>
      this.sendCode(associationDocument, person, { targetPath, typedContacts: Object.values(typedContacts) }),
    );
  }

  /**
   * Returns a person's choices about messages. If `change` is given, it is recorded first.
   * @param pageId the end of the address of the person's page about messages
   * @returns undefined if this server did not issue the address, or the person was signed out everywhere since
   */
  async choiceAt(pageId: string, change?: MessageChoice): Promise<MessagesState['choice'] | undefined> {
    // A link may arrive cut off.
    if (!pageIdPattern.test(pageId)) return undefined;
    const [association, person] = pageId.split('.') as [AssociationId, PersonId];
    if (pageId !== (await this.letters.linksOf(association, person)).choicePage) return undefined;
    const models = this.installation.models.of(association);
    if (models.isErased(association)) return undefined;
    const request = { type: ChooseMessages.type, association, actor: person, idempotencyKey: randomUUID() };
    if (change) await models.execute({ ...request, data: { ...change } });
    return (await loadMessages(person, models)).choice;
  }

  /** Records a new code for the person, and hands it over for delivery. */
  private async sendCode(
    associationDocument: AssociationDocument,
    person: PersonDocument,
    occasion: CodeOccasion,
  ): Promise<void> {
    const { targetPath, typedContacts = [], sheetKey, failedContacts = [] } = occasion;
    const { keys } = this.installation;
    const { id: association, name, locale } = associationDocument;
    const models = this.installation.models.of(association);
    const { id: personId } = person;
    const state = await loadPerson(personId, models);
    const messages = await loadMessages(personId, models);
    const unusableContacts = await refusedContacts(personId, messages, models);
    // A person who asks for a code gets it, even if they stopped other messages.
    const confirmedContacts = contactsFor(person, failedContacts, models).filter(({ contact }) =>
      isContactConfirmed(state, contact),
    );
    // The contact that the person typed is preferred, since somebody who lost their telephone types their e-mail
    // address.
    const chosenContact =
      confirmedContacts.find(({ address }) => typedContacts.includes(address)) ??
      confirmedContacts.find(({ contact }) => !unusableContacts.includes(contact));
    if (!chosenContact) return;
    const { contact, address } = chosenContact;
    // If an address was refused, the idempotency key changes. So the code of a sheet is sent once more: to the other
    // contact, or to the corrected one.
    const hasFailed = messages.refusedAt !== undefined || failedContacts.length > 0;
    const keySuffixAfterRefusal = hasFailed ? ` ${contact} ${messages.refusedAt?.[contact] ?? ''}` : '';
    const idempotencyKey = sheetKey ? sheetKey + keySuffixAfterRefusal : undefined;
    const { events, refusal } = await sendAsSystem(SendSignInCode, { personId, contact }, models, idempotencyKey);
    const [codeEvent] = events;
    if (!codeEvent && !sheetKey)
      this.log.warn(
        { personId, why: refusal?.code ?? 'five codes are valid already' },
        'a code to sign in was not given',
      );
    if (!codeEvent) return;
    // Each code belongs to a sheet, even if it is the only one and is not printed.
    const sheetId = codeEvent.data['sheetId'] as string;
    const code = keys.secrets.signInCode(association, sheetId, personId).join('');
    const { language = locale ?? 'en' } = messages.choice;
    const parts = { person: models.name(person.name) ?? '', association: name, code };
    const letter = this.letters.code(language, targetPath, parts);
    const hasOtherContact = confirmedContacts.some(
      (known) => known !== chosenContact && !unusableContacts.includes(known.contact),
    );
    // Whoever types an e-mail address may have lost their telephone, so no code goes there instead.
    const sendElsewhere =
      hasOtherContact && contact === 'PHONE'
        ? () => this.sendByMail(associationDocument, personId, occasion)
        : undefined;
    if (sendElsewhere) this.targetPaths.set(sheetId, targetPath);
    // The delivery is not awaited, so that the codes of other associations do not wait for its retries.
    this.deliveries
      .send({ association, personId, contact, address, sheetId, letter, signIn: ifSet({ sheetKey }), sendElsewhere })
      .catch(this.deliveries.reportDrop);
  }

  /** Replaces a lost code by an e-mail. After a restart or on another server, its link opens the home page. */
  replaceCode({ personId, messageId, signIn }: AwaitedReport, association: AssociationDocument): Promise<void> {
    const targetPath = this.targetPaths.get(messageId) ?? `/${association.id}`;
    return this.sendByMail(association, personId, { ...signIn, targetPath });
  }

  /** The person is read again, since their address may have changed while the text message was on its way. */
  private async sendByMail(
    association: AssociationDocument,
    personId: PersonId,
    occasion: CodeOccasion,
  ): Promise<void> {
    const models = this.installation.models.of(association.id);
    await models.status.waitFor([directory.name], await models.head(), 60_000);
    const [person] = await models.directory.personsById([personId]);
    if (person) await this.sendCode(association, person, { ...occasion, failedContacts: ['PHONE'] });
  }
}
