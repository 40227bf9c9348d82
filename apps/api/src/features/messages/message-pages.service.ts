import { randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { mapAsync } from 'es-toolkit';
import { ChooseMessages, isContactConfirmed, SendSignInCode, type MessagesState, hasValidCodes } from '@jointly/domain';
import type { AssociationId, PersonId } from '@jointly/kernel';
import { directory, type AssociationDocument, type PersonDocument } from '@jointly/read-models';
import type { Logger } from 'pino';
import type { Installation } from '@jointly/installation';
import type { MessageChoice, MessageServer } from '@jointly/console-contract';
import { sendAsSystem } from '../../core/commands/as-system';
import { costOfMillisecond } from '../../core/graphql/limits/cost';
import { WorkBudget, anonymousHolder } from '../../core/graphql/limits/work-budget';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { loadPerson, loadSignIn } from '../../core/queries/states';
import { withContacts } from '../parties/contacts';
import { loadSignedIn } from '../sign-in/signed-in';
import { CodeDeliveries } from './code-deliveries.service';
import { personInLink, shortId, Letters } from './letters.service';
import { loadMessages, refusedContacts } from '../../core/queries/messages';
import { contactsFor, listPeople } from './people';

/** The cost of asking for a code. It is high, since all contacts are decrypted to find the person. */
const costOfCode = 20 * costOfMillisecond;

/** Matches the start of "<association>.<person>.<secret>", which names a person's page about messages. */
const pageIdPattern = /^[a-z][a-z\d_]{0,63}\.\w{1,80}\./;

/** What people can do without signing in: have a code sent to them, and choose how messages reach them. */
@Injectable()
export class MessagePages implements MessageServer {
  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly budget: WorkBudget,
    private readonly letters: Letters,
    private readonly deliveries: CodeDeliveries,
  ) {}

  /**
   * Sends a code to everybody whom `to` names: a telephone number, an e-mail address, or the end of the id in a link.
   * Each code is for one person, since several may share a telephone. The caller does not learn who is known here.
   * @param then the path of the page that the person wanted to see. It begins with the association's id, or is "/" for
   * the first page, which belongs to none.
   */
  sendCodes(to: string, then: string): void {
    this.budget.spend(anonymousHolder, costOfCode);
    const association = then.split('/')[1] as AssociationId;
    const sending = then === '/' ? this.sendEverywhere(to) : this.sendTo(association, to, then);
    sending.catch(this.logFailure);
  }

  private readonly logFailure = ({ code, name }: Error & { readonly code?: string }): void =>
    this.log.warn({ error: code ?? name }, 'a code to sign in could not be sent');

  /** Sends each person on an approved sheet one whole code, as soon as they have a confirmed contact. */
  async sendCodesOfSheets(): Promise<void> {
    for await (const { association, person, sheet } of this.peopleOnSheets())
      await this.sendCode(association, person, `/${association.id}`, [], `${sheet.sheetId} ${person.id}`);
  }

  /** Sends a new code to each person on an approved sheet whose last one failed, unless they have signed in. */
  async sendFailedCodes(): Promise<void> {
    for await (const { association, person, sheet } of this.peopleOnSheets()) {
      const models = this.installation.models.of(association.id);
      const { failedCodes = [] } = await loadSignIn(models);
      const failed = failedCodes.find(({ personId }) => personId === person.id);
      if (!failed || (await loadSignedIn([sheet], models)).has(person.id)) continue;
      await this.sendCode(association, person, `/${association.id}`, [], `${failed.sheetId} again`);
    }
  }

  /** A sheet lists people who get sign-in codes. Yields the people on all sheets whose codes are valid. */
  private async *peopleOnSheets() {
    for (const id of await this.installation.models.acrossAssociations.associationIds()) {
      const models = this.installation.models.of(id);
      const { sheets } = await loadSignIn(models);
      const validSheets = sheets.filter((sheet) => !sheet.isOwn && hasValidCodes(sheet, models.clock.now()));
      if (validSheets.length === 0) continue;
      const association = await models.directory.association();
      if (!association) continue;
      for (const sheet of validSheets)
        for (const person of await models.directory.personsById(sheet.personIds)) yield { association, person, sheet };
    }
  }

  /** The page that a short link in a text message stands for. Undefined if no person has this link. */
  async behindShortLink(id: string, token: string) {
    const association = id as AssociationId;
    const models = this.installation.models.of(association);
    this.budget.spend(anonymousHolder, 2 * costOfMillisecond);
    const endOfPersonId = token.slice(0, personInLink);
    const code = token.slice(personInLink);
    const people = (await models.directory.people()).filter(
      (person) => person.id.slice(-personInLink) === endOfPersonId,
    );
    for (const { id: person } of people) {
      const { hashOf, choicePage } = await this.letters.linksOf(association, person);
      const link = (await loadMessages(person, models)).links?.find((candidate) => candidate.code === hashOf(code));
      if (link) return { path: link.path, choicePage };
    }
    return undefined;
  }

  /** Each further association costs as much as a request of its own. */
  private async sendEverywhere(to: string): Promise<void> {
    const associationIds = await this.installation.models.acrossAssociations.associationIds();
    for (const [index, association] of associationIds.entries()) {
      if (index > 0) this.budget.spend(anonymousHolder, costOfCode);
      await this.sendTo(association, to, `/${association}`);
    }
  }

  private async sendTo(association: AssociationId, to: string, then: string): Promise<void> {
    const models = this.installation.models.of(association);
    // While the directory is behind the log, it may still have a number that was replaced.
    await models.status.waitFor([directory.name], await models.head(), 60_000);
    const associationDocument = await models.directory.association();
    if (!associationDocument) return;
    // Brings a telephone number or an e-mail address into the form in which contacts are stored. A number
    // without a country code gets that of the association's country.
    const typedContacts = await withContacts({ phone: to, email: to }, () =>
      Promise.resolve(associationDocument as never),
    );
    // `models.name` opens any sealed text, here a number or an address.
    const isNamed = ({ id, phone, email }: PersonDocument): boolean =>
      to === shortId(id) ||
      models.name(phone) === typedContacts['phone'] ||
      models.name(email) === typedContacts['email'];
    const people = (await listPeople(models)).filter(isNamed);
    await mapAsync(people, (person) => this.sendCode(associationDocument, person, then, Object.values(typedContacts)));
  }

  /**
   * How messages reach a person, after a change if there is one.
   * @param pageId the end of the address of the person's page about messages
   * @returns undefined if this server did not issue the address, or the person was signed out everywhere since
   */
  async choiceAt(pageId: string, change?: MessageChoice): Promise<MessagesState['choice'] | undefined> {
    // A link may arrive cut off.
    if (!pageIdPattern.test(pageId)) return undefined;
    const [association, person] = pageId.split('.') as [AssociationId, PersonId];
    if (pageId !== (await this.letters.linksOf(association, person)).choicePage) return undefined;
    const models = this.installation.models.of(association);
    const request = { type: ChooseMessages.type, association, actor: person, idempotencyKey: randomUUID() };
    if (change) await models.execute({ ...request, data: { ...change } });
    return (await loadMessages(person, models)).choice;
  }

  /**
   * Records a new code for the person, and hands it over for delivery.
   * @param typedContacts what the person typed to ask for the code. A contact among these is preferred.
   * @param sheetKey for the code of a sheet: the idempotency key, which keeps it from being sent twice
   */
  private async sendCode(
    associationDocument: AssociationDocument,
    person: PersonDocument,
    then: string,
    typedContacts: readonly unknown[],
    sheetKey?: string,
  ): Promise<void> {
    const { keys } = this.installation;
    const { id: association, name, locale } = associationDocument;
    const models = this.installation.models.of(association);
    const { id: personId } = person;
    const state = await loadPerson(personId, models);
    const messages = await loadMessages(personId, models);
    const refused = await refusedContacts(personId, messages, models);
    // A person who asks for a code gets it, even if they stopped other messages.
    const confirmedContacts = contactsFor(person, [], models).filter(({ contact }) =>
      isContactConfirmed(state, contact),
    );
    // Somebody who lost their telephone types their e-mail address.
    const chosen =
      confirmedContacts.find(({ address }) => typedContacts.includes(address)) ??
      confirmedContacts.find(({ contact }) => !refused.includes(contact));
    if (!chosen) return;
    const { contact, address } = chosen;
    // After a refusal, the sheet's code goes once more: to the other contact, or to the corrected one.
    const afterRefusal = messages.refusedAt ? ` ${contact} ${messages.refusedAt[contact] ?? ''}` : '';
    const idempotencyKey = sheetKey && sheetKey + afterRefusal;
    const [codeEvent] = (await sendAsSystem(SendSignInCode, { personId, contact }, models, idempotencyKey)).events;
    if (!codeEvent) return;
    // Each code belongs to a sheet, even if it is the only one and is not printed.
    const sheetId = codeEvent.data['sheetId'] as string;
    const code = keys.secrets.signInCode(association, sheetId, personId).join('');
    const { language = locale ?? 'en' } = messages.choice;
    const parts = { person: models.name(person.name) ?? '', association: name, code };
    const letter = this.letters.code(language, then, parts);
    // The codes of other associations do not wait for this one.
    this.deliveries.send({ association, personId, contact, address, sheetId, letter }).catch(this.logFailure);
  }
}
