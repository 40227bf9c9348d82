// Members share 20 tables, at 5 for each table and hour.
import { AssetStory, delegateOf, memberId, price, tomorrow } from '../../testing';
import type { AssetSetting } from '../../testing/asset-story';
import * as commands from './commands';
import type { AccessRules } from './events/schemas';

export const tables = (rules: Partial<AccessRules> = {}, setting: AssetSetting = {}) =>
  new AssetStory({ members: 4, rules: { pieces: 20, ...rules }, tariff: { member: price('5') }, ...setting });

/** Hours count from tomorrow's midnight. */
export const book = (story: AssetStory, member: number, pieces: number, [from, until] = [10, 12], more = {}) =>
  story.book(member, tomorrow(from), tomorrow(until), { pieces, ...more });

export const asks = (story: AssetStory, member: number, pieces: number, [from, until] = [10, 12]) => {
  const request = { enterpriseId: memberId(member), start: tomorrow(from), end: tomorrow(until), pieces };
  return story.tries(commands.RequestBooking, request, delegateOf(memberId(member))).refusal;
};

export const change = (story: AssetStory, bookingId: string, more: object) => {
  const { start, end, enterpriseId } = story.booking(bookingId)!;
  return story.tries(
    commands.ChangeBooking,
    { bookingId, enterpriseId, start, end, ...more },
    delegateOf(enterpriseId),
  );
};

export const setNumber = ({ asset }: AssetStory, pieces: number) => ({
  rulesVersion: asset.rulesVersion,
  rules: { ...asset.rules, pieces },
});
