// Founds the associations of the demonstration.
import { orThrow } from '@jointly/kernel';
import type { LocalIssuer } from '@jointly/privacy';
import type { Progress } from '@jointly/terminal';
import { Actor, inParallel, type Proposing } from './actor';
import { paper } from './evidence';
import type { OilPresser } from './story/oil-pressers';
import type { SupplierKey } from './story/association';
import { offices, type AssociationPlan, type MemberPlan, type Office } from './story/plan';
import type { ServerClock } from './clock';

/** A member enterprise with its delegate. */
export type Member<Plan extends MemberPlan = MemberPlan> = Plan & {
  readonly enterpriseId: string;
  /** The delegate, who acts for the enterprise. */
  readonly by: Actor;
};

/** All people of one association in the story, like the cast of a play. */
export interface Cast<Plan extends MemberPlan = MemberPlan, Supplier extends string = string> {
  readonly plan: AssociationPlan<Plan, Supplier>;
  readonly clusterId: string;
  /** The officers, by office. `by.treasurer.do(…)` sends a mutation as the treasurer. */
  readonly by: Readonly<Record<Office, Actor>>;
  readonly members: readonly Member<Plan>[];
  /** The suppliers' ids, by their keys in the plan. */
  readonly suppliers: Readonly<Record<Supplier, string>>;
}

/** Returns the member at this index in the association's list. */
export const requireMember = ({ plan, members }: Cast, index: number): Member =>
  orThrow(members[index], `member ${index} of ${plan.association.name}`);

/** The association that buys seed jointly. */
export type OilCast = Cast<OilPresser, SupplierKey>;

/** Creates the actor for a person of an association. `subject` is the subject of their token. */
export type ActorFactory = (associationId: string, subject: string) => Promise<Actor>;

const tokenLifetimeSeconds = 30 * 86_400;

/** Creates people who can use the API of the server at `url`. The server's own issuer signs their tokens. */
export function createActorFactory(url: string, issuer: LocalIssuer): ActorFactory {
  return async (associationId, subject) => {
    const token = await issuer.mint(subject, tokenLifetimeSeconds);
    return new Actor(url, associationId, subject, token);
  };
}

/**
 * Founds an association as its operator and officers would: people with their roles, a cluster, suppliers and members.
 */
export async function foundAssociation<Plan extends MemberPlan, Supplier extends string>(
  plan: AssociationPlan<Plan, Supplier>,
  createActor: ActorFactory,
  step: () => void,
): Promise<Cast<Plan, Supplier>> {
  const actorFor = (login: string): Promise<Actor> => createActor(plan.association.id, `${plan.logins}${login}`);
  const by = await createAssociationWithOfficers(plan, await createActor(plan.association.id, 'operator'), actorFor);
  const { coordinator } = by;
  const clusterId = await coordinator.create('createCluster', plan.cluster, 'clusterId');
  const account = { holder: plan.association.name, provider: 'Cooperative Bank', number: '1000 2345 6789' };
  await by.treasurer.propose('proposePaymentAccount', account, coordinator);
  const supplierIds = await inParallel(Object.entries<string>(plan.suppliers), async ([key, name]) => {
    const supplierId = await coordinator.create('registerSupplier', { name }, 'supplierId');
    return [key, supplierId] as const;
  });
  const members = await admitMembers(plan, actorFor, by, clusterId, step);
  return {
    plan,
    clusterId,
    by,
    members,
    suppliers: Object.fromEntries(supplierIds) as Record<Supplier, string>,
  };
}

/** What a part of the story needs: its people, and the server's clock. */
export interface Scene<People extends Cast = Cast> {
  readonly cast: People;
  readonly clock: ServerClock;
  /** Moves the progress bar. */
  readonly step: () => void;
}

/**
 * Plays a part of the story in an association of its own, and shows a progress bar with this title: one step for
 * each member, and `steps` more.
 */
export type PlayScene = <Result extends object>(
  plan: AssociationPlan,
  title: string,
  steps: number,
  play: (scene: Scene) => Promise<Result>,
) => Promise<Result & { readonly cast: Cast }>;

export function createScenePlayer(createActor: ActorFactory, clock: ServerClock, progress: Progress): PlayScene {
  return async (plan, title, steps, play) => {
    const step = (): void => progress.step();
    progress.begin(title, plan.members.length + steps);
    const cast = await foundAssociation(plan, createActor, step);
    const result = await play({ cast, clock, step });
    progress.end();
    return { cast, ...result };
  };
}

async function createAssociationWithOfficers(
  { association, officers }: AssociationPlan,
  operator: Actor,
  actorFor: (login: string) => Promise<Actor>,
): Promise<Cast['by']> {
  const { id: associationId, ...details } = association;
  const names = Object.keys(offices) as Office[];
  const actorsByOffice = await inParallel(names, async (office) => [office, await actorFor(office)] as const);
  const by = Object.fromEntries(actorsByOffice) as Cast['by'];
  const person = (office: Office) => ({ name: officers[office], login: { subject: by[office].subject } });
  const otherOffices = names.filter((office) => office !== 'coordinator');
  await operator.do('createAssociation', {
    associationId,
    ...details,
    coordinator: person('coordinator'),
    officers: otherOffices.map((office) => ({ person: person(office), role: offices[office] })),
  });
  return by;
}

/**
 * Registers the members with their delegates. The coordinator registers them one after another, so that the register
 * has the order of the plan. The treasurer then confirms all of them in one mutation.
 */
async function admitMembers<Plan extends MemberPlan>(
  plan: AssociationPlan<Plan>,
  actorFor: (login: string) => Promise<Actor>,
  { coordinator, treasurer }: Cast['by'],
  clusterId: string,
  step: () => void,
): Promise<Member<Plan>[]> {
  const { cluster, memberKind: kind, registration, scopes } = plan;
  const members: Member<Plan>[] = [];
  const decisions: object[] = [];
  const evidence = paper(
    `Founders of ${plan.association.name}`,
    ...plan.members.map(({ name, delegate }) => `${delegate} acts for ${name}.`),
  );
  for (const [index, member] of plan.members.entries()) {
    const by = await actorFor(`member-${index + 1}`);
    const login = { subject: by.subject };
    const { name, size, delegate } = member;
    const registrationNumber = `${registration}/${String(index + 1).padStart(4, '0')}`;
    const { enterpriseId, proposals } = await coordinator.do<RegisteredEnterprise>(
      'registerEnterprise',
      {
        name,
        size,
        kind,
        registrationNumber,
        clusterId,
        sector: cluster.sector,
        isMember: true,
        delegate: {
          person: { name: delegate, login },
          scopes,
          evidence,
        },
      },
      'enterpriseId proposals { id }',
    );
    members.push({ ...member, enterpriseId, by });
    decisions.push(...proposals.map(({ id: proposalId }) => ({ proposalId, verdict: 'FOR', login })));
    step();
  }
  // The treasurer has compared the members' signatures and asked their delegates how they sign in.
  await treasurer.do('decide', { decisions });
  return members;
}

interface RegisteredEnterprise extends Proposing {
  readonly enterpriseId: string;
}
