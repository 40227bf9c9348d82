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
import { later, type AssociationId, type Instant } from '@jointly/kernel';
import { localIssuerName } from '@jointly/privacy';
import { costOfMillisecond } from '../../core/graphql/limits/cost';
import { anonymousHolder, WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault } from '../../core/http/fault';
import { INSTALLATION, LOGGER, SETTINGS } from '../../core/installation/tokens';
import type { Settings } from '../../core/settings/settings';
import { loadOfficers } from '../sign-in/officers';
import { loadAssociationIds } from './associations';
import { createAssociation, tryAgain } from './create-association';
import { SetupLink } from './setup-link';
import { SignInLinks } from './sign-in-links.service';

const anHour = 3_600_000;

/** Creates the first association for whoever has the setup link. */
@Injectable()
export class Setup implements SetupServer {
  private readonly link: SetupLink;
  /** Forms are carried out one after the other. */
  private lastSubmission: Promise<unknown> = Promise.resolve();
  /**
   * Who created the association, and the result. For an hour, that browser gets the same answer again, as after a
   * double tap or a reload.
   */
  private done: (SetupVisitor & { readonly founded: Founded; readonly until: Instant }) | undefined;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(SETTINGS) private readonly settings: Settings,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly host: HttpAdapterHost,
    private readonly budget: WorkBudget,
    private readonly signInLinks: SignInLinks,
  ) {
    this.link = new SetupLink(installation.filesOf('sign-in'), installation.time);
  }

  /**
   * Says how to begin, if the server is empty. The link gives away the server, and logs are copied. So only a terminal
   * gets it, and never through the logger. Without a terminal no link is made, since that would end the previous one.
   */
  async announce(localUrl: string): Promise<void> {
    if (!(await this.isNeeded())) return;
    const { setupLink, publicUrl = localUrl } = this.settings;
    if (setupLink === 'off' || !process.stderr.isTTY)
      return this.log.info(
        'No association exists yet. Run `jointly setup` to create the first one. In a checkout, run `npx jointly setup`.',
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

  /** The path of a new link. @throws Fault if an association exists */
  async newLink(): Promise<string> {
    if (await this.isEmpty()) return `${setupPath}/${await this.link.renew()}`;
    const advice = '`jointly sign-in` signs its officers in, and `jointly association create` adds another one.';
    throw new Fault('BAD_REQUEST', `This server has an association already. ${advice}`, 409);
  }

  /**
   * Says what the setup page shows to a visitor: the form (OPEN), the result of their own form (DONE), that an
   * association exists already (TAKEN), or that the link is wrong or has expired (INVALID).
   */
  async stateOf({ secret, browser }: SetupVisitor): Promise<SetupState> {
    this.budget.spend(anonymousHolder, costOfMillisecond);
    const { done } = this;
    const isSameVisitor = done?.secret === secret && done.browser === browser;
    if (isSameVisitor && this.installation.time.now() < done.until) return { is: 'DONE', founded: done.founded };
    if (!(await this.isEmpty())) return { is: 'TAKEN' };
    return { is: (await this.link.isValid(secret)) ? 'OPEN' : 'INVALID' };
  }

  submit(visitor: SetupVisitor, founding: Founding): Promise<SetupState> {
    const submission = this.lastSubmission.then(() => this.submitAlone(visitor, founding));
    this.lastSubmission = submission.catch(() => undefined);
    return submission;
  }

  /** Carries out one form. The claim on the link keeps other servers from creating an association at the same time. */
  private async submitAlone(visitor: SetupVisitor, founding: Founding): Promise<SetupState> {
    const state = await this.stateOf(visitor);
    if (state.is !== 'OPEN') return state;
    if (!(await this.link.claim())) throw tryAgain('Another server is creating an association.');
    try {
      // Another server may have finished since the first look.
      return (await this.isEmpty()) ? await this.create(visitor, founding) : { is: 'TAKEN' };
    } finally {
      await this.link.release();
    }
  }

  private async create(visitor: SetupVisitor, founding: Founding): Promise<SetupState> {
    const { authIssuer: issuer = localIssuerName, operatorSubject: subject } = this.settings;
    const http = this.host.httpAdapter.getInstance<FastifyInstance>();
    const created = await createAssociation(http, { issuer, subject }, founding);
    // `created` is the id of the association, or a list of refusals.
    if (typeof created !== 'string') return { is: 'OPEN', refused: created };
    const founded = { id: created, name: founding.name, officers: await this.officersWithCodes(created) };
    this.done = { ...visitor, founded, until: later(this.installation.time.now(), anHour) };
    return { is: 'DONE', founded };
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
   * Whether no association exists. Associations are never deleted, so if the read model has one, there is no need to
   * wait until it has caught up with the log.
   */
  private async isEmpty(maxWaitMs?: number): Promise<boolean> {
    const known = await this.installation.models.acrossAssociations.associationIds();
    return known.length === 0 && (await loadAssociationIds(this.installation, maxWaitMs)).length === 0;
  }
}
