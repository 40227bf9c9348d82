// The association in which every history begins.
import { enterpriseStream, personStream, supplierStream } from '@jointly/domain';
import * as cast from '@jointly/domain/testing';
import { coordinator, etb, memberId, testAssociation, treasurer, verifier } from '@jointly/domain/testing';
import { instant, type PersonId } from '@jointly/kernel';
import type { Dice } from './dice';
import { SimulatedWorld } from './simulated-world';

export const foundedAt = instant('2026-10-05T08:00:00Z');
/** No record is about an earlier day. */
export const resultsStartAt = instant('2025-06-01T00:00:00Z');

/** East of UTC, on it, west of it, with clocks that change at midnight in October and April, and half a day ahead. */
const timeZones = ['Africa/Addis_Ababa', 'Africa/Dakar', 'America/Guayaquil', 'Africa/Cairo', 'Pacific/Fiji'];

/** Consecutive numbers go through all time zones. */
export const chooseTimeZone = (number: number): string => timeZones[number % timeZones.length]!;

export const members = [1, 2, 3, 4, 5].map(memberId);
export const buyerId = 'supplier_buyer';

const furtherOfficers = [
  ['person_coordinator2' as PersonId, 'COORDINATOR'],
  ['person_treasurer3' as PersonId, 'TREASURER'],
  ['person_verifier2' as PersonId, 'VERIFIER'],
  [cast.mediator, 'MEDIATOR'],
  [cast.secondMediator, 'MEDIATOR'],
] as const;

export const officers = [...[...cast.officers, ...furtherOfficers].map(([person]) => person), cast.custodian];

/** Founds the association. The coordinator and a treasurer have firms of their own, and sometimes the verifier too. */
export function found(dice: Dice, timeZone = chooseTimeZone(0)): SimulatedWorld {
  const world = new SimulatedWorld(foundedAt);
  world.timeZone = timeZone;
  const rules = {
    // Bills are small here, and three of them should make a good record.
    paymentReference: etb(100),
    reliability: { halfLifeDays: 365, minimumObservations: 1 },
    membersMayStart: true,
    ...dice.maybe({ salesTax: '0.15' }),
    ...dice.maybe({ purchaseFee: '0.025' }),
    ...dice.maybe({ smallDifferenceLimit: etb(1) }),
  };
  const story = new cast.Story({ members: members.length, rules }, world);
  for (const person of [...officers, ...members.map(cast.delegateOf)])
    world.tell(personStream(testAssociation, person), cast.personRegistered(person));
  for (const [person, role] of furtherOfficers) story.grant(person, role);
  // This treasurer can accept goods together with their invoice.
  story.grant('person_treasurer3' as PersonId, 'INSPECTOR');
  for (const id of [buyerId, cast.municipality])
    world.tell(supplierStream(testAssociation, id), cast.supplierRegistered(id));
  const officersWithFirms = [coordinator, treasurer, verifier].slice(0, dice.pick([2, 3]));
  for (const [index, person] of officersWithFirms.entries()) {
    const enterpriseId = memberId(index + 2);
    world.tell(enterpriseStream(testAssociation, enterpriseId), cast.delegateAppointed(person, { enterpriseId }));
  }
  story.saves(dice.pick([50_000_00, 100_00]));
  return world;
}
