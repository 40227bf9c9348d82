import { hash, randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { flatMapAsync, mapAsync, union } from 'es-toolkit';
import type { AssociationId, Clock, Refusal } from '@jointly/kernel';
import {
  hasValidCodes,
  isCodeStillUsable,
  isFirstLink,
  RecordDeviceAdded,
  refusal,
  sheetAfterLoss,
  SignIn,
  signInStream,
  type SignInSheet,
  type SignInState,
} from '@jointly/domain';
import type { SessionGrant } from '@jointly/privacy';
import { codeIssuer, type Installation, type ReadModels } from '@jointly/installation';
import { sendAsSystem } from '../../core/commands/as-system';
import { costOfMillisecond } from '../../core/graphql/limits/cost';
import { WorkBudget, anonymousHolder } from '../../core/graphql/limits/work-budget';
import { INSTALLATION } from '../../core/installation/tokens';
import { PerAssociation } from '../../core/queries/per-association';
import { loadPerson, loadSignIn } from '../../core/queries/states';
import { Asking, isCodeOfRequest } from '../joining/asking.service';
import { WrongCodes } from './wrong-codes.service';

/** A session, apart from the cookie or the token that carries it. */
export type Session = Omit<SessionGrant, 'expiresAt'>;

/** Returns the id of a session as a hash. The same login (`subject`) and the same text always give the same id. */
export const deriveSessionId = (subject: string, text: string): string =>
  `session_${hash('sha256', `${subject} ${text}`, 'hex').slice(0, 32)}`;

/** Checks the sign-in codes of both pages and apps, under the same limits. */
@Injectable()
export class Codes {
  private readonly sheets: PerAssociation<readonly SignInSheet[]>;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    private readonly budget: WorkBudget,
    private readonly wrongCodes: WrongCodes,
    private readonly asking: Asking,
  ) {
    this.sheets = new PerAssociation(installation, async (association, head) => {
      const { state } = await installation.models.load<SignInState>(signInStream(association), head);
      return state.sheets.filter((sheet) => hasValidCodes(sheet, installation.time.now()));
    });
  }

  /**
   * Uses up a one-time code, and returns the new session or a refusal. A person gets the two halves of the code from
   * two people, and may type them in any order.
   * @param key makes the request repeatable: the same code with the same key gives the same session again
   * @throws Fault RATE_LIMITED
   */
  async use(typedCode: string, key: string = randomUUID()): Promise<Session | Refusal> {
    this.budget.spend(anonymousHolder, costOfMillisecond);
    const isOfRequest = isCodeOfRequest(typedCode);
    const match = await (isOfRequest ? this.asking.findPerson(typedCode) : this.findPerson(splitHalves(typedCode)));
    if (!match) return refusal('CODE_NOT_GOOD');
    const { executor, keys, models, time, clock } = this.installation;
    const { association, person, sheet } = match;
    if (isFirstLink(sheet) && (await isReplaced(sheet, models.lastGoodOf(association))))
      return refusal('CODE_NOT_GOOD');
    const subject = `${sheet.sheetId}.${person}`;
    const id = deriveSessionId(subject, key);
    const identity = keys.secrets.identityKey(association, codeIssuer, subject);
    const { refusal: signInRefusal, repeated } = await executor.execute({
      type: SignIn.type,
      association,
      actor: person,
      idempotencyKey: id,
      data: { identity, personId: person, sheetId: sheet.sheetId },
    });
    // Only demonstrations have a clock that can be moved. There, the codes that officers hand out can be used again.
    const { fromSessionId } = sheet;
    const isReuseInDemo = clock && signInRefusal?.code === 'CODE_USED' && !isOfRequest && !fromSessionId;
    if (signInRefusal && !isReuseInDemo) return signInRefusal;
    // For a repeated request, the executor returns the first outcome without running the rules. The person may have
    // been signed out everywhere since then, so this is checked here.
    if (repeated) {
      const personState = await loadPerson(person, models.of(association));
      if (!isCodeStillUsable(sheet, personState)) return refusal('CODE_NOT_GOOD');
    }
    const session = { id, association, person, subject, since: time.now() };
    return (fromSessionId && (await this.recordAdded(session, fromSessionId))) || session;
  }

  /** Records from which session this one was added. It is refused if that session has ended meanwhile. */
  private async recordAdded({ id: sessionId, association, person: personId }: Session, fromSessionId: string) {
    const models = this.installation.models.of(association);
    return (await sendAsSystem(RecordDeviceAdded, { personId, sessionId, fromSessionId }, models, sessionId)).refusal;
  }

  /**
   * Finds the person whose code has these halves. Codes are not stored, so all codes that are valid now are computed
   * and compared. A wrong attempt is counted against the half that was right. It is not counted against the caller's IP
   * address, since a whole village may share one.
   */
  private async findPerson(halves: readonly string[] | undefined) {
    if (!halves) return undefined;
    const { keys, models, time } = this.installation;
    const rightHalves = new Set<string>();
    for (const association of await this.listAssociationsWithCodes()) {
      // A sheet lists people for whom codes were requested together.
      for (const sheet of await loadValidSheets(models.lastGoodOf(association), time))
        for (const person of sheet.personIds) {
          const code = keys.secrets.signInCode(association, sheet.sheetId, person);
          const matchingHalves = code.filter((half) => halves.includes(half));
          const isRightCode = matchingHalves.length === code.length;
          if (isRightCode) {
            // Even the right code is refused if one of its halves was in too many wrong ones.
            const spent = await mapAsync(code, (half) => this.wrongCodes.isSpent(half));
            return spent.includes(true) ? undefined : { association, sheet, person };
          }
          for (const half of matchingHalves) rightHalves.add(half);
        }
    }
    await mapAsync([...rightHalves], (half) => this.wrongCodes.add(half));
    return undefined;
  }

  private async listAssociationsWithCodes(): Promise<AssociationId[]> {
    const { models, time } = this.installation;
    const now = time.now();
    const withSheets = [...(await this.sheets.at(await models.head()))]
      .filter(([, sheets]) => sheets.some((sheet) => hasValidCodes(sheet, now)))
      .map(([association]) => association);
    return union(withSheets, await models.acrossAssociations.withLostPhones());
  }
}

/**
 * Whether the owner of a first sign-in link has signed in with another code, and never with this link. The link then
 * ends, since whoever sent the setup form has seen it.
 */
async function isReplaced({ sheetId, personIds }: SignInSheet, models: ReadModels): Promise<boolean> {
  const usedCodes = (await models.directory.allUsedCodes()).filter(({ personId }) => personId === personIds[0]);
  return usedCodes.length > 0 && usedCodes.every((code) => code.sheetId !== sheetId);
}

/** Loads the sheets whose codes are valid now. The new code of a person who lost their phone is a sheet of its own. */
async function loadValidSheets(models: ReadModels, time: Clock): Promise<SignInSheet[]> {
  const { sheets } = await loadSignIn(models);
  const { lostPhoneIds = [] } = (await models.directory.association()) ?? {};
  const afterLoss = await flatMapAsync(lostPhoneIds, async (id) =>
    sheetAfterLoss(id, await loadPerson(id, models), time.now()),
  );
  return [...sheets, ...afterLoss].filter((sheet) => hasValidCodes(sheet, time.now()));
}

/** Splits a typed code into its two halves of five characters. O, I and L are read as the digits that they resemble. */
function splitHalves(typedCode: string): string[] | undefined {
  const code = typedCode
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '')
    .replace(/O/g, '0')
    .replace(/[IL]/g, '1');
  return code.length === 10 ? [code.slice(0, 5), code.slice(5)] : undefined;
}
