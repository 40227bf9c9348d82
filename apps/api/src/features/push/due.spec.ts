import { later, type Instant } from '@jointly/kernel';
import { afterPush, type Device } from './device';
import { planPush, recordAsPushed } from './due';
import type { PushTopic } from './topics';

const noon = '2026-01-05T12:00:00.000Z' as Instant;
const after = (minutes: number) => later(noon, minutes * 60_000);
const topic = (mark: string, more: object = {}) => ({ key: mark, mark, dueAt: null, ...more }) as PushTopic;
const sorts = {
  news: {},
  notice: { notice: {} },
  warning: { addedDeviceId: 'session' },
  approval: { isApproval: true, task: {} },
  invitation: { isInvitation: true, task: { enterpriseId: 'firm' } },
};
const newDevice = { told: [] } as unknown as Device;
const toldOf = (...topics: PushTopic[]): Device => ({
  ...newDevice,
  ...recordAsPushed(newDevice, topics, topics, noon),
});

/** The minutes after noon at which the device next gets something. The clock steps by 15 seconds. */
function findDelay(device: Device, open: PushTopic[], moment: object = {}): number | undefined {
  for (let minutes = 0; minutes < 4 * 24 * 60; minutes += 0.25) {
    const now = after(minutes);
    const hour = new Date(now).getUTCHours();
    if (planPush(device, open, { now, hour, chosenHour: 8, ...moment }).due.length > 0) return minutes;
  }
  return undefined;
}

it.each([
  ['news', 'news', 3],
  ['approval', 'news', 3],
  ['approval', 'approval', 0.75],
  ['invitation', 'invitation', 0.75],
  ['news', 'approval', 0],
  ['approval', 'invitation', 0],
  ['notice', 'notice', 0],
  ['news', 'warning', 0],
] as const)('After %s that is still open, %s waits for %s minutes', (first, second, minutes) => {
  const earlier = topic('a', sorts[first]);
  expect(findDelay(toldOf(earlier), [earlier, topic('b', sorts[second])])).toBe(minutes);
});

test('An approval comes at once if the one before it was answered', () => {
  expect(findDelay(toldOf(topic('a', sorts.approval)), [topic('b', sorts.approval)])).toBe(0);
});

test('An officer’s next step waits while they are at work, and nothing else does', () => {
  const moment = { findLastAction: () => after(-2) };
  expect(findDelay(newDevice, [topic('a', { task: {} })], moment)).toBe(8);
  expect(findDelay(newDevice, [topic('a', sorts.approval)], moment)).toBe(0);
});

it.each([
  ['in three days at noon', 72, 8, 48],
  ['at midnight, for somebody who chose 18:00', 60, 18, 54],
  ['so soon that the first notification is reminder enough', 30, 8, undefined],
])('A deadline %s is recalled as it should be', (_title, hoursLeft, chosenHour, expectedHours) => {
  const due = topic('a', { dueAt: after(hoursLeft * 60) });
  const delay = findDelay(toldOf(due), [due], { chosenHour });
  expect(delay && Math.floor(delay / 60)).toBe(expectedHours);
});

test('A device that keeps failing is tried ever more rarely, and given up in the end', () => {
  const pauses: number[] = [];
  const fail = (device: Device) => afterPush(device, { result: 'FAILED', why: '' }, noon)[0];
  for (let device = fail(newDevice); device; device = fail(device))
    pauses.push((Date.parse(device.waitsUntil!) - Date.parse(noon)) / 60_000);
  expect([pauses.slice(0, 5), pauses.length]).toEqual([[1, 4, 16, 60, 60], 99]);
});
