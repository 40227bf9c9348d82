import { setTimeout as pause } from 'node:timers/promises';
import { Inject, Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { mapAsync } from 'es-toolkit';
import type { FastifyInstance } from 'fastify';
import type { Logger } from 'pino';
import {
  setupPath,
  type Founded,
  type Founding,
  type SetupServer,
  type SetupState,
  type SetupVisitor,
} from '@jointly/console-contract';
import type { Installation } from '@jointly/installation';
import type { AssociationId } from '@jointly/kernel';
import { localIssuerName } from '@jointly/privacy';
import { costOfMillisecond } from '../../core/graphql/limits/cost';
import { anonymousHolder, WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault } from '../../core/http/fault';
import { INSTALLATION, LOGGER, SETTINGS } from '../../core/installation/tokens';
import type { Settings } from '../../core/settings/settings';
import { loadOfficers } from '../sign-in/officers';
import { loadAssociationIds } from './associations';
import { chooseId, createAssociation } from './create-association';
import { isFurther, SetupLinks } from './setup-link';
import { SignInLinks } from './sign-in-links.service';

/** Creates an association for whoever has a setup link. */
@Injectable()
export class Setup implements SetupServer {
  private readonly links: SetupLinks;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(SETTINGS) private readonly settings: Settings,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly host: HttpAdapterHost,
    private readonly budget: WorkBudget,
    private readonly signInLinks: SignInLinks,
  ) {
    this.links = new SetupLinks(installation.filesOf('sign-in'), installation.time);
  }

  /**
   * Prints the setup link if the server is empty. Whoever has the link can take over the server, and logs are often
   * copied. So it goes only to a terminal. Without a terminal no link is made, since that would end the previous one.
   */
  async announce(localUrl: string): Promise<void> {
    if (!(await this.isNeeded())) return;
    const { setupLink, publicUrl = localUrl } = this.settings;
    if (setupLink === 'off' || !process.stderr.isTTY)
      return this.log.info(
        'No association exists yet. Run `jointly setup` to create the first one. In a clone, run `node dist/apps/cli/src/main.js setup`.',
      );
    try {
      const { href } = new URL(await this.newLink(), publicUrl);
      process.stderr.write(`\nOpen this link to create your association. It works for 24 hours:\n\n  ${href}\n\n`);
    } catch (err) {
      this.log.warn({ err }, 'The setup link could not be made. Run `jointly setup` to try again.');
    }
  }

  /** Whether the server has no association yet. */
  async isNeeded(): Promise<boolean> {
    // If the read models can't be read, the server counts as set up, so that people can still sign in.
    return this.isEmpty(2_000).catch(() => false);
  }

  /** The path of a new link. @throws Fault if it is for the first association, and one exists */
  async newLink(isForFurther = false): Promise<string> {
    if (isForFurther || (await this.isEmpty())) return `${setupPath}/${await this.links.create(isForFurther)}`;
    const advice =
      '`jointly sign-in` signs its officers in, and `jointly setup --another` prints a link for another one.';
    throw new Fault('BAD_REQUEST', `This server has an association already. ${advice}`, 409);
  }

  /** @throws Fault unless the link is open */
  async withdraw(link: string): Promise<void> {
    const secret = link.trim().replace(/.*\//, '');
    if (!(await this.links.claim(secret)))
      throw new Fault('BAD_REQUEST', 'Nothing was withdrawn: this link is incomplete, was used or has ended.', 409);
    await this.links.end(secret);
  }

  /** Says what the setup page shows to a visitor. While a form is carried out, it waits for the result. */
  async stateOf(visitor: SetupVisitor): Promise<SetupState> {
    this.budget.spend(anonymousHolder, costOfMillisecond);
    const status = await this.links.statusOf(visitor.secret);
    if (status === 'CLAIMED') return pause(250).then(() => this.stateOf(visitor));
    const founded = await this.links.findResult(visitor);
    if (founded) return { is: 'DONE', founded };
    if (isFurther(visitor.secret)) return { is: status };
    if (!(await this.isEmpty())) return { is: 'TAKEN' };
    return { is: status === 'OPEN' ? status : 'INVALID' };
  }

  /** Carries out one form. The claim on the link keeps out all other forms for it, also on other servers. */
  async submit(visitor: SetupVisitor, founding: Founding): Promise<SetupState> {
    const stateBefore = await this.stateOf(visitor);
    if (stateBefore.is !== 'OPEN') return stateBefore;
    if (!(await this.links.claim(visitor.secret))) return this.submit(visitor, founding);
    const state = await this.create(visitor.secret, founding);
    if (state.is === 'DONE') await this.links.keepResult(visitor, state.founded);
    if (state.is !== 'OPEN') await this.links.end(visitor.secret);
    return state;
  }

  /**
   * Creates the association. After a refusal or a fault, the link is opened again. A fault may come after the
   * association was recorded, so the link is then bound to that id, and can't create a second one.
   */
  private async create(secret: string, founding: Founding): Promise<SetupState> {
    const { authIssuer: issuer = localIssuerName, operatorSubject: subject } = this.settings;
    const http = this.host.httpAdapter.getInstance<FastifyInstance>();
    const boundId = await this.links.findBoundId(secret);
    const id = boundId ?? chooseId(http, secret, founding.name);
    const creation = createAssociation(http, { issuer, subject }, secret, { ...founding, associationId: id });
    const refused = await creation.catch(async (error: unknown) => {
      await this.links.release(secret, id);
      throw error;
    });
    if (refused.length === 0)
      return { is: 'DONE', founded: { id, name: founding.name, officers: await this.officersWithCodes(id) } };
    if (boundId && refused.some(({ code }) => code === 'ASSOCIATION_EXISTS')) return { is: 'ENDED' };
    await this.links.release(secret, boundId);
    return { is: 'OPEN', refused };
  }

  private async officersWithCodes(association: AssociationId): Promise<Founded['officers']> {
    // This call only waits for the read model, which the officers' names and the check of their codes need.
    await loadAssociationIds(this.installation, 60_000);
    // No message announces the first codes of a new association.
    const isFirstCode = true;
    return mapAsync(await loadOfficers(this.installation.models.of(association)), async (officer) => ({
      ...officer,
      code: await this.signInLinks.newCode(association, officer.id, isFirstCode),
    }));
  }

  /**
   * Whether no association exists. If the read model has one, there is no need to wait until it has caught up.
   */
  private async isEmpty(maxWaitMs?: number): Promise<boolean> {
    const known = await this.installation.models.acrossAssociations.associationIds();
    return known.length === 0 && (await loadAssociationIds(this.installation, maxWaitMs)).length === 0;
  }
}
