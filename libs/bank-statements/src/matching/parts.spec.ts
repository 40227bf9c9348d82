import { sumMinor } from '@jointly/kernel';
import { compare, type BookedMovement } from '../comparison';

const on = (day: number, minor: number, parties: string, more: Partial<BookedMovement> = {}): BookedMovement => ({
  day: `2027-01-${day}`,
  minor,
  reference: `${parties} paid`,
  partyIds: parties.split(' ').filter(Boolean),
  isCounted: true,
  ...more,
});
const period = { firstDay: '2027-01-15', lastDay: '2027-01-29' };

/** Says for each row how much of it is not recorded. */
async function findRests(rows: BookedMovement[], entries: BookedMovement[]) {
  const { recorded, parts } = await compare(rows, entries, period, undefined);
  return rows.map((row) => (recorded.has(row) ? 0 : row.minor - sumMinor(parts.get(row) ?? [])));
}

const shared = on(20, 240, 'alder birch');
const splitFrom = ({ reference }: BookedMovement) => ({ reference, isFromList: true });
const rejected = { isTakenBack: true, isMistake: true, isCounted: false };

describe.each([
  ['the references of two members', shared],
  ['one payer’s name', on(20, 240, 'alder')],
  ['no name', on(20, 240, '')],
  ['one payer’s name on the list’s first day', on(15, 240, 'alder')],
])('A row with %s that was split', (_, row) => {
  const part = (minor: number, party: string, more = {}) => ({
    ...on(20, minor, party, splitFrom(row)),
    day: row.day,
    ...more,
  });

  it('is recorded', async () => {
    expect(await findRests([row], [part(100, 'alder'), part(140, 'birch')])).toEqual([0]);
  });

  it.each([rejected, { isTakenBack: true }])('has a rest while a part is taken back: %j', async (takenBack) => {
    const entries = [part(100, 'alder'), part(140, 'birch', takenBack)];
    expect(await findRests([row], entries)).toEqual([140]);
    expect(await findRests([row], [...entries, part(140, 'cedar')])).toEqual([0]);
  });

  it('is new if all its parts were mistakes, and recorded if the bank returned them', async () => {
    const parts = (more: object) => [part(100, 'alder', more), part(140, 'birch', more)];
    expect(await findRests([row], parts(rejected))).toEqual([240]);
    expect(await findRests([row], parts({ isTakenBack: true }))).toEqual([0]);
  });

  it('does not record a second, equal row too', async () => {
    expect(await findRests([row, { ...row }], [part(120, 'alder'), part(120, 'birch')])).toEqual([0, 240]);
  });
});

describe('Typed payments', () => {
  const typed = [on(19, 120, 'alder'), on(22, 120, 'birch')];

  it('record a row of their members that they add up to, or a part of it', async () => {
    expect(await findRests([shared], typed)).toEqual([0]);
    expect(await findRests([shared], typed.slice(1))).toEqual([120]);
    expect(await findRests([on(20, 240, 'alder')], [on(20, 100, 'alder'), on(20, 140, 'alder')])).toEqual([0]);
  });

  it.each([
    ['of other members', on(20, 240, 'cedar damson')],
    ['of only one of them', on(20, 240, 'alder')],
    ['that names nobody', on(20, 240, '')],
    ['a week later', on(29, 240, 'alder birch')],
    ['of money that went out', on(20, -240, 'alder birch')],
  ])('are no parts of a row %s', async (_, row) => {
    expect(await findRests([row], typed)).toEqual([row.minor]);
  });

  it('stay with their own rows, but not with the row of a stranger', async () => {
    expect(await findRests([shared, on(19, 120, 'alder'), on(22, 120, 'birch')], typed)).toEqual([240, 0, 0]);
    expect(await findRests([on(19, 120, ''), shared], typed)).toEqual([120, 0]);
  });

  it('stay with their own rows, although a shared row that they don’t complete is nearer', async () => {
    expect(await findRests([shared, on(22, 70, 'alder')], [on(19, 70, 'alder')])).toEqual([240, 0]);
  });

  it('stay with their own rows if a person calls the shared row another payment', async () => {
    const calledNew = { ...shared, isCalledNew: true } as BookedMovement;
    expect(await findRests([calledNew, on(22, 120, 'alder')], typed)).toEqual([240, 0]);
  });
});

it.each(['alder', ''])(
  'The returned parts of a transfer record the row of their day that names "%s"',
  async (payer) => {
    const returns = [on(20, -100, 'alder', { isReturn: true }), on(20, -140, 'birch', { isReturn: true })];
    expect(await findRests([on(20, -240, payer)], returns)).toEqual([0]);
    expect(await findRests([on(21, -240, payer)], returns)).toEqual([-240]);
  },
);

describe('The comparison of a list with the book', () => {
  it('takes an imported payment for no part of the same payer’s larger row in the day’s next list', async () => {
    const row = on(15, 80, 'alder');
    expect(await findRests([row], [on(15, 70, 'alder', splitFrom(row))])).toEqual([80]);
  });

  it('lists only what the book’s balance lacks of a split row', async () => {
    const compareWith = (...entries: BookedMovement[]) =>
      compare([shared], [on(20, 100, 'alder'), ...entries], period, 140);
    const agreeing = { onlyInBook: [], earlier: 0 };
    expect(await compareWith()).toMatchObject({ ...agreeing, onlyInList: [{ minor: 140, isWaiting: false }] });
    const waiting = on(20, 140, 'birch', { isCounted: false });
    expect(await compareWith(waiting)).toMatchObject({ ...agreeing, onlyInList: [{ minor: 140, isWaiting: true }] });
  });

  it('offers the whole row if a person calls it another payment', async () => {
    expect(await findRests([{ ...shared, isCalledNew: true } as BookedMovement], [on(20, 120, 'alder')])).toEqual([
      240,
    ]);
  });
});
