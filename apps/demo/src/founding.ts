// Founds the associations of the demonstration.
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

/** All people of one association in the story. */
export interface Cast<Plan extends MemberPlan = MemberPlan, Supplier extends string = string> {
  readonly plan: AssociationPlan<Plan, Supplier>;
  readonly clusterId: string;
  /** The officers. */
  readonly by: Readonly<Record<Office, Actor>>;
  readonly members: readonly Member<Plan>[];
  readonly suppliers: Readonly<Record<Supplier, string>>;
}

/** The association that buys seed jointly. */
export type OilCast = Cast<OilPresser, SupplierKey>;

/** Creates the actor for a person of an association. `subject` is the subject of their token. */
export type ActorFactory = (associationId: string, subject: string) => Promise<Actor>;

const tokenLifetime = 30 * 86_400;

/** Creates people who can use the API of the server at `url`. The server's own issuer signs their tokens. */
export const actorFactory =
  (url: string, issuer: LocalIssuer): ActorFactory =>
  async (associationId, subject) =>
    new Actor(url, associationId, subject, await issuer.mint(subject, tokenLifetime));

/**
 * Founds an association as its operator and officers would: people with their roles, a cluster, suppliers and members.
 */
export async function foundAssociation<Plan extends MemberPlan, Supplier extends string>(
  plan: AssociationPlan<Plan, Supplier>,
  casting: ActorFactory,
  step: () => void,
): Promise<Cast<Plan, Supplier>> {
  const actorFor = (who: string): Promise<Actor> => casting(plan.association.id, `${plan.logins}${who}`);
  const by = await employ(plan, await casting(plan.association.id, 'operator'), actorFor);
  const { coordinator } = by;
  const clusterId = await coordinator.create('createCluster', plan.cluster, 'clusterId');
  const account = { holder: plan.association.name, provider: 'Cooperative Bank', number: '1000 2345 6789' };
  await by.treasurer.propose('proposePaymentAccount', account, coordinator);
  const supplierIds = await inParallel(Object.entries<string>(plan.suppliers), async ([key, name]) => {
    const supplierId = await coordinator.create('registerSupplier', { name }, 'supplierId');
    return [key, supplierId] as const;
  });
  const members = await admitAll(plan, actorFor, by, clusterId, step);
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
export type PlayScene = <Made extends object>(
  plan: AssociationPlan,
  title: string,
  steps: number,
  play: (scene: Scene) => Promise<Made>,
) => Promise<Made & { readonly cast: Cast }>;

export const scenePlayer =
  (casting: ActorFactory, clock: ServerClock, progress: Progress): PlayScene =>
  async (plan, title, steps, play) => {
    const step = (): void => progress.step();
    progress.begin(title, plan.members.length + steps);
    const cast = await foundAssociation(plan, casting, step);
    const made = await play({ cast, clock, step });
    progress.end();
    return { cast, ...made };
  };

async function employ(
  { association, officers }: AssociationPlan,
  operator: Actor,
  actorFor: (who: string) => Promise<Actor>,
): Promise<Cast['by']> {
  const { id: associationId, ...founded } = association;
  const names = Object.keys(offices) as Office[];
  const by = Object.fromEntries(
    await inParallel(names, async (office) => [office, await actorFor(office)] as const),
  ) as Cast['by'];
  const person = (office: Office) => ({ name: officers[office], login: { subject: by[office].subject } });
  const others = names.filter((office) => office !== 'coordinator');
  await operator.do('createAssociation', {
    associationId,
    ...founded,
    coordinator: person('coordinator'),
    officers: others.map((office) => ({ person: person(office), role: offices[office] })),
  });
  return by;
}

/**
 * Members are registered one after another, so that the register has the order of the list. They are confirmed
 * together.
 */
async function admitAll<Plan extends MemberPlan>(
  plan: AssociationPlan<Plan>,
  actorFor: (who: string) => Promise<Actor>,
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
    const { enterpriseId, proposals } = await coordinator.do<Entered>(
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

interface Entered extends Proposing {
  readonly enterpriseId: string;
}
