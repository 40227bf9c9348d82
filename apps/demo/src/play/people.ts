// A member leaves, neighbours elect a leader, and an auditor is invited.
import { instant, orThrow } from '@jointly/kernel';
import type { Actor } from '../actor';
import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import type { ActorFactory, Cast, Member } from '../founding';
import { auditor, leaver, network } from '../story/habits';

const requireMemberNamed = ({ members }: Cast, name: string): Member =>
  orThrow(
    members.find((member) => member.name === name),
    `the member ${name}`,
  );

export function planLeaving(cast: Cast, clock: ServerClock): void {
  const leaving = { enterpriseId: requireMemberNamed(cast, leaver.name).enterpriseId, reason: leaver.reason };
  clock.at(instant(leaver.at), () => cast.by.coordinator.propose('endMembership', leaving, cast.by.treasurer));
}

/** Neighbours form a network and elect its leader. @returns the member whose delegate orders for the network */
export async function electLeader(cast: Cast, clock: ServerClock): Promise<Member> {
  const { coordinator, verifier } = cast.by;
  const members = network.members.map((name) => requireMemberNamed(cast, name));
  const networkId = await coordinator.create('formNetwork', { name: network.name }, 'networkId');
  for (const { by, enterpriseId } of members) await by.do('joinNetwork', { networkId, enterpriseId });
  const leader = orThrow(members[0], 'the first member of the network');
  const evidence = paper(`Minutes of the ${network.name}`, `${leader.delegate} was elected as leader for one year.`);
  const election = { networkId, personId: await leader.by.person(), scopes: ['COMMIT'], end: clock.in(365), evidence };
  await coordinator.propose('electLeader', election, verifier, leader.by);
  return leader;
}

/** Gives an auditor a permit to see everything for 90 days, and returns the auditor. */
export async function inviteAuditor({ plan, by }: Cast, clock: ServerClock, createActor: ActorFactory): Promise<Actor> {
  const auditorActor = await createActor(plan.association.id, 'auditor');
  const permit = { role: 'AUDITOR', scope: { purpose: auditor.purpose }, end: clock.in(90) };
  const person = { name: auditor.name, login: { subject: auditorActor.subject } };
  await by.coordinator.propose('grantRole', { ...permit, person }, by.treasurer, auditorActor);
  return auditorActor;
}
