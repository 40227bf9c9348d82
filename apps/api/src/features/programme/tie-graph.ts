// Counts who acted together with whom. A tie says that some parties acted together in a joint action.
// For speed, a set of members is a number with one bit for each member. A member's "place" is its index in the list of
// all members, and so the position of its bit. With the members A, B and C, the set of A and C is 0b101. So `&`
// intersects two sets, and `|` unites them. Ten years of months are counted faster this way than graphology builds
// their graph. The measures in `network/` use that library.
import { maxBy, partition, sumBy } from 'es-toolkit';
import { getOrAdd } from '@jointly/kernel';
import type { Tie } from '@jointly/read-models';

type MemberSet = bigint;

const unite = (sets: readonly MemberSet[]): MemberSet => sets.reduce((union, set) => union | set, 0n);

/** The places of the bits that are set, such as [0, 2] for 0b101. */
function listPlaces(set: MemberSet): number[] {
  const digits = set.toString(2);
  const places: number[] = [];
  for (let index = digits.indexOf('1'); index >= 0; index = digits.indexOf('1', index + 1))
    places.push(digits.length - 1 - index);
  return places.toReversed();
}

const countMembers = (set: MemberSet): number => listPlaces(set).length;

/**
 * Returns the size of the largest linked group. Two members are linked if they are in the same set, or are connected
 * through other members. Only the members in `among` count. The result is 0 if no two members are linked.
 */
function countLinked(sets: Iterable<MemberSet>, among: MemberSet): number {
  let groups: MemberSet[] = [];
  for (const wholeSet of sets) {
    const set = wholeSet & among;
    if (set === 0n) continue;
    // The set joins all groups with which it shares a member.
    const [overlapping, separate] = partition(groups, (group) => (group & set) !== 0n);
    groups = [...separate, unite([set, ...overlapping])];
  }
  const largest = Math.max(0, ...groups.map(countMembers));
  return largest > 1 ? largest : 0;
}

/** Holds the set of members of each joint action. Parties that are not among `members` are ignored. */
export class TieGraph {
  /** For each member: the set that has only this member. */
  private readonly bits: ReadonlyMap<string, MemberSet>;
  private readonly byAction = new Map<string, MemberSet>();
  /** The joint actions of each member, with the members in the order of their first tie. */
  private readonly actionIds = new Map<string, Set<string>>();

  constructor(members: readonly string[], ties: readonly Tie[] = []) {
    this.bits = new Map(members.map((member, place) => [member, 1n << BigInt(place)]));
    this.add(ties);
  }

  add(ties: readonly Tie[]): void {
    for (const { actionId, parties } of ties) {
      const set = this.setOf(parties);
      if (set !== 0n) this.byAction.set(actionId, set | (this.byAction.get(actionId) ?? 0n));
      for (const party of parties)
        if (this.bits.has(party)) getOrAdd(this.actionIds, party, () => new Set()).add(actionId);
    }
  }

  /** The joint actions in the order of their first tie, each with the places of its members. */
  actions(): { actionId: string; places: number[] }[] {
    return [...this.byAction].map(([actionId, set]) => ({ actionId, places: listPlaces(set) }));
  }

  /** Counts the joint actions in which one of these members took part. */
  countActions(among: readonly string[]): number {
    const wantedMembers = this.setOf(among);
    return [...this.byAction.values()].filter((set) => set & wantedMembers).length;
  }

  /** How many members are linked: those in the largest group that acted together, directly or through others. */
  countLinked(among: readonly string[] = [...this.bits.keys()]): number {
    return countLinked(this.byAction.values(), this.setOf(among));
  }

  /** How many members would be linked without the one that took part in most joint actions. */
  countLinkedWithoutFirst(): number {
    const [mostActive] = maxBy([...this.actionIds], ([, { size }]) => size) ?? [];
    return this.countLinked([...this.bits.keys()].filter((member) => member !== mostActive));
  }

  /** Counts the members that a member acted with, and the joint actions in which it did so. */
  measureReach(member: string): { partners: number; actions: number } {
    const own = this.setOf([member]);
    const ownActions = Array.from(this.actionIds.get(member) ?? [], (actionId) => this.byAction.get(actionId) ?? own);
    const sharedActions = ownActions.filter((set) => set !== own);
    return { partners: countMembers(unite([own, ...sharedActions])) - 1, actions: sharedActions.length };
  }

  /** How many pairs of members acted together. */
  countPairs(): number {
    // Each pair is counted for both of its members.
    return sumBy([...this.bits.keys()], (member) => this.measureReach(member).partners) / 2;
  }

  /** The figures of the whole network. `density` is the share of all pairs that acted together. */
  summarise() {
    const members = this.bits.size;
    const possiblePairs = (members * (members - 1)) / 2;
    const density = String(possiblePairs > 0 ? Number((this.countPairs() / possiblePairs).toFixed(6)) : 0);
    return { members, density, linked: this.countLinked(), withoutFirst: this.countLinkedWithoutFirst() };
  }

  private setOf(members: readonly string[]): MemberSet {
    return members.reduce((set, member) => set | (this.bits.get(member) ?? 0n), 0n);
  }
}
