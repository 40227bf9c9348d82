import { daysAfter, instant, type EnterpriseId } from '@jointly/kernel';
import { findEarlierStarts, withEarlierStarts } from './earlier-starts';
import { membersDuring } from './membership';

const day = (number: number) => daysAfter(instant(Date.UTC(2026, 0, 1)), number);
const admittedOn = (number: number) => [{ from: day(number), until: null }];

const memberships = { alder: admittedOn(0), birch: admittedOn(2), cedar: admittedOn(9), damson: admittedOn(200) };

it.each([
  ['those entered before the record', { member: 'alder', on: -50, approved: 3, asked: -300 }, ['alder', 'birch']],
  ['no later newcomer', { member: 'alder', on: -50, approved: 300, asked: -50 }, ['alder', 'birch', 'cedar']],
  ['an import after the first member', { member: 'birch', on: 1, approved: 9, asked: 1 }, ['alder', 'birch', 'cedar']],
  ['no newcomer before it took part', { member: 'damson', on: 190, approved: 201, asked: 1 }, ['alder']],
  ['nobody else if the register was up to date', { member: 'alder', on: 1, approved: 10, asked: 1 }, ['alder']],
])('The members before an admission include %s', (_title, { member, on, approved, asked }, expected) => {
  const part = { actionId: 'flour', enterprise: member as EnterpriseId, times: [day(on)], recordedAt: day(approved) };
  const counted = withEarlierStarts(memberships, findEarlierStarts(memberships, [part]));
  expect(membersDuring(counted, { from: day(asked), until: day(asked + 1) })).toEqual(expected);
});
