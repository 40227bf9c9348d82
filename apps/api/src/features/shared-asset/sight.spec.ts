import { Type } from '@sinclair/typebox';
import { sumOf, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { maySeeSum, visiblePart, visibleParts } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { findVisibility } from './visibility';

const own = 'enterprise_own' as EnterpriseId;
const other = 'enterprise_other' as EnterpriseId;
const custodian = 'person_custodian' as PersonId;

interface Looks {
  readonly person?: PersonId;
  readonly seesMembers?: boolean;
  readonly seesTotals?: boolean;
  /** Whether they have a seat on the board of the consortium that the asset belongs to. */
  readonly isOnBoard?: boolean;
  readonly disclosure?: 'OPEN' | 'BANDED';
  readonly shares?: number;
  readonly owner?: object;
}

/** What somebody sees of an asset who acts for one of the enterprises that use it. */
const visibility = ({
  person = 'person_member' as PersonId,
  shares = 0,
  owner = { kind: 'ASSOCIATION' },
  disclosure = 'BANDED',
  isOnBoard = false,
  ...looks
}: Looks) =>
  findVisibility(
    {
      person,
      ownEnterprises: () => Promise.resolve([own]),
      withRightsIn: () => Promise.resolve({ seesMembers: false, ...looks }),
      within: () => Promise.resolve({ seesTotals: isOnBoard, ...looks }),
    } as unknown as Viewer,
    {
      id: 'asset',
      custodianIds: [custodian],
      disclosure,
      owner: owner as never,
      shareCapital: { shares: 10, capPercent: 100, issued: 10 },
    },
    {
      directory: {} as never,
      sharedAssets: {
        file: () => Promise.resolve({ shares: shares > 0 ? [{ enterpriseId: own, shares }] : [] }),
      } as never,
    },
  );

describe('The visibility of other members’ use of a shared asset', () => {
  it.each<[string, Looks, { all: boolean; names: boolean; totals: boolean }]>([
    ['a member sees that time is taken', {}, { all: false, names: false, totals: false }],
    ['a member under open disclosure sees by whom', { disclosure: 'OPEN' }, { all: false, names: true, totals: true }],
    ['who holds a role sees totals', { seesTotals: true }, { all: false, names: false, totals: true }],
    [
      'who is on the board of its consortium sees totals',
      { isOnBoard: true },
      { all: false, names: false, totals: true },
    ],
    ['who owns a share of it sees totals', { shares: 2 }, { all: false, names: false, totals: true }],
    [
      'who owns it sees totals',
      { owner: { kind: 'ENTERPRISE', enterpriseId: own } },
      { all: false, names: false, totals: true },
    ],
    [
      'who owns another than this one does not',
      { owner: { kind: 'ENTERPRISE', enterpriseId: other } },
      { all: false, names: false, totals: false },
    ],
    ['a custodian sees all', { person: custodian }, { all: true, names: true, totals: true }],
    ['who steers or keeps the books sees all', { seesMembers: true }, { all: true, names: true, totals: true }],
  ])('follows the viewer’s role and the disclosure setting: %s', async (_, looks, expected) => {
    expect(await visibility(looks)).toEqual({ ...expected, own: [own] });
  });

  it('lets a custodian see every member’s share, and a member only its own', async () => {
    const parts = [{ enterpriseId: own }, { enterpriseId: other }];
    expect(visibleParts(parts, await visibility({}))).toEqual([{ enterpriseId: own }]);
    expect(visibleParts(parts, await visibility({ disclosure: 'OPEN' }))).toEqual([{ enterpriseId: own }]);
    expect(visibleParts(parts, await visibility({ person: custodian }))).toEqual(parts);
  });

  it('hides a total from a member who could work out another member’s figure from it', async () => {
    const parts = (...enterprises: string[]) => enterprises.map((id) => ({ enterpriseId: id as EnterpriseId }));
    const seenBy = async (looks: Looks, ...enterprises: string[]) =>
      maySeeSum(parts(...enterprises), await visibility(looks));
    expect(await seenBy({}, own, other)).toBe(false);
    expect(await seenBy({}, other, 'enterprise_third')).toBe(false);
    expect(await seenBy({}, own, other, 'enterprise_third')).toBe(true);
    expect(await seenBy({}, own, own, other)).toBe(false);
    expect(await seenBy({ disclosure: 'OPEN' }, own, other)).toBe(true);
  });

  it('hides a total while its parts can still change, since comparing two totals would reveal the change', () => {
    const fields = {
      joined: sumOf({ parts: 'parts', once: 'enough' }, Type.Integer(), 'All.'),
      enough: Type.Boolean(),
    };
    const parts = [own, other, 'enterprise_third'].map((enterpriseId) => ({ enterpriseId }));
    const shown = (enough: boolean | null) =>
      visiblePart({ own: [own] }, Type.Object(fields), { joined: 3, enough, parts });
    expect([null, true].map((enough) => shown(enough).joined)).toEqual([null, 3]);
  });
});
