import { uniq } from 'es-toolkit';
import {
  getOrAdd,
  type AssociationId,
  type EnterpriseId,
  type Instant,
  type StreamState,
  type PersonId,
} from '@jointly/kernel';
import {
  actsFor,
  associationStream,
  bookOf,
  consortiumStream,
  doesWorkOf,
  enterpriseStream,
  hasRoleOrOffice,
  holdsRole,
  isInForce,
  isLimited,
  listOfficers,
  associationBook,
  findAuditPermit,
  determinePlace,
  titledStream,
  type AssociationRules,
  type AssociationState,
  type ConsortiumState,
  type EnterpriseState,
  type Permit,
  type Place,
  type Role,
  type RoleGrant,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { filterAsync } from '../queries/filter-async';
import { Fault, notFound } from '../http/fault';
import { findSightByRole, isLasting, type Sight } from './sight';

/** Whether the viewer's permit opens this joint action or book. If so, the look has been recorded. */
export type OpensUnderPermit = (viewer: Viewer, id: string) => Promise<boolean>;

/** How a person came to send a request. All of it is absent where the server reads in their name. */
interface Access {
  readonly signInBy?: PersonId | undefined;
  readonly sessionId?: string | undefined;
  readonly opens?: OpensUnderPermit;
  /** Set for subscriptions. Each read under a permit is an event, which would make the subscription read again. */
  readonly ignoresPermit?: boolean | undefined;
  /** Set if the read models show lasting joint actions as they were within the permit's period. */
  readonly readsPast?: boolean;
}

/** Roles that only allow reading. */
const readingRoles: readonly Role[] = ['PROGRAMME', 'AUDITOR'];

/**
 * A person who reads, in one association. Their rights to see something follow from the log alone, like their rights to
 * do something.
 *
 * Some rights hold only in one joint action, or in one "book", which is the accounts of the association or of a
 * consortium. `within` and `withRightsIn` return a viewer that has these rights too.
 */
export class Viewer {
  private readonly answers = new Map<object, Map<string, Promise<unknown>>>();

  private constructor(
    readonly association: AssociationId,
    readonly person: PersonId,
    private readonly state: Extract<AssociationState, { status: 'ACTIVE' }>,
    private readonly models: ReadModels,
    private readonly now: Instant,
    private readonly access: Access,
    /** The consortium that owns the book that is read. Undefined for the association's own book. */
    private readonly owner?: StreamState<ConsortiumState>,
    /** The joint action and the cluster that are read. A role that is limited to other ones gives no rights there. */
    private readonly place?: Place,
    private readonly sight: Sight = 'BY_ROLE',
  ) {}

  /** @throws Fault ASSOCIATION_UNKNOWN for the installation itself, whose operators belong to no association */
  static async of(person: PersonId, models: ReadModels, access: Access = {}): Promise<Viewer> {
    const { association, load, clock } = models;
    const { state } = await load<AssociationState>(associationStream(association));
    if (state.status === 'ABSENT')
      throw new Fault(
        'ASSOCIATION_UNKNOWN',
        `${association} is no association. Name one that you act in, in the header Jointly-Association.`,
      );
    return new Viewer(association, person, state, models, clock.now(), access);
  }

  /** The person who recorded the viewer's login, and who could therefore have signed in as the viewer. */
  get signInBy(): PersonId | undefined {
    return this.access.signInBy;
  }

  /** Their session, if they signed in by a code. */
  get sessionId(): string | undefined {
    return this.access.sessionId;
  }

  /** Calls `read` once for this viewer, and caches the result. `reader` and `about` are only the key in that cache. */
  once<Answer>(reader: object, about: string, read: () => Promise<Answer>): Promise<Answer> {
    const answersOfReader = getOrAdd(this.answers, reader, () => new Map());
    return getOrAdd(answersOfReader, about, read) as Promise<Answer>;
  }

  /**
   * Returns the same person with their rights in a joint action or a book. For a joint action, this equals `within`.
   * For a book, it differs in two ways:
   * - A consortium's officers get the rights in its book that the association's officers have in the association's.
   * - An audit permit for a period gives no rights, since a book has the money of all times. Fields that can answer for
   *   a period call `withinPermit` instead.
   */
  async withRightsIn(id: string): Promise<Viewer> {
    const viewer = await this.within(id);
    const book = bookOf(id);
    const isBook = id === book;
    const owner = isBook ? await this.loadOwner(book) : viewer.owner;
    const { start, end } = this.permit?.scope ?? {};
    const isClosedByPeriod = isBook && Boolean(start ?? end);
    return viewer.with(owner, viewer.place, isClosedByPeriod ? 'BY_ROLE' : viewer.sight);
  }

  /**
   * Returns the same person with the roles and the audit permit that apply to a cluster, a joint action or a book. In a
   * consortium's joint action, the person's office in that consortium counts too.
   */
  async within(id: string): Promise<Viewer> {
    const book = bookOf(id);
    const isBook = id === book;
    const owner = isBook ? this.owner : await this.loadOwner(book);
    const viewerInBook = owner === this.owner ? this : this.with(owner, this.place);
    const viewer = await viewerInBook.withRolesIn(id);
    // The permit is used only if the roles are not enough, since each use is recorded in the log.
    if (viewer.isCoordinatorOrTreasurer) return viewer;
    const sight = await this.once(findSightByRole, id, () => viewer.with(viewer.owner, viewer.place).findSight(id));
    return sight === viewer.sight ? viewer : viewer.with(viewer.owner, viewer.place, sight);
  }

  private async findSight(id: string): Promise<Sight> {
    const isOpenedByPermit = this.permit && (await this.access.opens?.(this, id));
    if (!isOpenedByPermit) return findSightByRole(this, id, this.models);
    return isLasting(id) && this.auditedUntil && !this.access.readsPast ? 'AUDIT_OF_PERIOD' : 'AUDIT';
  }

  /** The same person, for read models that show lasting joint actions as they were within the permit's period. */
  inPast(): Viewer {
    const { association, person, state, models, now, access } = this;
    return new Viewer(association, person, state, models, now, { ...access, readsPast: true });
  }

  private async loadOwner(book: string): Promise<StreamState<ConsortiumState> | undefined> {
    return book === associationBook ? undefined : this.models.load(consortiumStream(this.association, book));
  }

  /** The same person with the roles that reach `id`. For somebody without a limited role, nothing has to be loaded. */
  private async withRolesIn(id: string): Promise<Viewer> {
    if (!this.isLimited) return this;
    const stream = titledStream({ association: this.association, data: { id } });
    const noPlace = undefined;
    if (!stream) return this.with(this.owner, noPlace);
    const { state } = await this.models.load(stream);
    return this.with(this.owner, determinePlace(state, {}));
  }

  /** Copies the viewer for another book, another joint action or cluster, or another sight. */
  private with(owner: StreamState<ConsortiumState> | undefined, place: Place | undefined, sight?: Sight): Viewer {
    const { association, person, state, models, now, access } = this;
    return new Viewer(association, person, state, models, now, access, owner, place, sight);
  }

  private get grants(): readonly RoleGrant[] {
    return this.state.grants.filter((grant) => grant.personId === this.person && isInForce(grant, this.now));
  }

  /** Whether they have a role that is limited to clusters or joint actions. */
  get isLimited(): boolean {
    return this.grants.some(isLimited);
  }

  /**
   * Whether the person has a role that allows more than reading, even if only in one cluster. Use this only to skip the
   * search for tasks that can't exist. Never use it to decide what is shown: officers are often competitors.
   */
  get hasOfficeAnywhere(): boolean {
    return this.grants.some(({ role }) => !readingRoles.includes(role));
  }

  /** The association's rules now. */
  get rules(): AssociationRules {
    return this.state.rules;
  }

  get roles(): readonly Role[] {
    return this.grants.map(({ role }) => role);
  }

  /** Everybody who has a role in the association now, or an office in this consortium. */
  get officers(): PersonId[] {
    return listOfficers({ association: { state: this.state }, owner: this.owner }, this.now);
  }

  /** Lists the officers who may send commands in this book that need one of the roles. */
  officersAs(roles: readonly Role[], place?: Place): PersonId[] {
    const { state, owner, now } = this;
    return this.officers.filter((actor) =>
      hasRoleOrOffice({ association: { state }, owner }, { actor, now }, roles, place),
    );
  }

  /** The association's coordinators and treasurers. */
  get bookkeepers(): PersonId[] {
    return this.officers.filter((officer) =>
      holdsRole(this.state.grants, officer, ['COORDINATOR', 'TREASURER'], this.now),
    );
  }

  /** Whether they may do the work of one of these roles here now, by a role or by an office in the consortium. */
  holds(...roles: readonly Role[]): boolean {
    const { state, owner, person: actor, now, place } = this;
    const isOfficer = owner && hasRoleOrOffice({ association: { state }, owner }, { actor, now }, roles, place);
    return isOfficer || doesWorkOf(state.grants, actor, roles, now, place);
  }

  get isCoordinatorOrTreasurer(): boolean {
    return this.holds('COORDINATOR', 'TREASURER');
  }

  /** What an auditor may see now. */
  get permit(): Permit | undefined {
    return this.access.ignoresPermit ? undefined : findAuditPermit(this.state.grants, this.person, this.now);
  }

  /** The end of their permit's period, once it has passed. */
  get auditedUntil(): Instant | undefined {
    const end = this.permit?.scope.end;
    return end && end <= this.now ? end : undefined;
  }

  /** Whether their permit covers the joint action or the book that is read, at least for a period. */
  get isAuditing(): boolean {
    return this.sight === 'AUDIT' || this.sight === 'AUDIT_OF_PERIOD';
  }

  /**
   * Whether they may see every member's quantities, prices and accounts: for coordinators, people who keep the
   * accounts, and auditors within what their permit opens.
   */
  get seesMembers(): boolean {
    return this.sight === 'AUDIT' || this.isCoordinatorOrTreasurer;
  }

  /** Whether they may see totals over all members. */
  get seesTotals(): boolean {
    if (this.sight === 'NO_TOTALS') return false;
    return this.seesMembers || this.holds('COMMISSION', 'CDA', 'VERIFIER', 'INSPECTOR', 'AWARD_COMMITTEE');
  }

  /** Whether they may see by name who acts together, and who takes no part. */
  get seesNetworkNames(): boolean {
    return this.seesMembers || (this.rules.networkNames === 'AGENTS_TOO' && this.holds('CDA'));
  }

  /** Whether they have a valid mandate of the enterprise, of any scope. */
  async actsFor(enterprise: string): Promise<boolean> {
    const { state } = await this.models.load<EnterpriseState>(enterpriseStream(this.association, enterprise));
    return actsFor(state, this.person, this.now);
  }

  /** Whether they act for the enterprise only because they were elected, such as the leader of its network. */
  async isOnlyElectedFor(enterprise: string): Promise<boolean> {
    const { state } = await this.models.load<EnterpriseState>(enterpriseStream(this.association, enterprise));
    if (state.status === 'ABSENT') return false;
    const grantedMandates = state.mandates.filter(({ isElected }) => !isElected);
    return !actsFor({ ...state, mandates: grantedMandates }, this.person, this.now);
  }

  /** The viewer's enterprises. They are found in a read model and then confirmed by the log. */
  ownEnterprises(): Promise<EnterpriseId[]> {
    return this.once(Viewer, 'own', () => this.findOwnEnterprises());
  }

  private async findOwnEnterprises(): Promise<EnterpriseId[]> {
    const mandates = await this.models.directory.mandatesOfPerson(this.person);
    const candidates = uniq(mandates.map(({ enterpriseId }) => enterpriseId));
    return filterAsync(candidates, (enterprise) => this.actsFor(enterprise));
  }

  /** Whether they may see the figures of this enterprise. */
  async sees(enterprise: string): Promise<boolean> {
    return this.seesMembers || (await this.actsFor(enterprise));
  }

  /** @throws Fault NOT_FOUND unless they may see the figures of this enterprise */
  async mustSee(enterprise: string): Promise<void> {
    if (!(await this.sees(enterprise))) throw notFound('enterprise');
  }
}
