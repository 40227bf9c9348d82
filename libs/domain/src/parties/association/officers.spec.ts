import { days, later, type DomainEvent } from '@jointly/kernel';
import {
  anHourLater,
  by,
  coordinator,
  delegateAppointed,
  given,
  hawi,
  identityOf,
  memberPress,
  morning,
  personRegistered,
  press,
  associationWith,
  roleGranted,
  stranger,
  treasurer,
  type Outcome,
} from '../../testing';
import { ChangeRules } from './rule-changes';
import { ConfirmRole, GrantRole, RevokeRole } from './officers';

import { holdsRole } from '../../party-states/association/roles';
import type { ActiveAssociation } from '../../party-states/association/state';

const tomorrow = later(anHourLater, days(1));

describe('a role that a coordinator gave', () => {
  const role = 'AWARD_COMMITTEE' as const;
  const proposed = by(coordinator, morning, roleGranted(hawi, role, { awaitsConfirmation: true }));
  const known = { person: [personRegistered(hawi)] };
  const before = given(...associationWith(roleGranted(treasurer, 'TREASURER'), proposed));
  const start = before.known(known);
  const confirmation = { personId: hawi, role, identity: identityOf(hawi) };
  const confirmed = { type: 'RoleConfirmed', data: { personId: hawi, role } };
  const holds = ({ grants }: ActiveAssociation): boolean => holdsRole(grants, hawi, [role], anHourLater);

  it('grants no rights until another officer has confirmed it', () => {
    const renamed = before.when(ChangeRules, { awardApprovals: 7 });
    expect(holds(renamed.state())).toBe(false);
    start.when(ConfirmRole, confirmation).refuses('SAME_PERSON');
    start.when(ConfirmRole, confirmation, { actor: hawi }).refuses('NOT_PERMITTED');
    start.when(ConfirmRole, confirmation, { actor: stranger }).refuses('NOT_PERMITTED');
    const outcome = start.when(ConfirmRole, confirmation, { actor: treasurer });
    outcome.then(confirmed);
    expect(holds(outcome.state())).toBe(true);
    outcome.next.known(known).when(ConfirmRole, confirmation, { actor: treasurer, key: 'again' }).refuses('NOT_FOUND');
  });

  it('ends the role of a named predecessor once it is confirmed', () => {
    const handedOver = roleGranted(hawi, role, { awaitsConfirmation: true, predecessorId: stranger });
    const agent = roleGranted(stranger, role);
    const story = given(
      ...associationWith(roleGranted(treasurer, 'TREASURER'), agent, by(coordinator, morning, handedOver)),
    );
    const stays = ({ grants }: ActiveAssociation) => holdsRole(grants, stranger, [role], anHourLater);
    const renamed = story.when(ChangeRules, { awardApprovals: 7 });
    expect(stays(renamed.state())).toBe(true);
    const outcome = story.known(known).when(ConfirmRole, confirmation, { actor: treasurer });
    expect([holds(outcome.state()), stays(outcome.state())]).toEqual([true, false]);
    const wrong = { personId: hawi, role, predecessorId: treasurer };
    story.known(known).when(GrantRole, wrong).refuses('ROLE_NOT_HELD');
  });

  it('is not confirmed if the confirming person states another login than the holder’s', () => {
    start
      .when(ConfirmRole, { ...confirmation, identity: identityOf(coordinator) }, { actor: treasurer })
      .refuses('SIGNS_IN_OTHERWISE');
  });

  it('can be confirmed by a member’s delegate, unless the coordinator also acts for that member', () => {
    const asMember = { ...confirmation, memberId: press };
    const by = (...enterprise: DomainEvent[]) =>
      start
        .known({ person: [personRegistered(hawi)], enterprise: memberPress(...enterprise) })
        .when(ConfirmRole, asMember, { actor: stranger });
    by(delegateAppointed(stranger)).then(confirmed);
    by().refuses('NOT_PERMITTED');
    by(delegateAppointed(stranger), delegateAppointed(coordinator)).refuses('NOT_PERMITTED');
  });

  it('leaves the holder’s present role in force until it is confirmed', () => {
    const renewal = roleGranted(hawi, role, { end: tomorrow, awaitsConfirmation: true });
    const renewed = given(...associationWith(roleGranted(treasurer, 'TREASURER'), roleGranted(hawi, role), renewal));
    const grants = (outcome: Outcome) => outcome.state<ActiveAssociation>().grants.filter(({ role: r }) => r === role);
    expect(grants(renewed.when(ChangeRules, { awardApprovals: 7 }))).toEqual([
      { personId: hawi, role },
      { personId: hawi, role, end: tomorrow, awaits: coordinator },
    ]);
    expect(grants(renewed.known(known).when(ConfirmRole, confirmation, { actor: treasurer }))).toEqual([
      { personId: hawi, role, end: tomorrow },
    ]);
    renewed.when(RevokeRole, { personId: hawi, role }, { actor: treasurer }).refuses('NOT_PERMITTED');
    const turnedDown = renewed.when(RevokeRole, { personId: hawi, role, onlyProposed: true }, { actor: treasurer });
    expect(grants(turnedDown)).toEqual([{ personId: hawi, role }]);
  });

  it('can be rejected by anybody who could confirm it', () => {
    const revoked = { type: 'RoleRevoked', data: { personId: hawi, role } };
    start.when(RevokeRole, { personId: hawi, role }, { actor: treasurer }).then(revoked);
  });
});
