import { Inject, Injectable } from '@nestjs/common';
import { flatMapAsync, mapAsync } from 'es-toolkit';
import { PrintSignInLink } from '@jointly/domain';
import type { Installation, ListedOfficer, SignInLink } from '@jointly/installation';
import { ifSet, type AssociationId, type PersonId } from '@jointly/kernel';
import { localIssuerName } from '@jointly/privacy';
import { Viewers } from '../../core/auth/viewers.service';
import { sendAsSystem } from '../../core/commands/as-system';
import { Fault } from '../../core/http/fault';
import { INSTALLATION } from '../../core/installation/tokens';
import { sameName } from '../../core/lists/search';
import { loadOfficers } from '../sign-in/officers';
import { loadAssociationIds } from './associations';

interface FoundPerson {
  readonly association: AssociationId;
  readonly id: PersonId;
  readonly name?: string;
}

/** Signs people in for somebody who has the server's keys. */
@Injectable()
export class SignInLinks {
  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    private readonly viewers: Viewers,
  ) {}

  async listOfficers(): Promise<ListedOfficer[]> {
    const officers = await this.loadAllOfficers();
    return officers.map(({ association, name, roles, handle }) => ({ association, name, roles, handle }));
  }

  /**
   * Creates a sign-in link for each association of the person. The list is empty if the identifier matches nobody.
   * @param identifier the `sub` of a person's token, or an officer's handle, id or name
   */
  async print(identifier: string): Promise<SignInLink[]> {
    const withSubject = await this.findBySubject(identifier);
    const people = withSubject.length > 0 ? withSubject : await this.findOfficer(identifier);
    return mapAsync(people, async ({ association, id, name }) => ({
      association,
      path: `/enter/${await this.newCode(association, id)}`,
      ...ifSet({ officer: name }),
    }));
  }

  /**
   * Records that a sign-in link was made for the person, and returns its whole one-time code.
   * @param isFirst set for the officers of an association that was created just now; nobody is told of these codes
   */
  async newCode(association: AssociationId, personId: PersonId, isFirst?: true): Promise<string> {
    const { models, keys } = this.installation;
    const data = { personId, ...ifSet({ isFirst }) };
    const { events, refusal } = await sendAsSystem(PrintSignInLink, data, models.of(association));
    if (refusal) throw new Fault('BAD_REQUEST', refusal.message, 409);
    // A code is not stored. Its two halves are computed from the id that the command has recorded.
    const sheetId = events[0]?.data['sheetId'] as string;
    const halves = keys.secrets.signInCode(association, sheetId, personId);
    return halves.join('');
  }

  async findBySubject(subject: string): Promise<FoundPerson[]> {
    return flatMapAsync(await loadAssociationIds(this.installation), async (association) => {
      const id = await this.viewers.personOf({ issuer: localIssuerName, subject }, association);
      return id ? [{ association, id }] : [];
    });
  }

  private async findOfficer(identifier: string): Promise<FoundPerson[]> {
    const officers = await this.loadAllOfficers();
    const matches = officers.filter(
      ({ handle, id, name }) => identifier === handle || identifier === id || sameName(identifier, name),
    );
    if (matches.length <= 1) return matches;
    const handles = matches.map(({ handle }) => handle).join(', ');
    throw new Fault('BAD_REQUEST', `Several officers are called ${identifier}. Name one of them: ${handles}.`, 409);
  }

  /** Loads the officers of all associations. Each gets a `handle`, a short name to type on the command line. */
  private async loadAllOfficers() {
    return flatMapAsync(await loadAssociationIds(this.installation), async (association) =>
      (await loadOfficers(this.installation.models.lastGoodOf(association))).map((officer) => ({
        ...officer,
        association,
        handle: `${association}/${officer.id.slice(-8)}`,
      })),
    );
  }
}
